// Chooses the range of an axis, and ticks whose labels have room. Vega would drop labels until only two are left.

import { maxOf, minOf } from '../../../common/extremes.js';
import { round } from '../../../format/phrases.js';
import type { Estimate } from '../../../results/core/interval.js';
import { powersOfTen } from './axis.js';
import { FONT_PX } from './layout.js';
import { textPx } from './wrap.js';

export interface Scale {
  domain: readonly [number, number];
  isLog: boolean;
}

export interface Axis extends Scale {
  title?: string;
  /** Follows each label, such as `%`. */
  suffix?: string;
  /** Fixed ticks, each with its label. */
  ticks?: readonly (readonly [number, string])[];
}

export interface Interval extends Omit<Estimate, 'trials'> {
  /** The value of each trial, to draw in place of an error bar. */
  singles?: readonly number[];
}

/** For error bars, an axis extends to at most this many times the largest value. */
const MAX_STRETCH = 1.3;
/** Such a span has three of 1, 2, 5, 10 and so on. */
const MIN_LOG_RATIO = 10.1;
const [MIN_TICKS, MAX_TICKS] = [3, 6];
/** A label this near to an end of its axis is aligned with that end. */
const FLUSH_PX = 6;
const LABEL_FORMAT = new Intl.NumberFormat('en-US', { maximumSignificantDigits: 6 });

export function scaleFor(estimates: readonly Interval[], wantsLog = false, range?: Scale['domain']): Scale {
  const values = estimates
    .flatMap(({ value, singles = [] }) => [value, ...singles])
    .filter((value) => value > 0);
  if (range) return { domain: range, isLog: wantsLog && range[0] > 0 };
  if (values.length === 0) return { domain: [0, 1], isLog: false };
  const highest = maxOf([...values, ...estimates.map(({ value, high }) => high ?? value)]);
  const end = (wantsLog ? 1.3 : 1.04) * Math.min(MAX_STRETCH * maxOf(values), highest);
  const start = wantsLog ? Math.min(minOf(values) / 1.5, end / MIN_LOG_RATIO) : 0;
  return { domain: [round(start), round(end)], isLog: wantsLog };
}

export const clamp = ({ domain: [min, max] }: Scale, value: number): number =>
  Math.min(max, Math.max(min, value));

/** Where a value lies on its axis, from 0 to 1. */
export function placeOn(scale: Scale, value: number): number {
  const [min, max] = scale.domain;
  const shown = clamp(scale, value);
  return scale.isLog ? Math.log(shown / min) / Math.log(max / min) : (shown - min) / (max - min);
}

export function valueAt({ domain: [min, max], isLog }: Scale, place: number): number {
  return round(isLog ? min * (max / min) ** place : min + place * (max - min));
}

export const fewestTicks = (scale: Scale) => tickSets(scale).at(-1);

function tickLabel({ suffix = '' }: Axis, value: number): string {
  return `${LABEL_FORMAT.format(value)}${value ? suffix : ''}`;
}

function labelled(axis: Axis, values: readonly number[]): [number, string][] {
  return values.map((value) => [value, tickLabel(axis, value)]);
}

export function verticalTicks(axis: Axis, heightPx = Infinity): NonNullable<Axis['ticks']> {
  const fits = (values: readonly number[]) =>
    pairsOf(values).every(
      ([lower = 0, upper = 0]) => heightPx * (placeOn(axis, upper) - placeOn(axis, lower)) > FONT_PX,
    );
  const sets = tickSets(axis).filter(fits);
  return axis.ticks ?? labelled(axis, withBaselineTick(axis, sets)[0] ?? sets[0] ?? axis.domain);
}

/** Keeps the sets that have 100% or, on a log axis, 1×. On an axis that shows no ratio, it keeps none. */
function withBaselineTick({ suffix, isLog }: Axis, sets: readonly number[][]): number[][] {
  if (suffix === '%') return sets.filter((values) => values.includes(100));
  return suffix === '×' && isLog ? sets.filter((values) => values.includes(1)) : [];
}

export function horizontalTicks(axis: Axis, widthPx: number): NonNullable<Axis['ticks']> {
  const fits = (ticks: readonly [number, string][], gapPx: number) => {
    let end = -gapPx - 5;
    return ticks.every(([value, label]) => {
      const [x, width] = [widthPx * placeOn(axis, value), textPx(label, FONT_PX)];
      const start = x <= FLUSH_PX ? x : x >= widthPx - FLUSH_PX ? x - width : x - width / 2;
      const hasRoom = start >= end + gapPx;
      end = start + width;
      return hasRoom && end <= widthPx + 7;
    });
  };
  const sets = tickSets(axis);
  const triples = axis.isLog ? sets.map((values) => values.toSpliced(2, values.length - 3)) : [];
  const pairs = [...sets, axis.isLog ? roundNumbers(axis.domain, [1]) : [], axis.domain].flatMap(pairsOf);
  const fitting = (candidates: readonly number[][], gapPx: number) =>
    candidates.map((values) => labelled(axis, values)).find((ticks) => fits(ticks, gapPx));
  const all = [...sets, ...triples, ...pairs];
  const baselineSets = withBaselineTick(axis, axis.isLog ? all : sets);
  const shortened = baselineSets.map((values) => withOneSuffix(axis, values)).find((ticks) => fits(ticks, 3));
  const withBaseline = fitting(withBaselineTick(axis, sets), 12) ?? fitting(baselineSets, 3) ?? shortened;
  return axis.ticks ?? withBaseline ?? fitting(sets, 12) ?? fitting(all, 3) ?? [];
}

/** Returns the labels 0, 50 and 100%, for a narrow axis. */
function withOneSuffix(axis: Axis, values: readonly number[]): [number, string][] {
  return [...labelled({ ...axis, suffix: '' }, values.slice(0, -1)), ...labelled(axis, values.slice(-1))];
}

/** The widest pair comes first. */
function pairsOf(values: readonly number[]): number[][] {
  return values.flatMap((first, i) =>
    values
      .slice(i + 1)
      .toReversed()
      .map((last) => [first, last]),
  );
}

/** The encoding of a position in Vega-Lite. */
export function encodeAxis(axis: Axis, ticks: NonNullable<Axis['ticks']>, style: object) {
  const { domain, isLog } = axis;
  return {
    type: 'quantitative',
    scale: {
      type: isLog ? 'log' : 'linear',
      domain: [...domain],
      nice: false,
      ...(!isLog && { zero: false }),
    },
    axis: {
      values: ticks.map(([value]) => value),
      labelExpr: labelExpression(axis, ticks),
      labelOverlap: false,
      labelFlush: FLUSH_PX,
      domain: true,
      ticks: true,
      grid: false,
      ...style,
    },
  };
}

/** Formats a label from its value, so that a tick which a user adds to the spec has one too. Only other labels are listed. */
function labelExpression(axis: Axis, ticks: NonNullable<Axis['ticks']>): string {
  const suffix = axis.suffix ? ` + (datum.value ? ${JSON.stringify(axis.suffix)} : '')` : '';
  const exceptions = ticks
    .filter(([value, label]) => label !== tickLabel(axis, value))
    .map(([value, label]) => `datum.value === ${value} ? ${JSON.stringify(label)} : `);
  return `${exceptions.join('')}format(datum.value, ',.6~r')${suffix}`;
}

/** The roundest ticks come first. The last set has three that lie far apart. */
function tickSets({ domain, isLog }: Scale): number[][] {
  const sets = isLog ? logSets(domain) : linearSets(domain);
  return sets.filter(({ length }) => length >= MIN_TICKS && length <= MAX_TICKS);
}

function linearSets([min, max]: Scale['domain']): number[][] {
  const range = [(max - min) / (MAX_TICKS + 1), (max - min) / 2] as const;
  const widest = roundNumbers(range, [1, 1.2, 1.5, 2, 2.5, 3, 4, 5, 6, 7, 8, 9]).slice(-2);
  return [...roundNumbers(range, [1, 2, 5]), ...widest].map((step) => {
    const first = Math.ceil(min / step);
    return Array.from({ length: Math.floor(max / step) - first + 1 }, (_, i) => round((first + i) * step));
  });
}

function logSets(domain: Scale['domain']): number[][] {
  const powers = roundNumbers(domain, [1]);
  const fine = roundNumbers(domain, [1, 2, 5]);
  const endsAndMiddle = fine.filter((_, i) => [0, Math.floor(fine.length / 2), fine.length - 1].includes(i));
  const others = [[1, 3], [5], [2]].map((factors) => roundNumbers(domain, factors));
  const alternatePowers = [0, 1].map((start) => powers.filter((_, i) => i % 2 === start));
  return [powers, ...alternatePowers, fine, ...others, endsAndMiddle];
}

/** The products of a factor and a power of ten within a range. */
function roundNumbers([min, max]: Scale['domain'], factors: readonly number[]): number[] {
  return powersOfTen([min, max])
    .flatMap((power) => factors.map((factor) => round(factor * power)))
    .filter((one) => one >= min && one <= max);
}
