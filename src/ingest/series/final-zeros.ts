// A tool that has sent all its requests may go on to log zeros, which look like a system that never recovered.

import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { gapsOf } from '../../results/series/gaps.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { FINAL_ZEROS, type FinalZeros } from '../../vocabulary/recovery.js';
import type { RunToIngest } from '../run.js';
import { at, usualStep } from './numbers.js';
import type { Intervals, Series } from './run.js';

export type SeriesRun = RunToIngest & { series: Series };

/** Zeros that begin within this time of a fault, or within two steps, are that fault's. */
const WITH_FAULT_S = 2;

/**
 * Shortens the runs whose load had ended. Their durations and fault times must be set.
 * @throws UserError if a run ends with zeros that may be either, and `meaning` does not say
 */
export function settleFinalZeros(runs: readonly SeriesRun[], meaning: FinalZeros | undefined): void {
  if (meaning !== undefined && !FINAL_ZEROS.includes(meaning))
    throw new UserError(`--final-zeros: expected ${FINAL_ZEROS.join(' or ')}, received ${meaning}`);
  const unclear = runs.flatMap((run) => {
    const fromS = unclearZerosFromS(run);
    return fromS === undefined ? [] : { row: run.row, fromS };
  });
  const [first, ...others] = unclear.toSorted((a, b) => a.fromS - b.fromS);
  if (first && !meaning) {
    const last = others.at(-1);
    const alike = last
      ? `, and ${counted(others.length, 'other run ends', 'other runs end')} like it, the last at ${last.fromS} s`
      : '';
    throw new UserError(
      `${first.row.run_id} serves requests until ${first.fromS} s, and then has only zeros${alike}. If the load had ended, add --final-zeros load-ended. If the system stopped responding, add --final-zeros outage`,
    );
  }
  if (meaning === 'load-ended') for (const { row, fromS } of unclear) row.duration_s = fromS;
}

function unclearZerosFromS(run: SeriesRun): number | undefined {
  const kinds = run.series.kinds.filter(({ throughput_per_s }) => Array.from(throughput_per_s).some(Boolean));
  const startsS = kinds.flatMap((intervals) => finalZerosFromS(intervals, run) ?? []);
  if (kinds.length === 0 || startsS.length < kinds.length) return undefined;
  const fromS = Number(Math.max(...startsS).toFixed(6));
  const marginS = Math.max(WITH_FAULT_S, 2 * usualStep(Array.from(kinds[0]?.width_s ?? [])));
  const beginsWithFault = run.events.some(
    ({ event, time_s }) => event === 'fault_injected' && Math.abs(fromS - (time_s ?? 0)) <= marginS,
  );
  return beginsWithFault ? undefined : fromS;
}

/** Failed requests show that the load went on. */
function finalZerosFromS(intervals: Intervals, { row }: SeriesRun): number | undefined {
  const { time_s, width_s, throughput_per_s, failed_per_s } = intervals;
  const last = time_s.length - 1;
  if (at(throughput_per_s, last) > 0 || (failed_per_s?.[last] ?? 0) > 0) return undefined;
  const steps = Array.from(time_s, (fromS, i) => ({
    fromS,
    toS: fromS + at(width_s, i),
    count: (at(throughput_per_s, i) + (failed_per_s?.[i] || 0)) * at(width_s, i),
  }));
  const { finalGap } = gapsOf(steps, {
    stepS: usualStep(Array.from(width_s)),
    durationS: row.duration_s,
    faultS: row.inject_at_s,
    hasFault: row.fault !== NO_FAULT,
  });
  return finalGap?.fromS;
}
