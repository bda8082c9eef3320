// Totals for each second of a run are neither requests nor trials.

import { plainName, unitIn } from '../logs/column-names.js';
import { UNIT_NS } from '../logs/layout.js';

const CLOCK = /^(t|ts|time|timestamp|sec|seconds?|elapsed(_time)?|interval)(_(s|secs?|seconds|ms))?$/;
/** A chosen limit. Runs take longer, or follow each other less evenly. */
const MAX_STEP_S = 10;
export const MIN_TICKS = 5;

export const isClock = (heading: string): boolean => CLOCK.test(plainName(heading));

/** Whether the first values of a column follow each other in equal steps of a few seconds. */
export function ticksEvenly(heading: string, values: readonly string[]): boolean {
  const times = values.slice(0, MIN_TICKS).map((value) => {
    if (!/^[\d.]+$/.test(value))
      return Date.parse(/^\d\d:/.test(value) ? `2000-01-01T${value}` : value) / 1000;
    const isUnixMs = Number(value) > 1e12;
    return (Number(value) * UNIT_NS[unitIn(heading) ?? (isUnixMs ? 'ms' : 's')]) / 1e9;
  });
  const steps = times.slice(1).map((time, i) => Math.round(time - (times[i] ?? 0)));
  return (
    times.length === MIN_TICKS && steps.every((step) => step === steps[0] && step > 0 && step <= MAX_STEP_S)
  );
}
