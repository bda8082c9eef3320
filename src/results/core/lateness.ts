import { OK, type RequestArrays } from '../../dataset/request-arrays.js';
import { LATE_AFTER_S } from '../../vocabulary/recovery.js';

/** When a request counts as late. */
export interface Lateness {
  readonly afterS: number;
  /** It is also late if it takes so much longer than the 99th percentile before the fault. */
  readonly beyondUsualS?: number;
}

export const DEFAULT_LATENESS: Lateness = { afterS: LATE_AFTER_S };

export const isDefaultLateness = ({ afterS, beyondUsualS }: Lateness): boolean =>
  afterS === LATE_AFTER_S && beyondUsualS === undefined;

/** A second is only bad if the late requests of so long a time fall into it, or into it and the next. */
const SHORTEST_SEEN_S = 0.1;

/** Requests that wait for less than `afterS` are in time. So a limit below that needs a stricter rule, or a longer pause would pass it. */
export function latenessFor(afterS: number, shortestLimitS: number): Lateness {
  if (shortestLimitS >= afterS) return { afterS };
  const beyondUsualS = Math.max(shortestLimitS - SHORTEST_SEEN_S, SHORTEST_SEEN_S / 2);
  return { afterS, beyondUsualS: Number(beyondUsualS.toFixed(6)) };
}

/** Returns after how many ns a request of a run is late. */
export function lateAfterNsOf(
  { afterS, beyondUsualS }: Lateness,
  kinds: readonly RequestArrays[],
  faultNs: number | null,
): number {
  if (beyondUsualS === undefined) return afterS * 1e9;
  const usualNs = Math.max(0, ...kinds.map((kind) => slowLatencyNs(kind, faultNs)));
  return Math.min(afterS * 1e9, usualNs + beyondUsualS * 1e9);
}

/** In a run without a fault, the tail may be the very pause that is looked for, so the median stands in. */
function slowLatencyNs({ length, outcome, due, done }: RequestArrays, faultNs: number | null): number {
  const latencies = done
    .subarray(0, length)
    .map((doneNs, i) => (outcome[i] === OK && doneNs < (faultNs ?? Infinity) ? doneNs - (due[i] ?? 0) : -1))
    .filter((ns) => ns >= 0)
    .sort();
  return latencies[Math.floor((faultNs === null ? 0.5 : 0.99) * (latencies.length - 1))] ?? 0;
}
