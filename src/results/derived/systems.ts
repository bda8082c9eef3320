import { groupBy } from '../../common/group.js';
import { databaseKey } from '../../vocabulary/databases.js';
import { inSystemOrder } from '../core/system-order.js';
import type { Configuration } from './configurations.js';

export type OfSystem = Pick<
  Configuration,
  'database' | 'database_label' | 'debian_release' | 'database_version' | 'system_order'
> & {
  origin?: string | null;
};

/** Equal for the runs of one release of one database, from one source. */
export const systemKey = (one: OfSystem): string =>
  `${databaseKey(one)}\n${one.debian_release}\n${one.origin ?? ''}`;

/** Groups rows by their system, in the user's order. Without one, dqlite is first, and the others follow by name and version. */
export function bySystem<T extends OfSystem>(all: readonly T[]): [T, ...T[]][] {
  const place = (one: T) => `${one.database === 'dqlite' ? 0 : databaseKey(one)} ${one.database_version}`;
  const groups = [...groupBy(all, systemKey).values()] as [T, ...T[]][];
  return groups.sort(
    ([a], [b]) => inSystemOrder(a, b) || place(a).localeCompare(place(b), 'en', { numeric: true }),
  );
}

type Labelled = Pick<Configuration, 'campaign' | 'source' | 'database' | 'database_label'>;

/**
 * A study that compares settings labels its systems `dqlite, 3 nodes` and `dqlite, 5 nodes`. Returns a function that gives the part in
 * which they differ, such as `5 nodes`, and an empty string for all other rows.
 */
export function combinationNames(all: readonly Labelled[]): (row: Labelled) => string {
  const studiedSystem = ({ campaign, database }: Labelled) => `${campaign}\n${database}`;
  const labelParts = ({ database_label: label }: Labelled) => label?.split(', ') ?? [];
  const measured = groupBy(
    all.filter(({ source }) => source === 'measured'),
    studiedSystem,
  );
  return (row) => {
    const parts = labelParts(row);
    const others = measured.get(studiedSystem(row))?.map(labelParts) ?? [];
    const firstDifference = parts.findIndex((part, i) => others.some((other) => other[i] !== part));
    return firstDifference > 0 ? parts.slice(firstDifference).join(', ') : '';
  };
}
