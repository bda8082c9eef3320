import { rethrowBugs } from '../common/environment-error.js';
import { UserError } from '../common/errors.js';
import { type Duck, readFilesSql, runSql } from '../dataset/duck.js';
import type { Row } from '../dataset/schema.js';
import type { RunToIngest } from './run.js';
import { type Clock, originOf, type StatedTimes, secondsOf } from './stated-time.js';

interface ScheduledFault {
  kind: string;
  inject_at_s: number;
  lift_at_s: number | null;
}

/** Adds the start of the load, and the faults as the user stated them, to the events and the row of an imported run. Returns notes. */
export function stateFault(run: RunToIngest, clock: Clock, hasDecimalComma = false): string[] {
  const { row, stated } = run;
  run.events.push(eventOf(row, clock.startNs, 'workload_started', 0));
  if (!stated?.inject?.length) return [];
  const times = chooseReading(run, stated, clock, hasDecimalComma);
  const { faults, note } = faultsAt(run, times, clock);
  scheduleFaults(run, faults, clock.startNs);
  return times === stated && repeatsOptions(faults, times, clock) ? [] : [note];
}

/** Whether the times are used as they were typed, on a clock that starts with the load. */
function repeatsOptions(faults: readonly ScheduledFault[], times: StatedTimes, clock: Clock): boolean {
  const typed = [...(times.inject ?? []), ...(times.lift ?? [])].map(({ text }) => Number.parseFloat(text));
  const used = [
    ...faults.map((fault) => fault.inject_at_s),
    ...faults.flatMap((fault) => fault.lift_at_s ?? []),
  ];
  return typed.join() === used.join() && (clock.isUnix || clock.zeroNs < 1e9);
}

/** --inject-at 10,25 is a list, unless only 10.25 fits the run. @throws UserError if both fit a log with decimal commas */
function chooseReading(
  run: RunToIngest,
  list: StatedTimes,
  clock: Clock,
  hasDecimalComma: boolean,
): StatedTimes {
  const fits = (times: StatedTimes): boolean => {
    try {
      return faultsAt(run, times, clock).faults.length > 0;
    } catch (error) {
      rethrowBugs(error);
      return false;
    }
  };
  const one = list.asOneFault;
  if (!one || !fits(one)) return list;
  if (!fits(list)) return one;
  if (!one.hasComma || !hasDecimalComma) return list;
  const [oneText, listText] = [one, list].map(({ inject = [] }) => inject.map(({ text }) => text).join(';'));
  throw new UserError(
    `--inject-at may be one time or two, because ${run.folder} has decimal commas. For one fault, write ${oneText}. For two, write '${listText}'`,
  );
}

/** @throws UserError if the times are outside the load, or out of order */
function faultsAt(
  run: RunToIngest,
  { inject = [], lift = [] }: StatedTimes,
  clock: Clock,
): { faults: ScheduledFault[]; note: string } {
  const { row } = run;
  const areOnFileClock = run.stated?.areOnFileClock;
  const originS = originOf([...inject, ...lift], row.duration_s, clock, areOnFileClock);
  const faults = inject.map((time, i) => ({
    kind: row.fault,
    inject_at_s: secondsOf(time, run, { ...clock, originS }, 0),
    // a fault that ends with the load ends a little after the last request
    lift_at_s: lift[i] ? secondsOf(lift[i], run, { ...clock, originS }, 1) : null,
  }));
  for (const [i, { inject_at_s, lift_at_s }] of faults.entries()) {
    const last = faults[i - 1];
    if (last && (inject_at_s <= last.inject_at_s || inject_at_s < (last.lift_at_s ?? 0)))
      throw new UserError(
        `${inject[i]!.place}: expected a time after the fault before it, at ${(lift[i - 1] ?? inject[i - 1]!).text}, received ${inject[i]!.text}`,
      );
    if (lift_at_s !== null && lift_at_s <= inject_at_s)
      throw new UserError(
        `${lift[i]!.place}: expected a time after the fault came, at ${inject[i]!.text}, received ${lift[i]!.text}`,
      );
  }
  const windows = faults.map(
    (one) => `${one.inject_at_s} s${one.lift_at_s === null ? '' : ` until ${one.lift_at_s} s`}`,
  );
  const start =
    clock.zeroNs === 0n || clock.isUnix
      ? ''
      : `, which is at ${Number(clock.zeroNs / 1000n) / 1e6} s on the file’s clock`;
  const origin = originS === 0 || areOnFileClock ? '' : ': the stated times only fit that clock';
  return {
    faults,
    note: `${faults.length > 1 ? `${faults.length} faults` : 'the fault'} came at ${windows.join(', and at ')}, counted from the start of the load${start}${origin}`,
  };
}

/** Makes these the faults of a run, as stated. */
export function scheduleFaults(
  { row, events }: RunToIngest,
  faults: readonly ScheduledFault[],
  startNs: bigint,
): void {
  for (const [i, { kind, inject_at_s, lift_at_s }] of faults.entries()) {
    const about = { fault_no: i + 1, detail: `${kind}, as stated` };
    events.push({ ...eventOf(row, startNs, 'fault_injected', inject_at_s), ...about });
    if (lift_at_s !== null) events.push({ ...eventOf(row, startNs, 'fault_lifted', lift_at_s), ...about });
  }
  const lastLiftS = Math.max(...faults.map(({ lift_at_s }) => lift_at_s ?? Number.POSITIVE_INFINITY));
  row.inject_at_s = faults[0]?.inject_at_s ?? null;
  row.lift_at_s = Number.isFinite(lastLiftS) ? lastLiftS : null;
  const { target_role: target, severity, severity_unit } = row;
  const listed = faults.map(({ kind, ...times }) => ({ kind, target, severity, severity_unit, ...times }));
  row.faults = faults.length > 1 ? JSON.stringify(listed) : null;
}

function eventOf(
  { run_id }: Row<'runs'>,
  startNs: bigint,
  event: Row<'events'>['event'],
  time_s: number,
): Row<'events'> {
  const time_ns = startNs + BigInt(Math.round(time_s * 1e9));
  return { run_id, time_ns, time_s, event, fault_no: null, node: null, detail: null };
}

/** States the faults of runs of the 2022 benchmark, whose operations are in the file at `path`. */
export async function stateBenchmarkFaults(
  duck: Duck,
  runs: readonly RunToIngest[],
  path: string,
): Promise<void> {
  const statedRuns = runs.filter(({ stated, benchmarkFiles }) => stated?.inject && benchmarkFiles.length > 0);
  if (statedRuns.length === 0) return;
  const starts = await runSql<{ run_id: string; start_ns: bigint }>(
    duck,
    `SELECT run_id, min(start_ns) AS start_ns FROM ${readFilesSql(path)} GROUP BY run_id`,
  );
  for (const { run_id, start_ns } of starts) {
    const run = statedRuns.find(({ row }) => row.run_id === run_id);
    if (run) stateFault(run, { startNs: start_ns, zeroNs: start_ns, isUnix: true });
  }
}
