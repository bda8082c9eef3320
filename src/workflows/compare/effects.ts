// Decides whether a fault has the same effect on throughput in two studies.

import type { Estimate } from '../../results/core/interval.js';
import {
  difference,
  quotient,
  type RatioEstimate,
  withLogInterval,
} from '../../results/performance/ratio.js';
import type { JudgedRatio, Judgement } from './judge.js';

/** Of a large effect of A. */
type Recurrence = 'recurs' | 'other size' | 'reversed' | 'only in A' | 'too noisy';
/** Where A has none. */
type Agreement = 'only in B' | 'may be new' | 'agrees' | 'too noisy';

export interface Effect extends Pick<Judgement, 'condition' | 'kind'> {
  /** Throughput relative to the side's own baseline. */
  a: Estimate;
  b: Estimate;
  /** B − A. */
  difference: Estimate;
  /** Whether the confidence interval of A lies beyond the margin. */
  isLarge: boolean;
  outcome: Recurrence | Agreement;
}

/** Values that are further apart than this factor are not the same finding. */
export const MAX_SIZE_FACTOR = 2;

export function compareEffects(judgements: readonly Judgement[], margin: number): Effect[] {
  return judgements.flatMap(({ condition, kind, ratios }) => {
    const change = ratios.find(({ measure }) => measure === 'served');
    if (!change?.relative) return [];
    const { A: a, B: b } = change.relative;
    const isLarge = directionOf(a, margin) !== 0;
    const outcome = isLarge ? recurrenceOf(a, b, change, margin) : agreementOf(b, change, margin);
    return { condition, kind, a, b, difference: difference(b, a), isLarge, outcome };
  });
}

export function contradicts({ outcome }: Effect): boolean {
  return ['other size', 'reversed', 'only in A', 'only in B'].includes(outcome);
}

export const mayBeNew = ({ outcome }: Effect): boolean => outcome === 'only in B' || outcome === 'may be new';

function recurrenceOf(a: RatioEstimate, b: RatioEstimate, change: Estimate, margin: number): Recurrence {
  if (directionOf(b, margin) === -directionOf(a, 0)) return 'reversed';
  if (isSimilar(a, b, change)) return 'recurs';
  const sizes = [change, sizeRatio(a, b)];
  if (sizes.every((size) => directionOf(size, 0) === 0)) return 'too noisy';
  if (!isBeyond(b.value, 1 + margin) && isBeyond(change.value, 1 + margin)) return 'only in A';
  return sizes.some(({ value }) => isBeyond(value, MAX_SIZE_FACTOR)) ? 'other size' : 'too noisy';
}

function agreementOf(b: Estimate, change: JudgedRatio, margin: number): Agreement {
  if (change.verdict === 'the same') return 'agrees';
  const differs = isBeyond(change.value, 1 + margin);
  if (directionOf(b, margin) !== 0 && differs && directionOf(change, 0) !== 0) return 'only in B';
  return differs && isBeyond(b.value, 1 + margin) ? 'may be new' : 'too noisy';
}

/** Both what remains of the throughput and what is lost must be alike: 89% is within twofold of 48%, but the loss is a fifth. */
function isSimilar(a: RatioEstimate, b: RatioEstimate, change: Estimate): boolean {
  const isInside = ({ low, high }: Estimate) =>
    low !== null && high !== null && low >= 1 / MAX_SIZE_FACTOR && high <= MAX_SIZE_FACTOR;
  return directionOf(a, 0) === directionOf(b, 0) && isInside(change) && isInside(sizeRatio(a, b));
}

/** B's distance from its baseline, divided by A's. */
function sizeRatio(a: RatioEstimate, b: RatioEstimate): Estimate {
  const sizeOf = (ratio: RatioEstimate) => ({ ...ratio, value: Math.abs(1 - ratio.value) });
  return withLogInterval(quotient(sizeOf(b), sizeOf(a)));
}

const isBeyond = (ratio: number, factor: number): boolean => Math.max(ratio, 1 / ratio) > factor;

/** −1 or 1 if the whole confidence interval lies below or above the margin around 1. */
function directionOf({ low, high }: Estimate, margin: number): -1 | 0 | 1 {
  if (high !== null && high < 1 / (1 + margin)) return -1;
  return low !== null && low > 1 + margin ? 1 : 0;
}
