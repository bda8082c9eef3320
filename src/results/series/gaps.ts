// When a time series was at zero for longer than chance explains, and what its missing rows may hide.

import type { Pause } from '../outage/rules.js';
import {
  areCounts,
  evidenceByChance,
  MIN_LOST_REQUESTS,
  rateOf,
  type Step,
  secondsOf,
  usualPauseS,
  usualSteps,
} from '../outage/usual-service.js';

export interface SeriesTimes {
  /** The usual length of a step. */
  readonly stepS: number;
  readonly durationS: number;
  readonly faultS: number | null;
  /** Whether the run has a fault, even one without a time. Otherwise, zeros at its start are its warm-up. */
  readonly hasFault: boolean;
}

/** All but `missingS` and `finalGap` count from the first fault. */
export interface Gaps {
  readonly periods: readonly Pause[];
  readonly totalS: number;
  /** Periods with only missing rows between them count once. */
  readonly count: number;
  /** The gap in which the series ends. */
  readonly finalGap: Pause | undefined;
  readonly missingS: number;
  /** How long the longest gap would be if the missing rows were zeros. */
  readonly possibleS: number;
  /** The longest time at zero, even if it may be chance. */
  readonly longestPauseS: number;
}

/** A running total that rises across missing rows has one step there, which is at least so many times as long as usual. */
const LONG_STEP = 2.5;

/** The time on each side of a gap, in lengths of that gap. The longer one may hold another outage. */
const AROUND = [2, 5];
const MAX_LOW_RATIO = 2 / 3;

const roundS = (seconds: number): number => Number(seconds.toFixed(6));
export const lengthS = (period: Pause): number => roundS(period.toS - period.fromS);
export const longestS = (periods: readonly Pause[]): number =>
  periods.reduce((longest, period) => Math.max(longest, lengthS(period)), 0);

/** @param steps in the order of time */
export function gapsOf(steps: readonly Step[], times: SeriesTimes): Gaps {
  const { stepS, durationS, faultS, hasFault } = times;
  const sinceS = faultS ?? 0;
  const sinceFault = (periods: readonly Pause[]) =>
    periods
      .filter(({ toS }) => roundS(toS) > sinceS)
      .map(({ fromS, toS }) => ({ fromS: Math.max(fromS, sinceS), toS: Math.min(toS, durationS) }));
  const firstServedS = steps.find(({ count }) => count > 0)?.fromS ?? 0;
  const allZeros = joined(
    steps.filter(({ count }) => count === 0),
    stepS,
  );
  const pauses = allZeros.filter(({ fromS }) => fromS >= firstServedS);
  const zeros = hasFault ? allZeros : pauses;
  const missing = missingPeriods(steps, times);

  const usualS = roundS(usualPauseS(steps, pauses, faultS));
  const lacksRequests = requestTest(steps, faultS);
  const outages = joined([...zeros, ...missing], stepS).filter(
    (period) => lengthS(period) > usualS && lacksRequests(period),
  );
  const gapsByOutage = partsWithin(outages, zeros);
  const gaps = gapsByOutage.flat();
  const longSteps = steps.filter((step) => lengthS(step) > LONG_STEP * stepS && step.count > 0);
  return {
    periods: sinceFault(gaps),
    totalS: roundS(secondsOf(sinceFault(gaps))),
    count: gapsByOutage.filter((parts) => sinceFault(parts).length > 0).length,
    finalGap: gaps.find(({ toS }) => toS === steps.at(-1)?.toS),
    missingS: roundS(secondsOf(missing)),
    possibleS: longestS(sinceFault(joined([...gaps, ...missing, ...longSteps], stepS))),
    longestPauseS: longestS(sinceFault(zeros)),
  };
}

/** Where service is far below the usual, steps are empty by chance more often. So a gap is also compared with the time around it. */
function requestTest(steps: readonly Step[], faultS: number | null): (gap: Pause) => boolean {
  const usual = usualSteps(steps, faultS);
  const usualPerS = rateOf(usual);
  if (!areCounts(usual) || !(usualPerS > 0)) return () => true;
  return (gap) => {
    const slowerSide = (aroundS: number) => {
      const sides = [
        stepsBetween(steps, gap.fromS - aroundS, gap.fromS),
        stepsBetween(steps, gap.toS, gap.toS + aroundS),
      ];
      return Math.min(usualPerS, ...sides.map(rateOf).filter((rate) => rate > 0));
    };
    const perS = Math.max(...AROUND.map((times) => slowerSide(times * lengthS(gap))));
    return (
      perS * lengthS(gap) >=
      (perS < MAX_LOW_RATIO * usualPerS ? evidenceByChance(steps.length) : MIN_LOST_REQUESTS)
    );
  };
}

function stepsBetween(steps: readonly Step[], fromS: number, toS: number): readonly Step[] {
  const indexAt = (timeS: number) => {
    let [low, high] = [0, steps.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (roundS(steps[middle]?.fromS ?? 0) < roundS(timeS)) low = middle + 1;
      else high = middle;
    }
    return low;
  };
  return steps.slice(indexAt(fromS), indexAt(toS));
}

/** Less than half a step between two periods is the jitter of a clock. */
function joined(periods: readonly Pause[], stepS: number): Pause[] {
  const result: { fromS: number; toS: number }[] = [];
  for (const { fromS, toS } of periods.toSorted((a, b) => a.fromS - b.fromS)) {
    const last = result.at(-1);
    if (last && fromS - last.toS <= stepS / 2) last.toS = Math.max(last.toS, toS);
    else result.push({ fromS, toS });
  }
  return result;
}

/** Before its first row, a series has not begun, unless its fault came earlier. */
function missingPeriods(steps: readonly Step[], { stepS, durationS, faultS }: SeriesTimes): Pause[] {
  const firstS = steps[0]?.fromS ?? 0;
  const between = steps.map(({ toS }, i) => ({ fromS: toS, toS: steps[i + 1]?.fromS ?? durationS }));
  const start = firstS > (faultS ?? firstS) ? [{ fromS: 0, toS: firstS }] : [];
  return [...start, ...between].filter(({ fromS, toS }) => toS - fromS > stepS / 2);
}

/** Returns for each period the times that it shares with `parts`. Both lists are in the order of time. */
export function partsWithin(periods: readonly Pause[], parts: readonly Pause[]): Pause[][] {
  let first = 0;
  return periods.map(({ fromS, toS }) => {
    while ((parts[first]?.toS ?? Infinity) <= fromS) first++;
    const shared: Pause[] = [];
    for (let i = first, part = parts[i]; part && part.fromS < toS; part = parts[++i])
      shared.push({ fromS: Math.max(fromS, part.fromS), toS: Math.min(toS, part.toS) });
    return shared;
  });
}
