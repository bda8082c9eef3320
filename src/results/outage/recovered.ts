// “Back” is one comparison: the time after the outage against the time before the fault.
import { groupBy } from '../../common/group.js';
import { BACK_FOR_S, type Ending } from '../../vocabulary/recovery.js';
import { sumOf } from '../core/interval.js';
import type { Before } from './before.js';
import type { Cell, Load } from './load.js';
import { HEALTHY, MAX_CHANCE, MAX_LATE_SHARE, shareOf, type Tally, tallyOf } from './rules.js';
import { lengthOf, type Span } from './spans.js';
import { chanceOf, steadyEndOfEachKind } from './steady.js';

/** So many late requests are stray errors, whatever their share. */
export const MAX_STRAYS = 2;
/** A rise in the share of late requests only matters beyond so much, and so many times the share before the fault. */
const HARMLESS_RISE = { share: 0.002, times: 0.5 };
/** Service is only back if the counts exclude a rise by so much, or by so many times the share before the fault, whichever is more. */
const EXCLUDED_RISE = { share: 0.03, times: 1.5 };
/** A rise that is as rare as this may be chance, but is no sign that service is back. */
export const DOUBTFUL_CHANCE = 0.02;
/** A hiccup is this short, or even shorter if only its own answers show its end, and follows so many quiet seconds. */
const HICCUP = { maxS: 3, maxLastS: 1.5, quietS: 10 };
/** So short a time is too little of the last seconds to count. */
const MAX_BLIP_S = BACK_FOR_S * MAX_LATE_SHARE;

export interface Comparison {
  readonly ending: Ending;
  /** The time that was compared with the baseline. Empty if the outage left none. */
  readonly after: readonly Cell[];
}

/** @param since the cells from the fault on */
export function compareEnd(
  load: Load,
  since: readonly Cell[],
  before: Before,
  spans: readonly Span[],
): Comparison {
  const { durationS, faultS } = load;
  // a tool may end with its server. If its file ends with the fault, nothing shows that service was back
  if (load.isOwn && faultS !== null && durationS - faultS < 1) return { ending: 'too short', after: [] };
  const outages = spans.filter((span) => isOutage(span, durationS));
  const latest = spans.findLast((span) => span.waits.length > 0 || tallyOf(span.bad).late > MAX_STRAYS);
  const earlier = outages.findLast((span) => span !== latest);
  const hiccup = latest && withoutEarlyStrays(latest);
  const isForgiven = hiccup !== undefined && isHiccup(hiccup, earlier?.toS ?? faultS ?? 0, load);
  const outage = isForgiven ? earlier : outages.at(-1);
  const firstOfLast = Math.ceil(durationS) - BACK_FOR_S;
  const last = since.filter(({ second }) => second >= firstOfLast);
  if (outage && !endsBefore(outage, firstOfLast, last)) {
    // a system that stalls now and then did so before the fault too
    const isUsual =
      outage.waits.length === 0 && isOver(outage, durationS) && endingOf(before, last) === 'back';
    if (isUsual) return { ending: 'back', after: last };
    const lasts = outage.toS > durationS - 1 && lengthOf(outage) >= BACK_FOR_S;
    return { ending: lasts ? 'worse' : 'too short', after: [] };
  }
  // its first and its last requests may be too few to make their seconds bad
  const isInHiccup = (second: number) =>
    isForgiven && second >= hiccup.firstSecond - 1 && second <= hiccup.lastSecond + 1;
  const quiet = since.filter(({ second }) => second > (outage?.lastSecond ?? -1) && !isInHiccup(second));
  const after = steadyEndOfEachKind(quiet, BACK_FOR_S);
  return { ending: endingOf(before, after), after };
}

/** Whether requests were missing in a span, or most of a kind failed. Shallower trouble is left to the comparison. */
function isOutage(span: Span, durationS: number): boolean {
  const { late } = tallyOf(span.bad);
  const isDeep = span.bad.some(({ kind }) => (span.hit(kind) ?? 0) > 0.5);
  const goesOn = late > 1 && span.toS >= durationS && lengthOf(span) > MAX_BLIP_S;
  return span.waits.length > 0 || (isDeep && (late > MAX_STRAYS || goesOn));
}

const isOver = (span: Span, durationS: number): boolean => span.isOver && span.toS < durationS;

/** Stray errors just before slow answers join their span. They are no part of a hiccup, and are left to the comparison. */
function withoutEarlyStrays(span: Span): Span {
  const slow = span.bad.find((cell) => cell.slow > 0);
  if (slow?.firstS === undefined || span.waits.length > 0) return span;
  const isEarly = ({ second }: Cell) => second < slow.second;
  if (shareOf(tallyOf(span.cells.filter(isEarly))) > HEALTHY.maxLateShare) return span;
  const later = (cells: readonly Cell[]) => cells.filter((cell) => !isEarly(cell));
  return {
    ...span,
    firstSecond: slow.second,
    fromS: slow.firstS,
    cells: later(span.cells),
    bad: later(span.bad),
  };
}

/** Whether a span came long after service was back, and is known to have been short. It counts for the disruption all the same. */
function isHiccup(span: Span, quietFromS: number, { durationS, liftS }: Load): boolean {
  const { bad, cells, waits, fromS, toS } = span;
  if (lengthOf(span) > HICCUP.maxS) return false;
  const endedS = Math.max(toS, ...bad.map((cell) => cell.endedS ?? 0));
  // the lift may have begun it, or ended it
  if (liftS !== null && liftS >= fromS - 1 && liftS <= endedS + 1) return false;
  const { late } = tallyOf(bad);
  const wasSlow = late > 0 && sumOf(bad.map(({ slow }) => slow)) === late;
  const wasAnswered = wasSlow && lengthOf(span) <= HICCUP.maxLastS && endedS - fromS <= BACK_FOR_S;
  const downtimeS =
    waits.length > 0 ? lengthOf(span) : shareOf(tallyOf(cells)) * (span.lastSecond + 1 - span.firstSecond);
  const wasQuiet = fromS - quietFromS >= Math.min(HICCUP.quietS, Math.max(1, downtimeS / MAX_LATE_SHARE));
  return wasQuiet && (wasAnswered || isOver(span, durationS));
}

/** An outage may reach a little into the first of the `last` seconds. */
function endsBefore({ lastSecond, toS, waits }: Span, second: number, last: readonly Cell[]): boolean {
  if (lastSecond !== second) return lastSecond < second;
  if (waits.length > 0) return toS <= second + MAX_BLIP_S;
  const kinds = [...groupBy(last, ({ kind }) => kind).values()];
  return kinds.every((cells) => shareOf(tallyOf(cells)) <= MAX_LATE_SHARE);
}

interface Pair {
  readonly before: Tally;
  readonly after: Tally;
}

function endingOf(baseline: Before, cells: readonly Cell[]): Ending {
  const kinds = [...groupBy(cells, ({ kind }) => kind)]
    .map(([kind, ofKind]): Pair => ({ before: baseline.usual(kind), after: tallyOf(ofKind) }))
    // a kind without any late request would only thin out the other
    .filter(({ before, after }) => before.late + after.late > 0);
  const all = {
    before: tallyOf(kinds.map((one) => one.before)),
    after: tallyOf(kinds.map((one) => one.after)),
  };
  if (all.after.late <= MAX_STRAYS) return 'back';
  if (all.before.offered === 0) return shareOf(all.after) > MAX_LATE_SHARE ? 'worse' : 'back';
  if ([all, ...kinds].some((pair) => chanceOfRise(pair) <= MAX_CHANCE)) return 'worse';
  // errors that would make seconds bad get no wider margin from a baseline that had many too
  const times = shareOf(all.after) > MAX_LATE_SHARE ? 0 : EXCLUDED_RISE.times;
  const excluded = Math.max(EXCLUDED_RISE.share, times * shareOf(all.before));
  return chanceOfRise(all) <= DOUBTFUL_CHANCE || highestRise(all) > excluded ? 'unclear' : 'back';
}

export function chanceOfRise({ before, after }: Pair): number {
  const harmless = HARMLESS_RISE.share + HARMLESS_RISE.times * shareOf(before);
  return shareOf(after) - shareOf(before) > harmless ? chanceOf(after, before) : 1;
}

/** The upper end of the 95 % interval of the rise. However little the baseline shows, the rise is no more than the share after it. */
function highestRise({ before, after }: Pair): number {
  const variance = (tally: Tally) => (shareOf(tally) * (1 - shareOf(tally))) / tally.offered;
  const beyondBaseline = 1.96 * Math.sqrt(variance(before) + variance(after)) - shareOf(before);
  return shareOf(after) + Math.min(beyondBaseline, 1.96 * Math.sqrt(variance(after)));
}
