// Turns the runs of a row into the scores that are tested.

import { meanOf, moments } from '../../results/core/interval.js';
import { type BlockValue, blockMeans, pairedBlocks } from '../../results/performance/ratio.js';
import {
  type ComparedMetric,
  floorOf,
  isCensored,
  MEASURES,
  type Point,
  runsOf,
  SPEED_MEASURES,
  STATED_FLOOR_S,
  type Test,
} from './measures.js';
import { type Sample, valuesOf } from './moderated-test.js';

/** A trial's score is the logarithm of its value, signed so that more is worse. No measured trial scores as much as this. */
const WORST = 100;
/** A trial without the fault has stalled if it is less than half as fast as their median. */
const STALL_SCORE = Math.log(2);
/** No trial is more precise than 0.5%, even if all trials agree. */
const MIN_VARIANCE = 0.005 ** 2;

/** Returns the sample of each test that has one. The tests are of one measure. */
export function samplesOf(tests: readonly Test[], suspect: Point['side']): Map<Test, Sample> {
  const rows = tests.flatMap((test) => {
    const sample = sampleOf(test, suspect);
    return sample ? { test, ...sample } : [];
  });
  // by chance, the suspect may well have three times the failures of the reference
  const usualFailures = 3 * meanOf(rows.map(({ failures }) => failures));
  return new Map(
    rows.map(({ test, failures, ...sample }) => {
      const keptCount = Math.round(sample.suspect.length * (1 - Math.max(failures, usualFailures)));
      const best = sample.suspect.toSorted((a, b) => a - b).slice(0, Math.max(2, keptCount));
      return [test, { ...sample, suspect: best }];
    }),
  );
}

/**
 * Leaves out the reference's failed trials, whose fraction is `failures`.
 * Undefined if that is half of them, or if a side has fewer than two trials.
 */
function sampleOf(
  { points, question, measure }: Test,
  suspect: Point['side'],
): (Sample & { failures: number }) | undefined {
  const reference = suspect === 'A' ? 'B' : 'A';
  const level = meanOf(runsOf(points, reference).flatMap((run) => run[measure] ?? []));
  const usualFloor = floorOf(points, measure);
  // the logarithm of a stated outage of 0 would swamp the variance
  const floor = usualFloor === STATED_FLOOR_S ? Math.max(level / 10 || 0, usualFloor) : usualFloor;
  const scoresOfSide = (side: Point['side']) => {
    const scores = (isBaseline: boolean) =>
      scoresOf(runsOf(points, side, isBaseline), measure, floor, side === suspect);
    return question === 'cost'
      ? relativeTo(scores(true), scores(false))
      : { scores: scores(false), addedVariance: 0 };
  };
  const [own, other] = [scoresOfSide(suspect), scoresOfSide(reference)];
  const bounded = other.scores.filter(({ value }) => value < WORST);
  const addedVariance = own.addedVariance + other.addedVariance;
  if (Math.min(own.scores.length, bounded.length) < 2 || Number.isNaN(addedVariance)) return undefined;
  if (2 * bounded.length <= other.scores.length) return undefined;

  // a value is known only to within its floor, as if it were rounded to that
  const minVariance = MIN_VARIANCE + (floor / Math.max(level, floor)) ** 2 / 12;
  const failures = 1 - bounded.length / other.scores.length;
  const shared = { condition: points[0]?.condition ?? '', minVariance, addedVariance, failures };
  const mayPair = question !== 'cost' && failures === 0;
  const blocks = mayPair ? pairedBlocks(own.scores, bounded) : [];
  if (blocks.length > 0) {
    const means = blockMeans(bounded, blocks);
    const differences = blockMeans(own.scores, blocks).map((mean, i) => mean - (means[i] ?? Number.NaN));
    const byBlock = blocks.map((block, i) => ({ block, value: means[i] ?? Number.NaN }));
    return { ...shared, suspect: differences, reference: byBlock, isPaired: true };
  }
  return { ...shared, suspect: valuesOf(own.scores), reference: bounded, isPaired: false };
}

/** A censored trial counts with its least possible value for the suspect, and with its largest for the other side. */
function scoresOf(
  runs: readonly Point[],
  measure: ComparedMetric,
  floor: number,
  isSuspect: boolean,
): BlockValue[] {
  const sign = MEASURES[measure].worseIf === 'more' ? 1 : -1;
  const scores = runs.flatMap((run) => {
    const { block, [measure]: measured } = run;
    if (measured == null) return wasUnable(run, measure) ? { block, value: WORST } : [];
    const largest = measure === 'longest_gap_s' ? run.possible_gap_s : undefined;
    const value = !isSuspect && isCensored(run, measure) ? largest : measured;
    const isUnbounded = value === undefined || (measure === 'served' && value === 0);
    return { block, value: isUnbounded ? WORST : sign * Math.log(Math.max(value, floor)) };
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
  const scores = trials.map(({ block, value }) => ({
    block,
    value: value === WORST ? WORST : value - (divisors[blocks.indexOf(block)] ?? mean),
  }));
  return { scores, addedVariance: blocks.length > 0 ? 0 : variance / baselines.length };
}
