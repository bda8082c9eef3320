import { sumOf } from '../results/core/interval.js';
import { LAST_UNTIL_BACK } from '../results/derived/estimates.js';
import {
  type Impact,
  type ImpactEstimate,
  wasAlwaysSlow,
  wasDownBefore,
} from '../results/derived/impacts.js';
import { type ImpactMetric, MEASURES, type MeasureName, type RunValues } from './measures.js';
import { type Amount, COUNT, numberText, rounded, withUnit } from './units.js';

/** A value of a measure: that of a run, or the mean or the sum of several. */
export interface Reading extends Amount {
  readonly measure: ImpactMetric;
}

export interface MeanReading extends Reading {
  readonly least: Amount;
  readonly most: Amount;
  /** How many trials have a value, and how many there are. */
  readonly trials: number;
  readonly allTrials: number;
}

export function runReading(run: RunValues | undefined, name: MeasureName): Reading | undefined {
  return run && run[name] != null ? sumReading([run], name) : undefined;
}

/** Adds up the runs that have a value. */
export function sumReading(runs: readonly RunValues[], name: MeasureName): Reading {
  const measure = MEASURES[name];
  const known = runs.filter((run) => run[name] != null);
  const value = sumOf(known.map((run) => run[name]!));
  // a count of 0 is told with how much was checked, and not as “≥ 0”
  const isNone = measure.unit === COUNT && value === 0;
  return { measure, value, isBound: !isNone && known.some((run) => measure.bound?.holdsFor(run)) };
}

/** Like `runReading`, but a run in which nothing worked even before its fault has no time that tells what the fault cost. */
export function costReading(run: RunValues | undefined, name: MeasureName): Reading | undefined {
  if (run && wasAlwaysSlow(run) && name === 'longest_gap_s') return runReading(run, name);
  return run && wasDownBefore(run) && LAST_UNTIL_BACK.includes(name) ? undefined : runReading(run, name);
}

/**
 * Undefined if no trial has a value, or if the measure is not estimated over trials. A time that lasts until service is back is only of
 * the trials that came back.
 */
export function meanReading(one: Impact | undefined, name: MeasureName): MeanReading | undefined {
  const estimates: Partial<Record<MeasureName, ImpactEstimate>> = one?.estimates ?? {};
  const estimate = estimates[name];
  if (!one || !estimate || estimate.lower_bound) return undefined;
  const runs = one.runs.filter(({ recovered }) => recovered !== false || !LAST_UNTIL_BACK.includes(name));
  const { measure, isBound } = sumReading(runs, name);
  const [least] = runs.flatMap((run) => runReading(run, name) ?? []).sort((a, b) => a.value - b.value);
  return {
    measure,
    value: estimate.value,
    isBound,
    least: { value: estimate.min, isBound: least?.isBound ?? false },
    most: { value: estimate.max, isBound },
    trials: estimate.trials,
    allTrials: one.trials.length,
  };
}

/** The measure of the first answer. The oldest datasets lack the disruption of some runs, and then the longest gap stands in for all. */
export function outageMeasureOf(runs: readonly RunValues[]): MeasureName {
  const isOld = (run: RunValues) =>
    run.disruption_s == null && run.longest_gap_s != null && !wasDownBefore(run);
  return runs.some(isOld) ? 'longest_gap_s' : 'disruption_s';
}

export function meanOutage(one: Impact): MeanReading | undefined {
  return meanReading(one, outageMeasureOf(one.runs));
}

/** Returns `4.9` or `≥ 14`. */
export function bareText(reading: Reading): string {
  return numberText(reading.measure.unit, reading);
}

/** Returns `4.9 s` or `≥ 14 s`. A value above `limit` gets the decimals that show it. */
export function valueText(reading: Reading, limit?: number): string {
  const { unit } = reading.measure;
  return withUnit(unit, numberText(unit, reading, limit));
}

/** Returns `downtime 4.9 s` or `3 lost writes`. */
export function labelledText(reading: Reading, limit?: number): string {
  const { label, singular = label, unit } = reading.measure;
  const text = valueText(reading, limit);
  return unit === COUNT ? `${text} ${reading.value === 1 ? singular : label}` : `${label} ${text}`;
}

/** Returns `downtime 4.9 s`, `no response for 5.5 s` or `3 writes lost`. */
export function phraseOf(reading: Reading): string {
  return reading.measure.phrase?.(valueText(reading), reading.value) ?? labelledText(reading);
}

/** Returns the range of the trials without the unit: `3.7 to 5.8` or `24 to ≥ 46`. Empty if both ends round alike. */
export function rangeText({ measure: { unit }, least, most }: MeanReading): string {
  if (rounded(unit, most) <= rounded(unit, { ...least, isBound: false })) return '';
  // the lower end needs no sign, because no trial was below it
  return `${numberText(unit, { value: rounded(unit, least), isBound: false })} to ${numberText(unit, most)}`;
}

/** Returns the mean with the range: `4.9 s (3.7 to 5.8)`. */
export function meanAndRangeText(mean: MeanReading, textOf: (mean: Reading) => string = valueText): string {
  const range = rangeText(mean);
  return `${textOf(mean)}${range && ` (${range})`}`;
}

/** The same for a table. It says so if only some trials have a value: `4.9 s (3.7 to 5.8), in 3 of 5 trials`. */
export function meanCell(mean: MeanReading, textOf?: (mean: Reading) => string): string {
  const ofSome = mean.trials < mean.allTrials ? `, in ${mean.trials} of ${mean.allTrials} trials` : '';
  return `${meanAndRangeText(mean, textOf)}${ofSome}`;
}
