import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { type Contributor, parseContributor } from '../../dataset/contributors.js';
import type { DataPackage } from '../../dataset/datapackage.js';
import { describeRuns } from '../../dataset/describe-runs.js';
import {
  haveSameLicences,
  type Licence,
  type Licensing,
  licenceWords,
  parseLicences,
} from '../../dataset/licence.js';
import { parseTitle } from '../../dataset/title.js';
import { isUnchosenLicence } from '../../migrate/index.js';
import { withDataset } from '../../open/dataset.js';
import { runsMissingWindows } from '../../results/service-levels.js';
import type { DescribeOptions } from '../describe.js';
import { rewrite, type Source } from './rewrite.js';

/** Merges datasets, and returns the number of runs. If `campaign` is given, all runs become one campaign, and can be compared. */
export function merge(
  folders: readonly string[],
  out: string,
  campaign?: string,
  replace = false,
  description: Pick<DescribeOptions, 'title' | 'by' | 'license'> & { names?: readonly string[] } = {},
) {
  const { names } = description;
  if (names) checkNames(names, folders, campaign);
  const [title, authors] = [parseTitle(description.title), description.by?.map(parseContributor)];
  const chosen = description.license === undefined ? undefined : parseLicences(description.license);
  return rewrite(folders, out, {
    campaign,
    names,
    replace,
    describe: (sources, runs) => ({
      ...describeRuns(runs, {
        title: title ?? sharedTitle(sources),
        contributors: authors ?? distinctPeople(sources),
      }),
      ...mergedLicensing(sources, chosen),
    }),
  });
}

function checkNames(
  names: readonly string[],
  folders: readonly string[],
  campaign: string | undefined,
): void {
  if (campaign)
    throw new UserError('--names keeps the datasets apart, and --campaign pools them: use only one');
  if (names.length !== folders.length || new Set(names.filter(Boolean)).size !== folders.length)
    throw new UserError(
      `--names needs ${folders.length} different names, one for each dataset. Received: ${names.join(',')}`,
    );
}

/** A part with another licence than the whole is recorded, because its receivers are still bound by that. */
function mergedLicensing(sources: readonly Source[], chosen: readonly Licence[] | undefined): Licensing {
  const whole = { licenses: chosen ?? sharedLicences(sources) };
  const parts = sources
    .flatMap(({ title, licenses, licensedParts = [] }) => [{ title, licenses }, ...licensedParts])
    // a licence that nobody chose is not passed on as a grant
    .filter(({ licenses }) => licenses.length > 0 && !licenses.some(isUnchosenLicence))
    .filter((part) => !haveSameLicences(part, whole));
  const distinct = new Map(parts.map((part) => [JSON.stringify(part), part]));
  return { ...whole, licensedParts: [...distinct.values()] };
}

function sharedLicences(sources: readonly Source[]): readonly Licence[] {
  // if nobody chose the licence of one part, `pack` must still warn of it
  const model = sources.find(({ licenses }) => licenses.some(isUnchosenLicence)) ?? sources[0];
  if (model && sources.every((one) => haveSameLicences(one, model))) return model.licenses;
  const all = sources.map(({ licenses }) => licenceWords({ licenses })).join('; ');
  say(
    `note: the licences of the datasets differ (${all}), so the merged dataset has none. If you may give it one, add --license`,
  );
  return [];
}

/** The title of only some of the datasets may be untrue of the others. */
function sharedTitle([first, ...others]: readonly Source[]): string | undefined {
  return others.every(({ ownTitle }) => ownTitle === first?.ownTitle) ? first?.ownTitle : undefined;
}

/**
 * After a merge, a baseline run may be compared with a fault from another dataset. The baseline run then needs results for that fault's
 * window. Returns the runs that lack these results, and for which they cannot be computed, because their requests are not stored.
 */
export function incomparableRuns(folder: string): Promise<string[]> {
  return withDataset(folder, runsMissingWindows);
}

function distinctPeople(packages: readonly DataPackage[]): Contributor[] {
  const all = packages.flatMap(({ contributors }) => contributors);
  const people = new Map(all.map((one) => [`${one.title} ${one.path}`, one]));
  return [...people.values()].sort((a, b) => (a.title < b.title ? -1 : 1));
}
