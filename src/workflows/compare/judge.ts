import { groupBy } from '../../common/group.js';
import { isUnclear } from '../../format/phrases.js';
import { holm } from '../../results/core/holm.js';
import { meanOf } from '../../results/core/interval.js';
import {
  type BlockValue,
  logPValue,
  pValue,
  quotient,
  type RatioEstimate,
  ratioOfMeans,
  withLogInterval,
} from '../../results/performance/ratio.js';
import type { MeasuredValues } from '../../results/performance/run-measures.js';
import { winsorizedPValue } from './stalls.js';

/** What is compared. Values below `floor` are raised to `floor`, because nobody notices differences between such small values. */
export const MEASURES = {
  disruption_s: { column: 'outage', worseIf: 'more', floor: 1 },
  downtime_s: { column: 'downtime', worseIf: 'more', floor: 1 },
  longest_gap_s: { column: 'longest gap', worseIf: 'more', floor: 0.25 },
  // the floor is below 1, so that one lost write differs from none
  lost_writes: { column: 'lost writes', worseIf: 'more', floor: 0.1 },
  served: { column: 'throughput', worseIf: 'less', floor: 0.01 },
  mean_ms: { column: 'mean', worseIf: 'more', floor: 0.001 },
  median_ms: { column: 'p50', worseIf: 'more', floor: 0.001 },
  p99_ms: { column: 'p99', worseIf: 'more', floor: 0.001 },
  first_write_s: { column: 'first write', worseIf: 'more', floor: 0.1 },
  back_s: { column: 'recovery', worseIf: 'more', floor: 1 },
} as const;

export type ComparedMetric = keyof typeof MEASURES;
export const SPEED_MEASURES: readonly ComparedMetric[] = ['served', 'mean_ms', 'median_ms', 'p99_ms'];
const OUTAGE_MEASURES = (Object.keys(MEASURES) as ComparedMetric[]).filter(
  (name) => !SPEED_MEASURES.includes(name),
);

/** `speed`: is B slower? `cost`: does a fault slow B down more, relative to its own baseline? `outage`: is it down for longer? */
const QUESTIONS = { speed: SPEED_MEASURES, cost: SPEED_MEASURES, outage: OUTAGE_MEASURES };
export type Question = keyof typeof QUESTIONS;

/** The measures of the reads, or of the writes, of one run. A and B are the two releases, builds or datasets that are compared. */
export interface Point
  extends Pick<MeasuredValues, ComparedMetric | 'kind' | 'block' | 'failure' | 'step_s'> {
  side: 'A' | 'B';
  censored?: MeasuredValues['censored'];
  /** Names the fault, the load and the settings. Runs of A and B under the same condition are compared. */
  condition: string;
  /** Set for the runs without the fault, with which the others of this side are compared. */
  isBaseline?: boolean;
}

export type Verdict = 'worse' | 'better' | 'the same' | 'undecided';

/** The ratio B / A of a measure, and the values of A and of B: their means, or for `cost` their ratios to the baseline. */
export interface JudgedRatio extends RatioEstimate {
  measure: ComparedMetric;
  /** Null if there is no test. */
  p: number | null;
  /** Whether `p` is of the test that limits the weight of stalled and crashed trials. The interval may then contain 1. */
  isWinsorized?: boolean;
  a: number;
  b: number;
  /** For `cost`: `a` and `b` with their intervals. */
  relative?: Record<Point['side'], RatioEstimate>;
  verdict: Verdict;
  /** The sides whose value is only a lower bound, because clients were still waiting when the fault or the run ended. */
  censored: readonly Point['side'][];
}

/** The verdict on the reads, or on the writes, under one condition. */
export interface Judgement extends Pick<Point, 'condition' | 'kind'> {
  verdict: Verdict;
  question: Question;
  /** The measures that both sides have. */
  ratios: readonly JudgedRatio[];
}

/**
 * Judges whether B is worse than A, from the ratios B / A of their means.
 *
 * - "the same": the 95 % interval lies within the margin.
 * - "worse" or "better": the interval reaches beyond the margin, and the ratio differs significantly from 1. Holm's correction keeps the
 *   chance of any false "worse" or "better" at or below 5 %, so a ratio can be "undecided" although its interval does not contain 1.
 * - "undecided": everything else. This includes values that are only lower bounds, if the true values could change the verdict.
 * @param margin how far a ratio may be from 1, as a fraction such as 0.1
 */
export function judge(points: readonly Point[], margin: number): Judgement[] {
  const groups = [...groupBy(points, ({ condition, kind }) => `${condition}\n${kind}`).values()];
  const rows = (Object.keys(QUESTIONS) as Question[]).flatMap((question) =>
    groups.flatMap((group) => {
      const { condition, kind } = group[0]!;
      const ratios = QUESTIONS[question].flatMap((measure) => compareSides(group, question, measure) ?? []);
      return ratios.length > 0 ? { condition, kind, question, ratios, failsMore: failsMoreInB(group) } : [];
    }),
  );
  const tests = rows.flatMap(({ ratios }) => ratios);
  const isSignificant = holm(tests.map(({ p }) => p));
  const significant = new Set(tests.filter((_, i) => isSignificant[i]));
  return rows.map(({ failsMore, ...row }) => {
    const ratios = row.ratios.map((ratio): JudgedRatio => {
      const verdict = verdictOfRatio(ratio, significant.has(ratio), margin);
      // the runs that survived can show that B is worse, but not that it is as good
      return { ...ratio, verdict: failsMore && verdict !== 'worse' ? 'undecided' : verdict };
    });
    return { ...row, ratios, verdict: overallVerdict(ratios) };
  });
}

const runsOf = (points: readonly Point[], side: Point['side']): Point[] =>
  points.filter((point) => point.side === side && !point.isBaseline && point.failure !== 'toolkit');

const meanValue = (values: readonly BlockValue[]): number => meanOf(values.map(({ value }) => value));

function failsMoreInB(points: readonly Point[]): boolean {
  const failureRate = (side: Point['side']) =>
    meanOf(runsOf(points, side).map(({ failure }) => (failure ? 1 : 0)));
  return failureRate('B') > failureRate('A');
}

/** Tests the direction that `ratio` has, with stalled and crashed trials counted as the slowest. With `baselines`, trials are relative to these. */
function pValueWithStalls(
  points: readonly Point[],
  measure: ComparedMetric,
  ratio: number,
  baselines?: Record<Point['side'], BlockValue[]>,
): number | null {
  const { worseIf, floor } = MEASURES[measure];
  const toSpeed = (value: number) => (worseIf === 'less' ? value : 1 / value);
  const divisorOf = (side: Point['side'], block: string) => {
    if (!baselines) return 1;
    const ofBlock = baselines[side].filter((run) => run.block === block);
    return meanValue(ofBlock.length > 0 ? ofBlock : baselines[side]);
  };
  const speedsOf = (side: Point['side']) =>
    runsOf(points, side).flatMap(({ block, failure, served, [measure]: value }) => {
      if (value != null) return { block, value: toSpeed(Math.max(value, floor) / divisorOf(side, block)) };
      return failure || served === 0 ? { block, value: 0 } : [];
    });
  const [a, b] = [speedsOf('A'), speedsOf('B')];
  return toSpeed(ratio) < 1 ? winsorizedPValue(b, a) : winsorizedPValue(a, b);
}

/** A time series does not resolve a gap that is shorter than its step. */
function coarsestStepS(points: readonly Point[], measure: ComparedMetric): number {
  return measure === 'longest_gap_s' ? Math.max(...points.map(({ step_s }) => step_s ?? 0)) : 0;
}

/** Undefined if A or B has no value. */
function compareSides(
  points: readonly Point[],
  question: Question,
  measure: ComparedMetric,
): Omit<JudgedRatio, 'verdict'> | undefined {
  const stepS = coarsestStepS(points, measure);
  const valuesOf = (side: Point['side'], isBaseline = false): BlockValue[] =>
    points
      .filter((point) => point.side === side && Boolean(point.isBaseline) === isBaseline)
      .flatMap(({ block, [measure]: value }) =>
        value == null ? [] : { block, value: Math.max(value, MEASURES[measure].floor, stepS) },
      );
  const [a, b] = [valuesOf('A'), valuesOf('B')];
  if (a.length === 0 || b.length === 0) return undefined;
  if (measure === 'lost_writes' && [...a, ...b].every(({ value }) => value < 1)) return undefined;
  if ([...a, ...b].every(({ value }) => value <= stepS)) return undefined;
  const bounds = points.filter((point) => point.censored?.some((name) => name === measure));
  const censored = (['A', 'B'] as const).filter((side) =>
    bounds.some((point) => point.side === side && !point.isBaseline),
  );
  const tested = (ratio: RatioEstimate, plain: number | null, winsorized: number | null) => {
    const isWinsorized = winsorized !== null && winsorized < (plain ?? 1);
    const p = isWinsorized ? winsorized : plain;
    return { ...withLogInterval(ratio), measure, censored, isWinsorized, p: censored.length < 2 ? p : null };
  };
  if (question !== 'cost') {
    const ratio = ratioOfMeans(b, a);
    const winsorized = question === 'speed' ? pValueWithStalls(points, measure, ratio.value) : null;
    return { ...tested(ratio, logPValue(b, a), winsorized), a: meanValue(a), b: meanValue(b) };
  }

  const [baselineA, baselineB] = [valuesOf('A', true), valuesOf('B', true)];
  if (baselineA.length === 0 || baselineB.length === 0 || bounds.some(({ isBaseline }) => isBaseline))
    return undefined;
  const [relativeA, relativeB] = [ratioOfMeans(a, baselineA), ratioOfMeans(b, baselineB)];
  const change = quotient(relativeB, relativeA);
  const relative = { A: relativeA, B: relativeB };
  // without a baseline in each block, this test would ignore the baselines' own error
  const isPaired = relativeA.paired && relativeB.paired;
  const winsorized = isPaired
    ? pValueWithStalls(points, measure, change.value, { A: baselineA, B: baselineB })
    : null;
  return {
    ...tested(change, pValue(change, 1), winsorized),
    relative,
    a: relativeA.value,
    b: relativeB.value,
  };
}

function verdictOfRatio(
  { measure, value, low, high, censored, isWinsorized }: Omit<JudgedRatio, 'verdict'>,
  isSignificant: boolean,
  margin: number,
): Verdict {
  const largerSide = value > 1 ? 'B' : 'A';
  // if the smaller value is only a lower bound, it could really be the larger one
  if (censored.some((side) => side !== largerSide)) return 'undecided';
  const isWithinMargin = low !== null && high !== null && low > 1 / (1 + margin) && high < 1 + margin;
  if (isWithinMargin) return censored.length === 0 ? 'the same' : 'undecided';
  if (!isSignificant || (!isWinsorized && isUnclear({ low, high }))) return 'undecided';
  return value > 1 === (MEASURES[measure].worseIf === 'more') ? 'worse' : 'better';
}

/** Combines the verdicts of all measures. An "undecided" 99th percentile is ignored, because that measure is noisy. */
function overallVerdict(ratios: readonly JudgedRatio[]): Verdict {
  const counted = ratios.filter(({ measure, verdict }) => measure !== 'p99_ms' || verdict !== 'undecided');
  const verdicts = counted.map(({ verdict }) => verdict);
  return (
    (['worse', 'better', 'undecided', 'the same'] as const).find((verdict) => verdicts.includes(verdict)) ??
    'undecided'
  );
}
