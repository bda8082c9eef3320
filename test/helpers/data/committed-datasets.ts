import assert from 'node:assert/strict';
import { packagePath } from '../../../src/common/paths.js';
import type { Dataset } from '../../../src/dataset/open.js';
import { openDataset } from '../../../src/open/dataset.js';
import { NOT_REPLACED } from '../../../src/results/core/run-filters.js';

// These functions compute numbers from the datasets in `data/`, for the Markdown pages and their tests.

const openDatasets = new Map<string, Dataset>();

/** Opens one of the datasets that are checked into git in `data/`. It stays open until {@link closeCommitted} is called. */
export async function openCommitted(dataset: string): Promise<Dataset> {
  const data = openDatasets.get(dataset) ?? (await openDataset(packagePath('data', dataset)));
  openDatasets.set(dataset, data);
  return data;
}

export function closeCommitted(): void {
  for (const data of openDatasets.values()) data.close();
  openDatasets.clear();
}

/** Returns the number that a query selects. It must select exactly one. */
export async function queryNumber(dataset: string, sql: string): Promise<number> {
  const data = await openCommitted(dataset);
  const [row, ...others] = await data.query<{ value: number | null }>(
    `SELECT value::DOUBLE AS value FROM (${sql}) AS selected(value)`,
  );
  assert.ok(row?.value != null && others.length === 0, `expected one number in data/${dataset} from: ${sql}`);
  return row.value;
}

export async function countRuns(dataset: string, where: string): Promise<number> {
  const [row] = await (await openCommitted(dataset)).query<{ n: number }>(
    `SELECT count(*)::INTEGER AS n FROM runs LEFT JOIN recovery USING (run_id) WHERE ${NOT_REPLACED} AND (${where})`,
  );
  return row!.n;
}

/** Returns the range of a column of `recovery`, or of `downtime_s`, in the runs that `where` selects, such as `5 to 17 s`. */
export async function recoveryRange(dataset: string, column: string, where: string, digits = 0) {
  const rows = await (await openCommitted(dataset)).query<{ s: number }>(
    `SELECT ${column} AS s FROM recovery JOIN runs USING (run_id) JOIN (SELECT run_id, downtime_s FROM impact) USING (run_id) WHERE ${column} IS NOT NULL AND ${NOT_REPLACED} AND (${where})`,
  );
  const seconds = rows.map(({ s }) => s);
  return `${formatRange(seconds, digits)} s`;
}

/** Returns the range of a value of `table` in the runs that `where` selects, such as `26 to 38`. */
export async function rangeOf(dataset: string, value: string, table: string, where: string): Promise<string> {
  const rows = await (await openCommitted(dataset)).query<{ value: number }>(
    `SELECT (${value})::DOUBLE AS value FROM ${table} JOIN runs USING (run_id) WHERE ${NOT_REPLACED} AND (${where})`,
  );
  return formatRange(rows.map((row) => row.value));
}

export function rangeOfRuns(dataset: string, value: string, where = 'true'): Promise<string> {
  return rangeOf(dataset, value, '(SELECT run_id FROM runs)', where);
}

/** Returns the range of the downtime in the runs that `where` selects. Runs in which no write succeeded before the lift are left out. */
export function downtimeRange(dataset: string, where: string, digits = 0): Promise<string> {
  // without a lift, the limit is the end of the workload (`until_s`). A lift can be recorded up to 0.05 s late, hence the margin
  const isBeforeLift = 'first_write_s < coalesce(lift_s, until_s) - 0.05';
  return recoveryRange(dataset, 'downtime_s', `${isBeforeLift} AND (${where})`, digits);
}

/** Returns the lowest fraction of requests that succeeded within 1 s during a fault, in the runs that `where` selects. */
export function leastInTime(dataset: string, where: string): Promise<number> {
  return queryNumber(
    dataset,
    `SELECT min(within_1s / offered) FROM service_levels JOIN runs USING (run_id)
     WHERE from_s = inject_at_s AND to_s = least(coalesce(lift_at_s, duration_s), duration_s)
       AND fault_confirmed AND ${NOT_REPLACED} AND (${where})`,
  );
}

function formatRange(values: readonly number[], digits = 0): string {
  assert.ok(values.length > 0, 'no run meets the condition');
  const [min, max] = [Math.min(...values).toFixed(digits), Math.max(...values).toFixed(digits)];
  return min === max ? min : `${min} to ${max}`;
}

/** The mean over the trials of a setting of the shipped study. @param ofTrial SQL that sums up the slices of a trial */
export async function studyMean(name: string, ofTrial: string, kind = 'read'): Promise<number> {
  const [row] = await (await openCommitted('shipped/study')).query<{ mean: number }>(
    `SELECT avg(value) AS mean FROM (SELECT ${ofTrial} AS value FROM slices WHERE starts_with(run_id, $name) AND kind = $kind GROUP BY run_id)`,
    { name, kind },
  );
  return row?.mean ?? Number.NaN;
}
