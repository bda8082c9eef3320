// Turns the time stamps of a series into intervals, and its counts into rates.

import type { TotalKind } from '../totals/run.js';
import type { Form, Meaning } from './headings.js';
import { at, differencesOf, fractionOf, medianOf, usualStep } from './numbers.js';
import type { Intervals } from './run.js';

/** Which end of its interval the time of a row is. */
export type Stamp = 'start' | 'end';

export interface Readings {
  measure: Meaning['measure'];
  form?: Form;
  /** One for each time. */
  values: ArrayLike<number>;
}

export interface Samples {
  kind: TotalKind;
  /** Seconds from the start of the run, in order. */
  times: ArrayLike<number>;
  readings: readonly Readings[];
  /** Whether each row covers all the time since the one before it. */
  isGapless?: boolean;
}

/** @param fallbackStep the width of the interval of a single row */
export function intervalsOf(samples: Samples, stamp: Stamp, fallbackStep: number): Intervals {
  const { kind, times, readings } = withoutRepeatedTimes(withoutEmptyTotals(samples));
  const widths = widthsOf(times, stamp, fallbackStep);
  // a running total also counts what happened while rows were missing
  const isGapless = samples.isGapless || runningTotalOf(samples);
  if (isGapless && times.length > 1) widths.set(differencesOf(times).map(toMicroseconds), 1);
  const columns = new Map(readings.map((own) => [own.measure, ratesOf(own, times, widths)]));
  const rates = columns.get('throughput_per_s') ?? [];
  const kept = Float64Array.from(widths.keys()).filter((i) => at(widths, i) > 0 && at(rates, i) >= 0);
  const intervals: Intervals = {
    kind,
    time_s: kept.map((i) => toMicroseconds(at(times, i) - (stamp === 'end' ? at(widths, i) : 0))),
    width_s: kept.map((i) => at(widths, i)),
    throughput_per_s: [],
  };
  for (const [measure, values] of columns) {
    // tools print a latency of 0 where nothing was answered
    const isLatency = measure.endsWith('_ms');
    intervals[measure] = kept.map((i) => (isLatency && values[i] === 0 ? Number.NaN : at(values, i)));
  }
  return intervals;
}

export const toMicroseconds = (seconds: number): number => Math.round(seconds * 1e6) / 1e6;

const runningTotalOf = ({ readings }: Samples): Readings | undefined =>
  readings.find(({ measure, form }) => measure === 'throughput_per_s' && form === 'cumulative');

function withoutEmptyTotals(samples: Samples): Samples {
  const total = runningTotalOf(samples);
  if (!total) return samples;
  const filled = (values: ArrayLike<number>) =>
    Array.from(values).filter((_, i) => !Number.isNaN(at(total.values, i)));
  const readings = samples.readings.map((own) => ({ ...own, values: filled(own.values) }));
  return { ...samples, times: filled(samples.times), readings };
}

/** A coarse clock sometimes gives two rows one time. Their counts are added, and of a rate or a latency the first stays. */
function withoutRepeatedTimes(samples: Samples): Samples {
  const { times } = samples;
  if (!differencesOf(times).includes(0)) return samples;
  const firsts = Array.from(times, (_, i) => i).filter((i) => times[i] !== times[i - 1]);
  const readings = samples.readings.map((own) => {
    const all = Array.from(own.values);
    const values = firsts.map((first, i) => {
      const same = all.slice(first, firsts[i + 1]);
      if (own.form === 'count') return same.reduce((sum, count) => sum + count);
      return at(same, own.form === 'cumulative' ? same.length - 1 : 0);
    });
    return { ...own, values };
  });
  return { ...samples, times: firsts.map((i) => at(times, i)), readings };
}

/** So many steps on each side show whether a sampler has changed its step. */
const NEIGHBOURS = 5;

/** An interval reaches to the neighbouring row, unless rows are missing in between. */
function widthsOf(times: ArrayLike<number>, stamp: Stamp, fallbackStep: number): Float64Array {
  const steps = differencesOf(times);
  const usual = usualStep(steps) || fallbackStep;
  const isPunctual =
    fractionOf(steps, (step) => Math.abs(step / usual - Math.round(step / usual)) < 0.2) > 0.9;
  const tolerance = isPunctual ? 1.7 : 2.5;
  return Float64Array.from(times, (time, row) => {
    const i = stamp === 'end' ? row - 1 : row;
    const step = i < 0 ? time : at(steps, i);
    if (step <= tolerance * usual) return toMicroseconds(step);
    const local = medianOf(steps.slice(Math.max(0, i - NEIGHBOURS), i + NEIGHBOURS + 1));
    const expected = local > tolerance * usual ? local : usual;
    return toMicroseconds(step <= tolerance * expected ? step : expected);
  });
}

function ratesOf(
  { form, values }: Readings,
  times: ArrayLike<number>,
  widths: Float64Array,
): ArrayLike<number> {
  if (form === 'count') return widths.map((width, i) => at(values, i) / width);
  if (form !== 'cumulative') return values;
  // a counter that is already high in the first row did not begin with the run
  const beginsAtZero = at(values, 0) <= 3 * usualStep(differencesOf(values)) || values[0] === 0;
  return widths.map((_, i) => {
    if (i === 0) return beginsAtZero ? at(values, 0) / at(times, 0) : Number.NaN;
    const rise = at(values, i) - at(values, i - 1);
    return rise >= 0 ? rise / toMicroseconds(at(times, i) - at(times, i - 1)) : Number.NaN;
  });
}
