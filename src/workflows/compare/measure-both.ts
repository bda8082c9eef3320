import { join } from 'node:path';
import { parse } from 'yaml';
import { readOwnBuilds } from '../../../collect/image/own-build.js';
import { UserError, unknownName } from '../../common/errors.js';
import { packagePath } from '../../common/paths.js';
import { readText } from '../../common/read-text.js';
import { listDatasets } from '../../dataset/places.js';
import { RELEASES } from '../../vocabulary/releases.js';
import { measureOnce } from '../measure.js';

/** Measures two releases or builds in one campaign. Continues a campaign that was stopped, unless a build has changed. */
export async function measureBoth(args: readonly [string, string]) {
  const [a, b] = [parseReleaseOrBuild(args[0]), parseReleaseOrBuild(args[1])];
  const buildPaths = Object.fromEntries([a, b].flatMap(({ name, path }) => (path ? [[name, path]] : [])));
  const builds = await readOwnBuilds(buildPaths);
  const hashes = Object.values(builds).map(({ content }) => content.slice(0, 6));
  // with the hashes in the name, a changed build gets a new campaign
  const name = ['compare', a.name, b.name, ...hashes].join('-').replaceAll('.', '-');
  // `collect` limits the name of a campaign to 41 characters
  if (a.name === b.name || !/^[a-z0-9-]{1,41}$/.test(name))
    throw new UserError(
      `A and B need short, different names of lower-case letters and digits, such as old=../a new=../b. Received: ${args.join(' ')}`,
    );
  const folder = join('data', name);
  // the key `within` of compare.yml is the length of each run in seconds
  const { within: durationS, ...campaignOptions } = parse(readText(packagePath('collect/compare.yml')));
  const releases = [a.name, b.name] as const;
  const plan = {
    ...campaignOptions,
    durationS,
    // shortens the scenarios that ask for longer runs
    withinS: durationS,
    seed: 2022,
    releases,
    builds: buildPaths,
    name,
  };
  await measureOnce(plan, { campaign: `${folder}-captures`, dataset: folder });
  return { folder, releases };
}

function parseReleaseOrBuild(arg: string): { name: string; path?: string } {
  const [, name, path] = /^([^=/]+)=(.+)$/.exec(arg) ?? [];
  if (name && path) return { name, path };
  if ((RELEASES as readonly string[]).includes(arg)) return { name: arg };
  // the caller has found no dataset of this name either, so the user may have mistyped one
  const suggestions = [...RELEASES, 'NAME=PATH for a build of your own', ...listDatasets()];
  throw unknownName('release, dataset or build', arg, suggestions);
}
