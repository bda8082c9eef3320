import { groupBy } from '../../common/group.js';
import { databaseKey } from '../../vocabulary/databases.js';
import type { Configuration } from './configurations.js';

type OfSystem = Pick<Configuration, 'database' | 'database_label' | 'debian_release' | 'database_version'> & {
  origin?: string | null;
};

/** Equal for the runs of one release of one database, from one source. */
export const systemKey = (one: OfSystem): string =>
  `${databaseKey(one)}\n${one.debian_release}\n${one.origin ?? ''}`;

/** Groups rows by their system: dqlite first, then by name and version. */
export function bySystem<T extends OfSystem>(all: readonly T[]): [T, ...T[]][] {
  const place = (one: T) => `${one.database === 'dqlite' ? 0 : databaseKey(one)} ${one.database_version}`;
  const groups = [...groupBy(all, systemKey).values()] as [T, ...T[]][];
  return groups.sort(([a], [b]) => place(a).localeCompare(place(b), 'en', { numeric: true }));
}
