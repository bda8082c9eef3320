// Decides whether a fault has the same effect on throughput in two studies.

import type { Estimate } from '../../results/core/interval.js';
import { difference } from '../../results/performance/ratio.js';
import type { JudgedRatio, Judgement } from './judge.js';

/** If at least one side has a large effect. */
type Recurrence = 'recurs' | 'other size' | 'only in A' | 'only in B' | 'too noisy';
/** If neither has. */
type Agreement = 'agrees' | 'differs' | 'too noisy';

export interface Effect extends Pick<Judgement, 'condition' | 'kind'> {
  /** Throughput relative to the side's own baseline. */
  a: Estimate;
  b: Estimate;
  /** B − A. */
  difference: Estimate;
  /** Whether the confidence interval of a side lies beyond the margin. */
  isLarge: boolean;
  outcome: Recurrence | Agreement;
}

/** Ratios that are further apart than this factor are not the same finding. */
const MAX_SIZE_FACTOR = 2;

export function compareEffects(judgements: readonly Judgement[], margin: number): Effect[] {
  return judgements.flatMap(({ condition, kind, ratios }) => {
    const change = ratios.find(({ measure }) => measure === 'served');
    if (!change?.relative) return [];
    const { A: a, B: b } = change.relative;
    const isLarge = directionOf(a, margin) !== 0 || directionOf(b, margin) !== 0;
    const outcome = isLarge ? recurrenceOf(a, b, change, margin) : agreementOf(change, margin);
    return { condition, kind, a, b, difference: difference(b, a), isLarge, outcome };
  });
}

export function contradicts({ outcome }: Effect): boolean {
  return ['other size', 'only in A', 'only in B'].includes(outcome);
}

function recurrenceOf(a: Estimate, b: Estimate, change: JudgedRatio, margin: number): Recurrence {
  const differsBy = (fraction: number) => directionOf(change, 0) !== 0 && isBeyond(change.value, fraction);
  const isInBoth = directionOf(a, 0) === directionOf(b, 0);
  const areBothLarge = isBeyond(a.value, margin) && isBeyond(b.value, margin);
  if (isInBoth && areBothLarge) return differsBy(MAX_SIZE_FACTOR - 1) ? 'other size' : 'recurs';
  if (differsBy(margin)) return directionOf(a, margin) === 0 ? 'only in B' : 'only in A';
  return isInBoth ? 'recurs' : 'too noisy';
}

function agreementOf(change: JudgedRatio, margin: number): Agreement {
  if (change.verdict === 'the same') return 'agrees';
  return directionOf(change, 0) !== 0 && isBeyond(change.value, margin) ? 'differs' : 'too noisy';
}

const isBeyond = (ratio: number, margin: number): boolean => Math.max(ratio, 1 / ratio) > 1 + margin;

/** −1 or 1 if the whole confidence interval lies below or above the margin around 1. */
function directionOf({ low, high }: Estimate, margin: number): -1 | 0 | 1 {
  if (high !== null && high < 1 / (1 + margin)) return -1;
  return low !== null && low > 1 + margin ? 1 : 0;
}
