/** A waiting time in s. A censored wait was cut short, so its time is only a lower bound. */
export interface Wait {
  readonly time: number;
  readonly censored: boolean;
}

export type Waits = ReturnType<typeof waitsOf>;

/** In the sorted list of waits, a gap longer than this starts a new group (see `waitsOf`). It is half of go-dqlite's connect time-out. */
const MAX_GAP_S = 2.5;

/**
 * Describes how long clients waited in each trial of a configuration. Waits of similar length form groups (`humps`). If there are several
 * groups, the mean and the median may be far from every trial. Censored waits belong to no group. `steps` is the Kaplan-Meier curve.
 */
export function waitsOf(waits: readonly Wait[]) {
  const humps: { least: number; most: number; trials: number }[] = [];
  const times = waits.filter((one) => !one.censored).map(({ time }) => time);
  for (const time of times.sort((a, b) => a - b)) {
    const last = humps.at(-1);
    if (last && time - last.most <= MAX_GAP_S) Object.assign(last, { most: time, trials: last.trials + 1 });
    else humps.push({ least: time, most: time, trials: 1 });
  }
  return { waits, steps: kaplanMeier(waits), humps };
}

/** 95 % of a normal distribution lie within this many standard deviations of its mean. */
const Z_95 = 1.959964;

/**
 * Estimates the share of waits that are over by each time (Kaplan and Meier 1958). Each share has its own 95 % interval, by Greenwood's
 * variance. The log(-log) scale keeps the interval between 0 and 1. Where the share is 1, `low` and `high` are null.
 */
export function kaplanMeier(waits: readonly Wait[]) {
  const endTimes = waits.filter((one) => !one.censored).map(({ time }) => time);
  const times = [...new Set(endTimes)].sort((a, b) => a - b);
  let [survival, greenwood] = [1, 0];
  return times.map((time) => {
    const atRisk = waits.filter((one) => one.time >= time).length;
    const endCount = endTimes.filter((one) => one === time).length;
    survival *= 1 - endCount / atRisk;
    greenwood += endCount / (atRisk * (atRisk - endCount));
    const power = Math.exp((Z_95 * Math.sqrt(greenwood)) / Math.log(survival));
    const [low, high] = survival > 0 ? [1 - survival ** power, 1 - survival ** (1 / power)] : [null, null];
    return { time, share: 1 - survival, low, high };
  });
}

/** A lift is recorded up to this long after it happened. The lift may have ended a wait within that time, so such a wait is censored. */
const MAX_LIFT_DELAY_S = 0.05;

/**
 * Returns a waiting time, which is censored if the wait lasted until the cut-off. Both arguments count from the start of the wait.
 * @param endS when the wait ended; null if it never did
 * @param cutoffS when the fault was lifted or the run ended; null if neither is known
 */
export function waitUntil(endS: number | null, cutoffS: number | null): Wait {
  if (endS !== null && (cutoffS === null || endS < cutoffS - MAX_LIFT_DELAY_S))
    return { time: endS, censored: false };
  return { time: cutoffS ?? 0, censored: true };
}
