import type { Row } from '../dataset/schema.js';
import { MAX_CLOCK_ERROR_MS, parseClockErrorMs } from '../vocabulary/clock-offset.js';
import { type Flag, isDisturbed, MAX_LOAD_LAG_MS } from '../vocabulary/flags.js';

export interface RequestFacts {
  /** When the first operation started (for runs of the client: was due), in ns of Unix time. Null if unknown. */
  firstStartNs: bigint | null;
  /** Null if it is not known which requests were writes. */
  acknowledgedWrites: number | null;
  /**
   * Writes that ended in an error, but may still have added a row. Only used to check `rows_found`, the number of rows in the database
   * after the run. 0 for runs of the client, which have no `rows_found`.
   */
  uncertainWrites: number;
}

/** Completes a run's row and events with what its requests show: the acknowledged writes, the flags, and times since the first request. */
export function completeRun(run: Row<'runs'>, events: readonly Row<'events'>[], facts: RequestFacts) {
  const startNs = facts.firstStartNs;
  // the requests of a failed run of the client are not read, so its times count from the event `workload_started`
  const zeroNs = startNs ?? events.find(({ event }) => event === 'workload_started')?.time_ns ?? null;
  return {
    run: {
      ...run,
      acknowledged_writes: run.status === 'failed' ? run.acknowledged_writes : facts.acknowledgedWrites,
      run_flags: flagsOf(run, events, facts).join(';') || null,
    },
    events: (startNs === null ? events : withStartAndPlan(run, events, startNs)).map((one) => {
      return { ...one, time_s: zeroNs === null ? null : Number(one.time_ns - zeroNs) / 1e9 };
    }),
  };
}

function flagsOf(run: Row<'runs'>, events: readonly Row<'events'>[], facts: RequestFacts): Flag[] {
  const { acknowledgedWrites, uncertainWrites } = facts;
  const { rows_found: rows } = run;
  const flags = new Set((run.run_flags?.split(';') ?? []) as Flag[]);
  const isRowCountOk =
    rows === null ||
    acknowledgedWrites === null ||
    (rows >= acknowledgedWrites && rows <= acknowledgedWrites + uncertainWrites);
  if (run.status !== 'failed' && !isRowCountOk) flags.add('writes_disagree');
  if (run.status !== 'failed' && isDisturbed(run)) flags.add('other_cpu');
  if (run.status !== 'failed' && (run.load_lag_ms ?? 0) > MAX_LOAD_LAG_MS) flags.add('load_behind');
  if (events.some(hasUncertainClock)) flags.add('clock_error');
  return [...flags];
}

function hasUncertainClock({ event, detail }: Row<'events'>): boolean {
  return event === 'clock_measured' && (parseClockErrorMs(detail ?? '') ?? 0) > MAX_CLOCK_ERROR_MS;
}

/** Moves `workload_started` to `startNs`. Adds any missing `fault_planned` events: when each fault was due to be injected and lifted. */
function withStartAndPlan(run: Row<'runs'>, events: readonly Row<'events'>[], startNs: bigint) {
  const { run_id, faults, inject_at_s, lift_at_s } = run;
  const singleFault = [{ inject_at_s, lift_at_s }];
  const schedule: typeof singleFault = faults ? JSON.parse(faults) : singleFault;
  const startEvent = events.find(({ event }) => event === 'workload_started');
  const newEvents = events.map((one) => (one === startEvent ? { ...one, time_ns: startNs } : one));
  for (const [i, fault] of schedule.entries())
    for (const [detail, time_s] of Object.entries({ inject: fault.inject_at_s, lift: fault.lift_at_s })) {
      const fault_no = i + 1;
      const isRecorded = events.some(
        (one) => one.event === 'fault_planned' && one.detail === detail && (one.fault_no ?? 1) === fault_no,
      );
      if (time_s === null || isRecorded) continue;
      const time_ns = startNs + BigInt(Math.round(time_s * 1e9));
      newEvents.push({ run_id, time_ns, time_s, event: 'fault_planned', fault_no, node: null, detail });
    }
  return newEvents;
}
