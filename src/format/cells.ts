import { LAST_UNTIL_BACK } from '../results/derived/estimates.js';
import {
  endsWithLift,
  type Impact,
  isUnrecovered,
  wasAlwaysSlow,
  wasDownBefore,
} from '../results/derived/impacts.js';
import { FLAGS, type Flag } from '../vocabulary/flags.js';
import { type MeasureName, NOT_MEASURED, type RunValues } from './measures.js';
import { ALWAYS_SLOW, depthOf, NOT_RECOVERED, runsWithOutage, wereOnlySlow } from './outage.js';
import {
  costReading,
  meanCell,
  meanOutage,
  meanReading,
  outageMeasureOf,
  type Reading,
  rangeText,
  valueText,
} from './readings.js';
import { rounded, SECONDS } from './units.js';

/** The first answer, in parts that are short enough for a picture. */
export interface ShortOutage {
  /** `5.3 s` or `not recovered`. */
  mean: string;
  /** `3.7–5.8`; empty if there is nothing to tell. */
  range: string;
  /** What else the whole phrase says: `a third affected`, `only writes`, `until lifted`, `not recovered in 1 of 10`. */
  remarks: string[];
}

export const NOT_HEALTHY = 'down before';

/** Returns `5.3 s` or `not recovered`. Empty if it is not measured. */
export function shortRunOutage(run: RunValues): string {
  if (wasDownBefore(run)) return wasAlwaysSlow(run) ? ALWAYS_SLOW : NOT_HEALTHY;
  const length = costReading(run, outageMeasureOf([run]));
  if (!length) return '';
  return isUnrecovered(run) ? NOT_RECOVERED : valueText(length);
}

/** The mean of the trials that came back must not lead if they are the fewer, or if it looks as if nothing had happened. */
export function isMostlyUnrecovered(one: Impact): boolean {
  const mean = meanOutage(one);
  const { length } = one.runs.filter(isUnrecovered);
  return length > 0 && (2 * length > one.runs.length || !mean || rounded(SECONDS, mean) === 0);
}

export function shortOutage(one: Impact): ShortOutage {
  const { runs } = one;
  const [ofOthers, notBack] = [meanOutage(one), runs.filter(isUnrecovered)];
  const mean = isMostlyUnrecovered(one) ? undefined : ofOthers;
  const told = mean ? runsWithOutage(runs) : notBack;
  const inSome = (words: string, { length }: readonly RunValues[]) =>
    length > 0 && length < runs.length && `${words} in ${length} of ${runs.length}`;
  const remarks =
    ofOthers && !mean
      ? [`in ${notBack.length} of ${runs.length}`, `otherwise ${valueText(ofOthers)}`]
      : [depthRemark(told), endsWithLift(one) && 'until lifted', inSome(NOT_RECOVERED, notBack)];
  const unhealthy = runs.filter(wasDownBefore);
  remarks.push(inSome(unhealthy.every(wasAlwaysSlow) ? ALWAYS_SLOW : NOT_HEALTHY, unhealthy));
  return {
    mean: mean ? valueText(mean) : shortRunOutage(notBack[0] ?? runs[0]!) || NOT_MEASURED,
    range: mean ? rangeText(mean).replace(' to ', '–') : '',
    remarks: remarks.flatMap((remark) => remark || []),
  };
}

export const STILL_DOWN = 'still down';

/** A cell of a matrix has no room for “not recovered”. */
export function matrixOutage(one: Impact): ShortOutage {
  const { mean, range, remarks } = shortOutage(one);
  const shorten = (remark: string) =>
    remark.replace(new RegExp(`${NOT_RECOVERED} in (.*)`), `$1 ${STILL_DOWN}`);
  return { mean: mean === NOT_RECOVERED ? STILL_DOWN : mean, range, remarks: remarks.map(shorten) };
}

/** The same for a table: `40 s (39 to 40), a third affected`. */
export function outageCell(one: Impact): string {
  const { mean, range, remarks } = shortOutage(one);
  return [range ? `${mean} (${range.replace('–', ' to ')})` : mean, ...remarks].join(', ');
}

function depthRemark(runs: readonly RunValues[]): string | false {
  const { of, share } = depthOf(runs);
  if (of === 'requests') return share !== undefined && `${share} ${wereOnlySlow(runs) ? 'slow' : 'affected'}`;
  return share ? `${share} of ${of}` : `only ${of}`;
}

/**
 * Returns a time of a configuration for a table: `4.9 s (3.7 to 5.8), in 7 of 10 trials`. If no trial came back, it is `not recovered`, or the
 * lower bound of the only run. Undefined if it is not measured.
 */
export function timeCell(
  one: Impact,
  name: MeasureName,
  textOf: (time: Reading) => string = valueText,
): string | undefined {
  const mean = meanReading(one, name);
  if (mean && LAST_UNTIL_BACK.includes(name) && isMostlyUnrecovered(one))
    return `${NOT_RECOVERED} in ${mean.allTrials - mean.trials} of ${mean.allTrials} trials, otherwise ${textOf(mean)}`;
  if (mean) return meanCell(mean, textOf);
  const [bound] = one.runs.flatMap((run) => costReading(run, name) ?? []);
  if (!bound || !LAST_UNTIL_BACK.includes(name)) return undefined;
  return one.runs.length === 1 ? textOf(bound) : NOT_RECOVERED;
}

/** Stands beside the number of a cell whose runs have a flag. */
export const FLAGGED = '†';

export const formatFlag = (flag: Flag): string => FLAGS[flag].split(/[;:]/)[0]!;
