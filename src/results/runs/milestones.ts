// When the faults of a run came and went. Times are in s from the start of the workload.

import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { cached } from '../core/query.js';
import { faultWindow, type Mark } from './run.js';
import type { TimeRange } from './time-series.js';

/** An entry of the column `faults`. */
export interface PlannedFault {
  kind: string;
  target: string;
  node?: string | undefined;
  severity: number | null;
  severity_unit: string | null;
  inject_at_s: number;
  lift_at_s: number | null;
}

/** A time between two injections or lifts. */
export interface Step {
  /** Those in effect. Empty between two faults. */
  faults: PlannedFault[];
  /** It ends before it begins if the step did not take place. */
  period: TimeRange;
}

/** In the order of `fault_no`. Empty unless the run has several. */
export function plannedFaults({ faults }: Pick<Row<'runs'>, 'faults'>): PlannedFault[] {
  const planned: PlannedFault[] = JSON.parse(faults ?? '[]');
  for (const [index, fault] of planned.entries()) {
    const previous = planned[index - 1];
    if (previous && fault.target === 'same')
      planned[index] = { ...fault, target: previous.target, node: previous.node };
  }
  return planned;
}

/** A period for each injection. One that was never removed ends with the workload. */
export function faultPeriods(run: Row<'runs'>, marks: readonly Mark[]): TimeRange[] {
  return [...periodsByNumber(run, marks).values()];
}

/** Cuts a run with several faults at every injection and lift. The plan says which steps there are, so all trials have the same. */
export function stepsOf(run: Row<'runs'>, marks: readonly Mark[]): Step[] {
  const planned = plannedFaults(run);
  const periods = periodsByNumber(run, marks);
  const endOf = ({ lift_at_s }: PlannedFault): number => Math.min(lift_at_s ?? Infinity, run.duration_s);
  const cuts = new Set(planned.flatMap((fault) => [fault.inject_at_s, endOf(fault)]));
  const starts = [...cuts].sort((a, b) => a - b).slice(0, -1);
  return starts.map((startS) => {
    const faults: PlannedFault[] = [];
    let [fromS, toS] = [0, run.duration_s];
    for (const [index, fault] of planned.entries()) {
      const [injectedS = Infinity, liftedS = 0] = periods.get(index + 1) ?? [];
      if (startS < fault.inject_at_s) toS = Math.min(toS, injectedS);
      else if (startS >= endOf(fault)) fromS = Math.max(fromS, liftedS);
      else {
        faults.push(fault);
        fromS = Math.max(fromS, injectedS);
        toS = Math.min(toS, liftedS);
      }
    }
    return { faults, period: [fromS, toS] };
  });
}

/** A lift is not recorded if its node is down, so the planned time stands in. */
function periodsByNumber(run: Row<'runs'>, marks: readonly Mark[]): Map<number, TimeRange> {
  const whole = faultWindow(run, marks);
  if (!whole) return new Map();
  const planned = plannedFaults(run);
  const injections = timesByNumber(marks, 'fault_injected');
  const lifts = timesByNumber(marks, 'fault_lifted');
  if (injections.size === 0) injections.set(1, whole.from_s);
  const periods = new Map<number, TimeRange>();
  for (const [number, injectedS] of injections) {
    const liftedS = lifts.get(number) ?? planned[number - 1]?.lift_at_s ?? Infinity;
    periods.set(number, [Math.max(0, injectedS), Math.min(liftedS, whole.to_s)]);
  }
  return periods;
}

/** Older events have no number. */
function timesByNumber(marks: readonly Mark[], name: string): Map<number, number> {
  const named = marks.filter(({ event }) => event === name);
  return new Map(named.map(({ fault_no, time_s }, index) => [fault_no ?? index + 1, time_s]));
}

export const marksByRun = cached(async (data): Promise<ReadonlyMap<string, Mark[]>> => {
  const marks = await data.query<Mark & { run_id: string }>(
    `SELECT run_id, (time_ns - start_ns)::DOUBLE / 1e9 AS time_s, event, node, fault_no FROM events JOIN load_times USING (run_id)
     WHERE event IN ('fault_injected', 'fault_lifted') ORDER BY time_ns, event, node`,
  );
  return groupBy(marks, ({ run_id }) => run_id);
});
