// When the faults of a run came and went. Times are in s from the start of the workload.

import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { cached } from '../core/query.js';
import { faultWindow, type Mark } from './run.js';
import type { TimeRange } from './time-series.js';

/** A period for each injection. One that was never removed ends with the workload. */
export function faultPeriods(run: Row<'runs'>, marks: readonly Mark[]): TimeRange[] {
  const whole = faultWindow(run, marks);
  if (!whole) return [];
  const removals = timesOf(marks, 'fault_lifted');
  const starts = [whole.from_s, ...timesOf(marks, 'fault_injected').slice(1)];
  return starts.map((fromS, i) => [Math.max(0, fromS), Math.min(removals[i] ?? Infinity, whole.to_s)]);
}

export const marksByRun = cached(async (data): Promise<ReadonlyMap<string, Mark[]>> => {
  const marks = await data.query<Mark & { run_id: string }>(
    `SELECT run_id, (time_ns - start_ns)::DOUBLE / 1e9 AS time_s, event, node FROM events JOIN load_times USING (run_id)
     WHERE event IN ('fault_injected', 'fault_lifted') ORDER BY time_ns, event, node`,
  );
  return groupBy(marks, ({ run_id }) => run_id);
});

function timesOf(marks: readonly Mark[], name: string): number[] {
  return marks.filter(({ event }) => event === name).map(({ time_s }) => time_s);
}
