// The events that a timeline marks. Times are in s from the start of the workload.

import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { LEADER_DETECTION_MS } from '../../vocabulary/events.js';
import { cached } from '../core/query.js';
import type { FaultWindow } from '../derived/fault-windows.js';
import type { RunImpact } from '../derived/impacts.js';
import { faultWindow, type Mark } from './run.js';
import type { TimeRange } from './time-series.js';

export interface Milestone {
  type: 'fault' | 'removal' | 'leader' | 'recovery';
  timeS: number;
}

/** @param windows the result of each fault, if the run has one for each */
export function milestonesOf(
  run: Row<'runs'>,
  marks: readonly Mark[],
  impact: RunImpact | undefined,
  windows: readonly FaultWindow[] | undefined,
): Milestone[] {
  const periods = faultPeriods(run, marks);
  const faultS = periods[0]?.[0];
  const outages = windows ?? [{ ...impact, inject_at_s: timesOf(marks, 'fault_injected')[0] ?? faultS ?? 0 }];
  const milestones: Milestone[] = [];
  for (const [fromS, toS] of periods)
    milestones.push({ type: 'fault', timeS: fromS }, { type: 'removal', timeS: toS });
  for (const timeS of newLeaderTimes(marks, faultS)) milestones.push({ type: 'leader', timeS });
  for (const { inject_at_s, back_s } of outages)
    if (back_s) milestones.push({ type: 'recovery', timeS: inject_at_s + back_s });
  return milestones
    .filter(({ timeS }) => timeS > 0 && timeS < run.duration_s)
    .sort((a, b) => a.timeS - b.timeS);
}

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
     WHERE event IN ('fault_injected', 'fault_lifted', 'leader_changed') ORDER BY time_ns, event, node`,
  );
  return groupBy(marks, ({ run_id }) => run_id);
});

function timesOf(marks: readonly Mark[], name: string): number[] {
  return marks.filter(({ event }) => event === name).map(({ time_s }) => time_s);
}

/** A leader that is seen again after a silence is not new. */
function newLeaderTimes(marks: readonly Mark[], faultS = Infinity): number[] {
  const leaders = marks.filter(({ event, node }) => event === 'leader_changed' && node);
  const initialUntilS = Math.max(faultS, LEADER_DETECTION_MS / 1000);
  return leaders
    .filter(({ node, time_s }, i) => (i === 0 ? time_s > initialUntilS : node !== leaders[i - 1]?.node))
    .map(({ time_s }) => time_s);
}
