import { RUNTIME_KINDS } from '../../collect/runtimes/index.js';
import { UserError, unknownName } from '../common/errors.js';
import { DATABASE_NAMES, releaseOfDatabase } from '../vocabulary/database-names.js';
import { parseRelease } from '../vocabulary/databases.js';
import { DEFAULT_RUNTIME, type RuntimeName } from '../vocabulary/runtimes.js';

interface Choice {
  databases?: readonly string[];
  releases?: readonly string[];
  build?: Readonly<Record<string, string>>;
}

/** Returns the releases that --databases or --releases names. With --databases, every --build is among them. Undefined without either. */
export function chosenReleases(
  { databases, releases, build = {} }: Choice,
  runtime: RuntimeName = DEFAULT_RUNTIME,
): readonly string[] | undefined {
  if (!databases) return releases;
  if (releases)
    throw new UserError(
      '--databases and --releases cannot be combined: leave out --releases, and add the release to the name of each database, such as --databases dqlite,dqlite-sid,etcd-sid',
    );
  if (databases.length === 0)
    throw new UserError('--databases: expected at least one name, such as --databases dqlite,etcd');
  const builds = Object.keys(build);
  const chosen = databases.map((name) => (builds.includes(name) ? name : toRelease(name, runtime, builds)));
  return [...new Set([...chosen, ...builds])];
}

function toRelease(name: string, runtime: RuntimeName, builds: readonly string[]): string {
  if (/\.[cm]?[jt]s$/.test(name))
    throw new UserError(`--databases is for built-in databases. For your own, type: --stack ${name}`);
  // the default release depends on the runtime: processes run the dqlite of this machine
  if (name === 'dqlite') return RUNTIME_KINDS[runtime].releases(undefined)[0]!;
  const release = releaseOfDatabase(name);
  if (!release && releaseOfDatabase(`dqlite-${name}`))
    throw new UserError(`${name} is a Debian release. For its dqlite, type: --databases dqlite-${name}`);
  if (!release) throw unknownName('database', name, [...DATABASE_NAMES, ...builds]);
  if (runtime !== 'compose' && runtime !== 'hosts' && parseRelease(release).database !== 'dqlite')
    throw new UserError(
      `the runtime ${runtime} can only run dqlite, and not ${name}: leave it out of --databases, or measure it in containers on this machine, with --runtime compose`,
    );
  return release;
}
