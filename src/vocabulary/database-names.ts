import { DATABASES, parseRelease, RELEASE_NAMES } from './databases.js';
import { DEFAULT_RELEASE } from './releases.js';

const RELEASE_BY_NAME = new Map(
  RELEASE_NAMES.flatMap((release): [string, string][] => {
    const { database, debian } = parseRelease(release);
    const withDebian: [string, string] = [`${database}-${debian}`, release];
    return debian === DEFAULT_RELEASE ? [[database, release], withDebian] : [withDebian];
  }),
);

/** The names for `--databases`: a database alone, and a database with a Debian release, such as `etcd-sid`. */
export const DATABASE_NAMES: readonly string[] = [
  ...new Set([...Object.keys(DATABASES), ...RELEASE_BY_NAME.keys()]),
];

/** Returns the release that plans and runs have for a name of `--databases`: `sid` for `dqlite-sid`. Undefined for an unknown name. */
export function releaseOfDatabase(name: string): string | undefined {
  return RELEASE_BY_NAME.get(name);
}
