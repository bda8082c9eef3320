// Finds the rows of `performance` behind the rows of a user's table, so that the columns which a query selects
// do not decide which trials are paired, or whether a mean over several configurations is noticed.

import { groupBy } from '../../common/group.js';
import type { Dataset } from '../../dataset/open.js';
import { isMissing } from '../../frames/values.js';
import { METRICS, PERFORMANCE } from '../../results/performance/table.js';
import { allQueried, type QueriedTrials } from './queried.js';
import type { Columns, DataRow } from './rows.js';

/** What rows must share to be trials of the same thing. `setting` covers all but `kind`, so it comes last. */
export const CONFIGURATION_COLUMNS = [
  'database',
  'workers',
  'fault',
  'target_role',
  'severity',
  'kind',
  'setting',
];

/** The columns that name a row, from the most to the least precise. */
export const NAME_COLUMNS: readonly string[] = ['setting', 'label', 'fault_label', 'fault'];

const READS_PERFORMANCE = /\bperformance(_summary)?\b/i;
const COLUMN_NAMES: readonly string[] = PERFORMANCE.columns.map(({ name }) => name);

const queriedByDataset = new WeakMap<Dataset, QueriedTrials>();

/** Keeps a dataset's trials for later lookups. Undefined if the query did not read them. */
export async function rememberQuery(
  dataset: Dataset,
  sql: string,
  names: readonly string[],
): Promise<QueriedTrials | undefined> {
  if (!READS_PERFORMANCE.test(sql)) return undefined;
  const trials = queriedByDataset.get(dataset)?.trials ?? (await dataset.query<DataRow>(PERFORMANCE.name));
  const queried = queriedByDataset.get(dataset) ?? { trials, columns: new Set() };
  if (!allQueried.includes(queried)) allQueried.unshift(queried);
  queriedByDataset.set(dataset, queried);
  for (const name of names) queried.columns.add(name);
  return queried;
}

/** From now on, only measured values identify the dataset's trials, and names alone do not. */
export function markClosed(dataset: Dataset): void {
  const queried = queriedByDataset.get(dataset);
  if (queried) queried.isClosed = true;
}

export interface Matches {
  /** For each row of the table, the trials that agree with it. */
  trialsOfRows: DataRow[][];
  /** By the name of a column of the table, the column of `performance` that it comes from. */
  origins: Map<string, string>;
}

const isMetric = (column: string): boolean => METRICS.some((metric) => metric === column);

/** Searches each dataset, and all together, because a table may join several. Undefined if the table is from elsewhere. */
export function findTrials(table: Columns, numberFields: readonly string[]): Matches | undefined {
  const together = {
    trials: allQueried.flatMap(({ trials }) => trials),
    columns: new Set(allQueried.flatMap(({ columns }) => [...columns])),
  };
  const isMeasured = ({ origins }: Matches) => [...origins.values()].some(isMetric);
  const isComplete = ({ trialsOfRows }: Matches) => trialsOfRows.every(({ length }) => length > 0);
  for (const queried of [...allQueried, together]) {
    const matches = matchTrials(table, queried);
    if (matches && isMeasured(matches) && isComplete(matches)) return matches;
  }
  for (const queried of allQueried.filter(({ isClosed }) => !isClosed)) {
    const matches = matchTrials(table, queried);
    // a table of outages has faults too, but no labels
    const hasLabels = [...(matches?.origins.values() ?? [])].some(
      (origin) => origin === 'label' || origin === 'setting',
    );
    if (matches && (hasLabels || numberFields.every((field) => queried.columns.has(field)))) return matches;
  }
  return undefined;
}

/** Matches rows with trials in the columns that come from `performance`. Undefined if there are none. */
export function matchTrials(table: Columns, queried: QueriedTrials): Matches | undefined {
  const shared = [...table].flatMap(([name, values]) => {
    const origin = originOf(name, values, queried);
    return origin ? { name, origin, values } : [];
  });
  const [first] = shared;
  if (!first) return undefined;
  const keyOf = (values: readonly unknown[]) => JSON.stringify(values.map(orNull));
  const byKey = groupBy(queried.trials, (trial) => keyOf(shared.map(({ origin }) => trial[origin])));
  return {
    trialsOfRows: first.values.map(
      (_, row) => byKey.get(keyOf(shared.map(({ values }) => values[row]))) ?? [],
    ),
    origins: new Map(shared.map(({ name, origin }) => [name, origin])),
  };
}

const orNull = (value: unknown): unknown => (isMissing(value) ? null : value);

/**
 * Returns the column of `performance` that has all of these values. A query may have renamed a metric or a
 * name. For names, most values are enough, because a user may have added a row.
 */
function originOf(
  name: string,
  values: readonly unknown[],
  { trials, columns }: QueriedTrials,
): string | undefined {
  if (values.every(isMissing)) return undefined;
  const candidates = COLUMN_NAMES.includes(name) ? [name] : [];
  // every query with * has a column such as `rate`, and whole numbers may equal a metric by chance
  const mayBeChance = candidates.length > 0 && values.every(Number.isInteger);
  if (columns.has(name) && !mayBeChance) candidates.push(...METRICS, ...NAME_COLUMNS);
  return candidates.find((candidate) => {
    const known = new Set(trials.map((trial) => trial[candidate]));
    const isKnown = (value: unknown) => known.has(orNull(value));
    return candidate === name && NAME_COLUMNS.includes(name)
      ? 2 * values.filter(isKnown).length > values.length
      : values.every(isKnown);
  });
}

/** Whether trials differ in a column. */
export function differIn(trials: readonly DataRow[], name: string): boolean {
  return trials.some((trial) => trial[name] !== trials[0]?.[name]);
}

/** Names the differences between configurations. `setting` is only named if no other column explains it. */
export function differences(differs: (name: string) => boolean): string[] {
  const names = CONFIGURATION_COLUMNS.filter(differs);
  const isExplained = names.some((name) => name !== 'kind' && name !== 'setting');
  return names.filter((name) => name !== 'setting' || !isExplained);
}
