import { groupBy } from '../../common/group.js';
import { spanOf } from '../core/digest.js';
import { type Cell, isInTime, type Load } from './load.js';
import { NONE, shareOf, tallyOf } from './rules.js';
import type { Stretch } from './stretches.js';

/** A time in which a run was disrupted, in s from the start of its load. */
export interface Span extends Stretch {
  readonly fromS: number;
  readonly toS: number;
  /** The share of a kind that was hit. Undefined if none of it was due. */
  hit(kind: string): number | undefined;
}

/** The manual states this error for the length of an outage. */
const PRECISION_S = 0.1;

export const lengthOf = ({ fromS, toS }: Span): number => toS - fromS;

/** The requests of a stretch from its first late one to its last, and when the next one of that kind was answered in time. */
interface Counts {
  readonly firstS: number;
  readonly lastS: number;
  readonly lastKind: string;
  readonly byKind: Map<string, { offered: number; late: number }>;
  resumedS?: number;
}

/**
 * A span begins when its first late request was due. It ends when the next request after its last late one is answered, so that a queue and
 * a refusal of the same length are told alike.
 * @param hasErrors whether some requests fail all the time, so that the first and the last late one need not be the fault's
 * @param latencyS how long requests take after the outage. If none queued, that time is no part of it
 */
export function spansOf(load: Load, stretches: readonly Stretch[], hasErrors: boolean, latencyS = 0): Span[] {
  const counts = stretches.map((stretch) => lateRangeOf(stretch, hasErrors));
  countRequests(load, stretches, counts);
  const gapS = ((load.cells.at(-1)?.second ?? 0) + 1) / tallyOf(load.cells).offered;
  return stretches.map((stretch, i) => {
    const { firstSecond, lastSecond, bad, waits } = stretch;
    const count = counts[i];
    const [firstPart, lastPart] = edgeParts(stretch);
    const starts = [count?.firstS, ...waits.map((wait) => wait.fromS)].map((startS = Infinity) => -startS);
    const exactS = -maxOf(starts);
    const fromS = exactS < firstSecond + 1 ? exactS : firstSecond + 1 - firstPart;
    const roughEndS =
      waits.at(-1)?.fromS === undefined ? Math.max(lastSecond + lastPart, fromS + firstPart) : 0;
    const isOpenEnded = count?.resumedS === undefined && lastSecond + 1 >= load.durationS;
    const excusedS = latencyS > PRECISION_S && bad.every(({ slow }) => slow === 0) ? latencyS : 0;
    const resumedS =
      count?.resumedS && Math.max(Math.min(count.resumedS, count.lastS + gapS), count.resumedS - excusedS);
    const ends = [
      count ? (resumedS ?? count.lastS + gapS) : roughEndS,
      ...bad.map(({ queuedUntilS = 0 }) => queuedUntilS),
      ...waits.map(({ second, untilS }) => untilS ?? second + 1),
    ];
    const toS = isOpenEnded ? load.durationS : Math.min(load.durationS, maxOf(ends));
    return { ...stretch, fromS, toS, hit: (kind) => hitOf(stretch, count, kind) };
  });
}

/** Unlike `Math.max`, it takes as many values as a run of days has seconds. */
const maxOf = (values: readonly number[]): number => values.reduce((a, b) => Math.max(a, b), -Infinity);

/** Returns how much of its first and of its last second a stretch fills, judged by how bad they are beside the worst. */
function edgeParts({ firstSecond, lastSecond, bad, waits }: Stretch): [number, number] {
  const shares = [...bad.map((cell) => ({ second: cell.second, share: shareOf(cell) })), ...waits];
  const worstOf = (some: typeof shares) => maxOf(some.map(({ share }) => share));
  const worst = lastSecond - firstSecond < 2 ? 1 : worstOf(shares);
  const part = (edge: number) => worstOf(shares.filter(({ second }) => second === edge)) / worst;
  return [part(firstSecond), part(lastSecond)];
}

function lateRangeOf(stretch: Stretch, hasErrors: boolean): Counts | undefined {
  const { firstSecond, lastSecond, bad, waits } = stretch;
  const timed = bad.filter((cell): cell is Required<Cell> => cell.lastS !== undefined);
  if (timed.length === 0) return undefined;
  const last = timed.reduce((a, b) => (b.lastS > a.lastS ? b : a));
  const firstS = -maxOf(timed.map((cell) => -cell.firstS));
  const [firstPart, lastPart] =
    hasErrors && waits.length === 0 && lastSecond - firstSecond >= 2 ? edgeParts(stretch) : [1, 1];
  return {
    firstS: Math.max(firstS, firstSecond + 1 - firstPart),
    lastS: Math.min(last.lastS, lastSecond + lastPart),
    lastKind: last.kind,
    byKind: new Map(),
  };
}

function countRequests(
  { requests, lateAfterS }: Load,
  stretches: readonly Stretch[],
  all: readonly (Counts | undefined)[],
): void {
  const bySecond = new Map<number, Counts | undefined>();
  // in the second after a stretch, requests may be in time again
  for (const [i, { firstSecond, lastSecond }] of stretches.entries())
    for (let second = firstSecond; second <= lastSecond + 1; second++) bySecond.set(second, all[i]);
  if (bySecond.size === 0) return;
  for (const { kind } of requests) for (const counts of all) counts?.byKind.set(kind, { ...NONE });
  for (const arrays of requests) {
    const { kind, length, due, done } = arrays;
    for (let i = 0; i < length; i++) {
      const counts = bySecond.get(spanOf(due[i]!, 1e9));
      const dueS = due[i]! / 1e9;
      if (!counts || dueS < counts.firstS) continue;
      if (dueS <= counts.lastS) {
        const tally = counts.byKind.get(kind)!;
        tally.offered++;
        if (!isInTime(arrays, i, lateAfterS)) tally.late++;
      } else if (
        kind === counts.lastKind &&
        isInTime(arrays, i, lateAfterS) &&
        done[i]! / 1e9 < (counts.resumedS ?? Infinity)
      )
        counts.resumedS = done[i]! / 1e9;
    }
  }
}

/** The requests that a load did not send while it waited count too. */
function hitOf(
  { firstSecond, lastSecond, cells, waits }: Stretch,
  counts: Counts | undefined,
  kind: string,
): number | undefined {
  const isInside = ({ second }: Cell) =>
    lastSecond - firstSecond < 2 || (second > firstSecond && second < lastSecond);
  const sent =
    counts?.byKind.get(kind) ?? tallyOf(cells.filter((cell) => cell.kind === kind && isInside(cell)));
  const waited = [
    ...groupBy(
      waits.filter((one) => (one.kind ?? kind) === kind),
      ({ second }) => second,
    ).values(),
  ];
  if (sent.offered === 0 && waited.length === 0) return undefined;
  const missing = waited.reduce((sum, same) => sum + maxOf(same.map(({ share }) => share)), 0);
  return Math.max(shareOf(sent), missing / Math.max(1, lastSecond - firstSecond, waited.length));
}
