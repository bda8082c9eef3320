// A name such as a `label` is shared by the leader and a follower, by reads and writes, and by systems.

import { groupBy } from '../../common/group.js';
import type { Dataset } from '../../dataset/open.js';
import { STATISTICS } from '../../results/performance/table.js';
import { isFrame, type QueryResult, rowCountOf, tableColumns } from './rows.js';
import {
  CONFIGURATION_COLUMNS,
  differences,
  differIn,
  matchTrials,
  NAME_COLUMNS,
  rememberQuery,
} from './trial-lookup.js';

/** A query with one of these has probably chosen its runs. */
const CHOOSES_RUNS = /\b(run_id|scenario)\b/i;
/** A result with more rows has single requests or seconds, and is not searched. */
const MAX_ROWS = 20_000;

/** Returns a warning if a query of `performance` gives the same name to different configurations. */
export async function sharedNameWarning(
  dataset: Dataset,
  sql: string,
  result: QueryResult,
): Promise<string | undefined> {
  const names = isFrame(result) ? result.columns : Object.keys(result[0] ?? {});
  const queried = await rememberQuery(dataset, sql, names);
  const isMentioned = (column: string) =>
    names.includes(column) || new RegExp(`\\b${column}\\b`, 'i').test(sql);
  const isOfTrials = !/\bperformance_summary\b/i.test(sql) && STATISTICS.some(isMentioned);
  if (!queried || !isOfTrials || CHOOSES_RUNS.test(sql) || rowCountOf(result) > MAX_ROWS) return undefined;

  const matches = matchTrials(tableColumns(result), queried);
  const shown = [...(matches?.origins.values() ?? [])];
  const name = NAME_COLUMNS.find((column) => shown.includes(column));
  if (!matches || !name || shown.includes('run_id')) return undefined;

  const trials = new Set([...new Set(matches.trialsOfRows)].flat());
  const keys = [...NAME_COLUMNS, ...CONFIGURATION_COLUMNS].filter((column) => shown.includes(column));
  const groups = [...groupBy([...trials], (trial) => JSON.stringify(keys.map((key) => trial[key]))).values()];
  const hasBothRoles = /\bin\s*\((?=[^)]*'leader')(?=[^)]*'follower')/i.test(sql);
  const isFiltered = (column: string) =>
    column === 'target_role' && hasBothRoles
      ? false
      : isMentioned(column) || (column !== 'kind' && isMentioned('setting'));
  const mixed = differences((column) => groups.some((group) => differIn(group, column)));
  const unfiltered = mixed.filter((column) => !isFiltered(column));
  if (unfiltered.length === 0) return undefined;
  return `the same ${name} stands for rows that differ in ${unfiltered.join(' and ')}, so a mean by ${name} mixes them. Select setting and kind, or filter the rows`;
}
