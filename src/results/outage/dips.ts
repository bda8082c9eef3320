// Finds the stretches of a run whose level is further below a reference than chance explains.

import type { Pause } from './rules.js';
import { rateOf, type Step, secondsOf } from './usual-service.js';

export interface Dip extends Pause {
  /** Without the outages within it. */
  readonly seconds: number;
  /** Requests per second, the fraction of them that succeeded, or the inverse of their latency in ms. */
  readonly level: number;
  readonly lastsToEnd: boolean;
}

export interface FoundDip extends Dip {
  readonly steps: readonly Step[];
  /** The time without any service that would be as unlikely. */
  readonly lossS: number;
}

/** The service with which a stretch is compared. */
export interface Reference extends Pick<Dip, 'level' | 'seconds'> {
  /** How much evidence one second without any service would be. */
  readonly weightPerS: number;
  readonly minEvidence: number;
  readonly maxRatio: number;
}

/** A dip must cost as much as this time without any service. */
const MIN_LOSS_S = 0.5;
/** The fractions of the usual level at which a stretch may begin and end. */
const EDGES = [0.95, 0.85, 0.7, 0.5, 0.3, 0.15];
/** Each dip takes a pass over the steps. */
export const MAX_DIPS = 100;

/** Returns the largest first. `endS` is the end of the run. */
export function dipsBelow(reference: Reference, steps: readonly Step[], endS: number): FoundDip[] {
  const dips: FoundDip[] = [];
  const parts = [steps];
  for (let part = parts.shift(); part && dips.length < MAX_DIPS; part = parts.shift()) {
    const dip = largestDip(reference, part, endS);
    if (!dip) continue;
    dips.push(dip);
    parts.push(part.filter(({ fromS }) => fromS < dip.fromS));
    parts.push(part.filter(({ toS }) => toS > dip.toS));
  }
  return dips.sort((a, b) => b.lossS - a.lossS);
}

function largestDip(reference: Reference, steps: readonly Step[], endS: number): FoundDip | undefined {
  const { weightPerS, minEvidence, maxRatio } = reference;
  const { stretch = [], lossS = 0 } = scan(steps, reference.level) ?? {};
  const [first, last] = [stretch[0], stretch.at(-1)];
  if (!first || !last) return undefined;
  const [seconds, level] = [secondsOf(stretch), rateOf(stretch)];
  // the reference is itself a sample
  const evidence = (weightPerS * lossS) / (1 + seconds / reference.seconds);
  const ratio = level / reference.level;
  if (!(evidence > minEvidence) || ratio > maxRatio || seconds * (1 - ratio) < MIN_LOSS_S) return undefined;
  // what follows may be too little to show a recovery
  const lastsToEnd = (endS - last.toS) * weightPerS < 3 * minEvidence;
  return { fromS: first.fromS, toS: last.toS, seconds, level, lastsToEnd, steps: stretch, lossS };
}

/** Returns the stretch that is least likely at the rate `level`, and the time without service that would be as unlikely. */
export function scan(steps: readonly Step[], level: number): { stretch: Step[]; lossS: number } | undefined {
  const candidates = EDGES.map((edge) => largestShortfall(steps, edge * level))
    .filter((stretch) => stretch.length > 0)
    .map((stretch) => {
      const ratio = rateOf(stretch) / level;
      return { stretch, lossS: secondsOf(stretch) * (1 - ratio + (ratio && ratio * Math.log(ratio))) };
    });
  return candidates.sort((a, b) => b.lossS - a.lossS)[0];
}

function largestShortfall(steps: readonly Step[], perS: number): Step[] {
  let worst = { from: 0, to: 0, shortfall: 0 };
  let [from, shortfall] = [0, 0];
  for (const [i, { fromS, toS, count }] of steps.entries()) {
    if (shortfall <= 0) [from, shortfall] = [i, 0];
    shortfall += perS * (toS - fromS) - count;
    if (shortfall > worst.shortfall) worst = { from, to: i + 1, shortfall };
  }
  return steps.slice(worst.from, worst.to);
}
