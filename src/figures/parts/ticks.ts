// Chooses at least three ticks whose labels have room. Vega would drop labels until only two are left.

import { round } from '../../answers/words.js';
import { powersOfTen } from './axis.js';
import { FONT_PX } from './five-plots.js';
import { textPx } from './wrap.js';

export interface Scale {
  /** A linear one begins at 0. A logarithmic one spans at least `MIN_LOG_RATIO`. */
  domain: readonly [number, number];
  isLog: boolean;
}

/** Such a span has three of 1, 2, 5, 10 and so on. */
export const MIN_LOG_RATIO = 10.1;
const [MIN_TICKS, MAX_TICKS] = [3, 6];
/** The room between two labels: what looks good, and what will do. */
const GAPS_PX = [14, 5, 3];
/** Without a precision, Vega rounds labels to the step that it would have chosen: 12,000 becomes 10,000. */
const LABELS = { format: ',.6~r', labelOverlap: false } as const;

/** Where a value lies on its axis, from 0 to 1. */
export function placeOn({ domain: [min, max], isLog }: Scale, value: number): number {
  return isLog ? Math.log(value / min) / Math.log(max / min) : value / max;
}

export const verticalAxis = (scale: Scale) => ({ ...LABELS, values: tickSets(scale)[0] });

export const fewestTicks = (scale: Scale) => tickSets(scale).at(-1);

/** Where even three labels have no room, they count thousands, which `unit` tells, or else stand upright. */
export function horizontalAxis(scale: Scale, widthPx: number): { axis: object; unit?: string } {
  const sets = tickSets(scale);
  const fitting = (divisor: number) => {
    const halfPx = (tick: number) =>
      textPx((tick / divisor).toLocaleString('en-US', { maximumSignificantDigits: 6 }), FONT_PX) / 2;
    const gapPx = (a: number, b: number) =>
      widthPx * (placeOn(scale, b) - placeOn(scale, a)) - halfPx(a) - halfPx(b);
    const leastGapPx = (ticks: number[]) =>
      Math.min(...ticks.slice(1).map((tick, i) => gapPx(ticks[i]!, tick)));
    return GAPS_PX.flatMap((px) => sets.filter((ticks) => leastGapPx(ticks) >= px))[0];
  };
  const values = fitting(1);
  if (values) return { axis: { ...LABELS, values } };
  const thousands = scale.domain[1] >= 2000 && fitting(1000);
  if (!thousands) return { axis: { ...LABELS, values: sets.at(-1), labelAngle: -90 } };
  const labelExpr = "format(datum.value / 1000, ',~r')";
  return { axis: { ...LABELS, values: thousands, labelExpr }, unit: 'thousands' };
}

/** The roundest ticks come first. The last set has three that lie far apart. */
function tickSets({ domain, isLog }: Scale): number[][] {
  const sets = isLog ? logSets(domain) : linearSets(domain[1]);
  return sets.filter(({ length }) => length >= MIN_TICKS && length <= MAX_TICKS);
}

function linearSets(max: number): number[][] {
  const range = [max / MAX_TICKS, max / 2] as const;
  const widest = roundNumbers(range, [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 7, 8, 9]).slice(-1);
  return [...roundNumbers(range, [1, 2, 5]), ...widest].map((step) =>
    Array.from({ length: Math.floor(max / step) + 1 }, (_, i) => round(i * step)),
  );
}

function logSets(domain: Scale['domain']): number[][] {
  const powers = roundNumbers(domain, [1]);
  const fine = roundNumbers(domain, [1, 2, 5]);
  const endsAndMiddle = fine.filter((_, i) => [0, Math.floor(fine.length / 2), fine.length - 1].includes(i));
  const others = [[1, 3], [5], [2]].map((factors) => roundNumbers(domain, factors));
  return [powers, powers.filter((_, i) => i % 2 === 0), fine, ...others, endsAndMiddle];
}

/** The products of a factor and a power of ten within a range. */
function roundNumbers([min, max]: Scale['domain'], factors: readonly number[]): number[] {
  return powersOfTen([min, max])
    .flatMap((power) => factors.map((factor) => round(factor * power)))
    .filter((one) => one >= min && one <= max);
}
