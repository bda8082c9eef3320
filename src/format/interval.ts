import { sumOf } from '../results/core/interval.js';
import type { OutageInterval } from '../results/derived/outage-intervals.js';

const MAX_NAMED = 3;
const lengthOf = ({ from_s, to_s }: OutageInterval): number => to_s - from_s;

/** Names the longest intervals of an outage. */
export function formatInterval(all: readonly OutageInterval[]): string {
  const longest = all.toSorted((a, b) => lengthOf(b) - lengthOf(a)).slice(0, MAX_NAMED);
  const ranges = all
    .filter((interval) => longest.includes(interval))
    .map(({ from_s, to_s }) => `from ${from_s.toFixed(1)} to ${to_s.toFixed(1)} s`);
  const more = all.length > MAX_NAMED ? `, and in ${all.length - MAX_NAMED} shorter intervals` : '';
  return `the outage was ${ranges.join(', ')} of the run${more}`;
}

/** Returns why a run is inconclusive if it only exceeds its limit through stalls that are too rare to recur in its baseline. */
export function formatShortBaseline(
  [first, ...later]: readonly OutageInterval[],
  limitS: number,
): string | undefined {
  const gaps = later.slice(1).map(({ from_s }, i) => from_s - (later[i]?.from_s ?? 0));
  if (!first || gaps.length < 2 || [first, ...later].some((interval) => lengthOf(interval) > limitS))
    return undefined;
  const periodS = Math.round(sumOf(gaps) / gaps.length);
  if (first.fault_s > 2 * periodS) return undefined;
  return `it stalls about every ${periodS} s, and its baseline is too short to show whether that is normal: run the load for ${3 * periodS} s before the fault`;
}
