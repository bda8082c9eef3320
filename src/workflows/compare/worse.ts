// Tests whether one side is worse than the other in one measure.

import { groupBy } from '../../common/group.js';
import { meanOf, moments } from '../../results/core/interval.js';
import { type BlockValue, pairedBlocks } from '../../results/performance/ratio.js';
import { cappedPValue, type TestOptions } from './capped-test.js';
import {
  type ComparedMetric,
  floorOf,
  isCensored,
  MEASURES,
  type Point,
  type Question,
  runsOf,
  SPEED_MEASURES,
} from './measures.js';

/** A trial's score is the logarithm of its value, signed so that more is worse. No measured trial scores as much as this. */
const WORST = 100;
/** A trial without the fault has stalled if it is less than half as fast as their median. */
const STALL_SCORE = Math.log(2);
/** By chance, the suspect often has more failed trials than are left out, so a repeated test needs stronger evidence. */
const REPEAT_PENALTY = 10;

export interface Hypothesis {
  question: Question;
  measure: ComparedMetric;
  /** The side that may be worse. */
  suspect: Point['side'];
  margin: number;
}

/** Returns a p-value that never rises if a trial of the suspect gets worse, is censored, or fails. */
export function pValueOfWorse(points: readonly Point[], hypothesis: Hypothesis): number {
  const { question, suspect } = hypothesis;
  const reference = suspect === 'A' ? 'B' : 'A';
  const own = scoresOf(points, suspect, hypothesis);
  const other = scoresOf(points, reference, hypothesis);
  const margin = Math.log(1 + hypothesis.margin);
  if (question === 'cost') {
    const ownCost = relativeTo(scoresOf(points, suspect, hypothesis, true), own);
    const otherCost = relativeTo(scoresOf(points, reference, hypothesis, true), other);
    const addedVariance = ownCost.addedVariance + otherCost.addedVariance;
    if (Number.isNaN(addedVariance)) return 1;
    return unpairedPValue(ownCost.scores, otherCost.scores, { margin, addedVariance });
  }

  const unpaired = unpairedPValue(valuesOf(own), valuesOf(other), { margin });
  const blocks = pairedBlocks(own, other);
  if (blocks.length === 0 || valuesOf(other).includes(WORST)) return unpaired;
  return Math.min(unpaired, pairedPValue(blockMeans(own, blocks), blockMeans(other, blocks), margin));
}

/**
 * A failed or unrecovered trial of the reference limits t, however bad the suspect is. So if these are a minority, the test is repeated
 * without them, and without the same fraction of the suspect's worst trials.
 */
function unpairedPValue(own: readonly number[], other: readonly number[], options: TestOptions): number {
  const withAll = cappedPValue(own, other, options);
  const bounded = other.filter((score) => score < WORST);
  if (bounded.length === other.length || 2 * bounded.length <= other.length) return withAll;
  const kept = Math.ceil((own.length * bounded.length) / other.length);
  const best = own.toSorted((a, b) => a - b).slice(0, kept);
  return Math.min(withAll, REPEAT_PENALTY * cappedPValue(best, bounded, options));
}

/** Capped differences may not scatter at all, so half of the reference's scatter is added to theirs. */
function pairedPValue(own: readonly number[], other: readonly number[], margin: number): number {
  const differences = own.map((score, i) => score - (other[i] ?? Number.NaN));
  const mean = meanOf(other);
  const scatter = other.map((score) => (score - mean) / 2);
  return cappedPValue(differences, scatter, { margin, isPaired: true });
}

/** A censored trial counts with its least possible value for the suspect, and with its largest for the other side. */
function scoresOf(
  points: readonly Point[],
  side: Point['side'],
  { measure, suspect }: Hypothesis,
  isBaseline = false,
): BlockValue[] {
  const floor = floorOf(points, measure);
  const sign = MEASURES[measure].worseIf === 'more' ? 1 : -1;
  const runs = runsOf(points, side, isBaseline);
  const scores = runs.flatMap((run) => {
    const { block, [measure]: measured } = run;
    if (measured == null) return wasUnable(run, measure) ? { block, value: WORST } : [];
    const largest = measure === 'longest_gap_s' ? run.possible_gap_s : undefined;
    const value = side !== suspect && isCensored(run, measure) ? largest : measured;
    return { block, value: value === undefined ? WORST : sign * Math.log(Math.max(value, floor)) };
  });
  // the failed runs alone are no sample of a measure that the other runs lack
  const isRecorded = scores.length === runs.length || runs.some((run) => run[measure] != null);
  return isRecorded ? scores : [];
}

function wasUnable(run: Point, measure: ComparedMetric): boolean {
  const servedNothing = run.served === 0 && SPEED_MEASURES.includes(measure);
  return run.failure === 'system' || servedNothing || isCensored(run, measure);
}

/** Divides by the baseline of the same block, or else by the baselines' mean, whose variance is NaN for a single trial. */
function relativeTo(allBaselines: readonly BlockValue[], trials: readonly BlockValue[]) {
  const sorted = valuesOf(allBaselines).sort((a, b) => a - b);
  const median = sorted[Math.floor((sorted.length - 1) / 2)] ?? WORST;
  const baselines = allBaselines.filter(({ value }) => value < Math.min(WORST, median + STALL_SCORE));
  const { mean, variance } = moments(valuesOf(baselines));
  const blocks = pairedBlocks(trials, baselines);
  const divisors = blockMeans(baselines, blocks);
  const scores = trials.map(({ block, value }) =>
    value === WORST ? WORST : value - (divisors[blocks.indexOf(block)] ?? mean),
  );
  return { scores, addedVariance: blocks.length > 0 ? 0 : variance / baselines.length };
}

function blockMeans(scores: readonly BlockValue[], blocks: readonly string[]): number[] {
  const byBlock = groupBy(scores, ({ block }) => block);
  return blocks.map((block) => meanOf(valuesOf(byBlock.get(block) ?? [])));
}

const valuesOf = (scores: readonly BlockValue[]): number[] => scores.map(({ value }) => value);
