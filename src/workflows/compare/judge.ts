import { groupBy } from '../../common/group.js';
import { type Estimate, meanOf } from '../../results/core/interval.js';
import { isTail } from '../../results/performance/latency-measures.js';
import {
  type BlockValue,
  quotient,
  type RatioEstimate,
  ratioOfMeans,
  withLogInterval,
} from '../../results/performance/ratio.js';
import {
  type ComparedMetric,
  floorOf,
  isCensored,
  MEASURES,
  measuresLeftToOutage,
  needsOutside,
  type Point,
  QUESTIONS,
  type Question,
  runsOf,
  type Test,
} from './measures.js';
import { type TestResults, testWorse } from './worse.js';

export type Verdict = 'worse' | 'better' | 'the same' | 'undecided';

/** The ratio B / A of a measure, and the values of A and of B: their means, or for `cost` their ratios to the baseline. */
export interface JudgedRatio extends Estimate, Pick<Test, 'isLeftToOutage'> {
  measure: ComparedMetric;
  paired: boolean;
  /** NaN if A never verified its writes. */
  a: number;
  b: number;
  /** For `cost`: `a` and `b` with their intervals. */
  relative?: Record<Point['side'], RatioEstimate>;
  verdict: Verdict;
  /** The factor by which B would be just significantly worse. */
  detectable?: number | undefined;
  /** The sides whose value is only a lower bound, because clients were still waiting when the fault or the run ended, or rows are missing. */
  censored: readonly Point['side'][];
  /** Whether missing rows are the only reason for that. */
  lacksRows: boolean;
}

/** The verdict on the reads, or on the writes, under one condition. */
export interface Judgement extends Pick<Point, 'condition' | 'kind'> {
  verdict: Verdict;
  question: Question;
  /** The measures that both sides have, unless there was no loss or no gap on either. */
  ratios: readonly JudgedRatio[];
  /** The measures that only A has. */
  unmeasured: readonly ComparedMetric[];
  /** Whether B's slowest trial is over twice as far behind its fastest as A's. */
  stalls: boolean;
  /** Whether A failed in half of its runs or more, which leaves the test little power. */
  lacksRuns: boolean;
}

/**
 * Judges whether B is worse than A.
 *
 * - "worse" or "better": the sides differ significantly, and by more than the margin. Holm's correction keeps the chance of any false
 *   verdict at or below 5 %, so a ratio can be "undecided" although its interval does not contain 1.
 * - "the same": the 95 % interval of B / A lies within the margin.
 * - "undecided": everything else. This includes values that are only lower bounds, if the true values could change the verdict.
 * @param margin how far a ratio may be from 1, as a fraction such as 0.1
 */
export function judge(points: readonly Point[], margin: number): Judgement[] {
  const rows = plannedRows(points);
  const tests = rows.flatMap((row) => row.tests);
  const { worse, detectable } = findWorse('B', tests, margin);
  const better = findWorse('A', tests, margin).worse;
  return rows.flatMap(({ tests: ofRow, failsMore, ...row }) => {
    const verdictOf = (test: Test, ratio: Omit<JudgedRatio, 'verdict'>): Verdict => {
      if (worse.has(test)) return 'worse';
      // the runs that survived can show that B is worse, but not that it is as good
      if (failsMore) return 'undecided';
      if (better.has(test)) return 'better';
      return isWithinMargin(ratio, margin) ? 'the same' : 'undecided';
    };
    const ratios = ofRow.filter(isNoticeable).flatMap((test) => {
      const ratio = ratioOf(test);
      return ratio ? { ...ratio, verdict: verdictOf(test, ratio), detectable: detectable.get(test) } : [];
    });
    const unmeasured = ofRow
      .filter((test) => !hasValues(test, 'B') && !hasNoErrors(test) && !neverRecovers(test))
      .map(({ measure }) => measure);
    const verdict = ofRow.some((test) => worse.has(test)) ? 'worse' : overallVerdict(ratios);
    const isEmpty = ratios.length + unmeasured.length === 0 && verdict !== 'worse';
    return isEmpty ? [] : { ...row, ratios, unmeasured, verdict };
  });
}

/** Whether there was enough evidence for a verdict, even if that is "undecided". */
export const isTested = ({ verdict, low, censored, isLeftToOutage }: JudgedRatio): boolean =>
  verdict !== 'undecided' || (low !== null && censored.length === 0 && !isLeftToOutage);

/** A's values decide what is tested. If B's did, a worse B could add tests, and so raise the bar for all. */
function plannedRows(all: readonly Point[]) {
  const groups = [...groupBy(all, ({ condition, kind }) => `${condition}\n${kind}`).values()].map(
    withLateTrials,
  );
  const byCondition = groupBy(all, ({ condition }) => condition);
  return (Object.keys(QUESTIONS) as Question[]).flatMap((question) =>
    groups.flatMap((points) => {
      const ofB = points.find(({ side, isBaseline }) => side === 'B' && !isBaseline);
      if (!ofB) return [];
      const ofCondition = byCondition.get(ofB.condition) ?? [];
      if (question === 'outside' && !needsOutside(ofCondition)) return [];
      const leftToOutage = measuresLeftToOutage(points, ofCondition);
      const tests = QUESTIONS[question]
        .map(
          (measure): Test => ({ points, question, measure, isLeftToOutage: leftToOutage.includes(measure) }),
        )
        .filter((test) => hasValues(test, 'A') || losesAlone(test));
      const failsMore = failureRate(points, 'B') > failureRate(points, 'A');
      const stalls = question === 'speed' && steadiness(points, 'B') < steadiness(points, 'A') / 2;
      const lacksRuns = failureRate(points, 'A') >= 0.5;
      return { condition: ofB.condition, kind: ofB.kind, question, tests, failsMore, stalls, lacksRuns };
    }),
  );
}

/** If each trial of A has a latency since the fault, or after its lift, a trial of B whose outage leaves none is slower than all. */
function withLateTrials(points: readonly Point[]): readonly Point[] {
  const medians = (['since_median_ms', 'after_median_ms'] as const).filter((median) =>
    runsOf(points, 'A').every((run) => run.failure || run[median] != null),
  );
  return points.map((run) => {
    const lacking = medians.filter((median) => run[median] === null);
    return lacking.length > 0 ? { ...run, censored: [...(run.censored ?? []), ...lacking] } : run;
  });
}

function findWorse(suspect: Point['side'], tests: readonly Test[], margin: number): TestResults {
  const testable = tests.filter((test) => !test.isLeftToOutage && !losesNone(test, 'A'));
  const { worse, detectable } = testWorse(suspect, testable, margin);
  const isPlain = (test: Test) => losesAlone(test) || staysDownAlone(test);
  const plainlyWorse = suspect === 'B' ? tests.filter(isPlain) : [];
  return { worse: new Set([...worse, ...plainlyWorse]), detectable };
}

const losesNone = ({ points, measure }: Test, side: Point['side']): boolean =>
  measure === 'lost_writes' && runsOf(points, side).every(({ lost_writes }) => !lost_writes);

/** A lost write is a fact, which needs no test. */
const losesAlone = (test: Test): boolean => losesNone(test, 'A') && !losesNone(test, 'B');

const isEndless = (run: Point, measure: ComparedMetric): boolean =>
  run.isStated === true && isCensored(run, measure);
const neverRecovers = (test: Test): boolean =>
  !hasValues(test, 'B') && runsOf(test.points, 'B').some((run) => isEndless(run, test.measure));

/** Whether A recovered in every trial, and B in two thirds of its trials failed, or was still down after twice A's longest time. */
function staysDownAlone(test: Test): boolean {
  const { points, measure, question } = test;
  const [ofA, ofB] = [runsOf(points, 'A'), runsOf(points, 'B')];
  if (question !== 'outage' || measure === 'lost_writes' || Math.min(ofA.length, ofB.length) < 2)
    return false;
  if (ofA.some((run) => run.failure || isCensored(run, measure))) return false;
  const limit = 2 * Math.max(...valuesOf(test, 'A').map(({ value }) => value));
  const down = ofB.filter(
    (run) =>
      run.failure || isEndless(run, measure) || (isCensored(run, measure) && (run[measure] ?? 0) > limit),
  );
  return 3 * down.length >= 2 * ofB.length;
}

const failureRate = (points: readonly Point[], side: Point['side']): number =>
  meanOf(runsOf(points, side).map(({ failure }) => (failure ? 1 : 0)));

function steadiness(points: readonly Point[], side: Point['side']): number {
  const rates = runsOf(points, side).flatMap(({ served }) => served ?? []);
  return Math.min(...rates) / Math.max(...rates);
}

const meanValue = (values: readonly BlockValue[]): number => meanOf(values.map(({ value }) => value));

function valuesOf({ points, measure }: Test, side: Point['side'], isBaseline = false): BlockValue[] {
  const floor = measure === 'lost_writes' ? 0 : floorOf(points, measure);
  return runsOf(points, side, isBaseline).flatMap(({ block, [measure]: value }) =>
    value == null ? [] : { block, value: Math.max(value, floor) },
  );
}

function hasValues(test: Test, side: Point['side']): boolean {
  if (valuesOf(test, side).length === 0) return false;
  if (test.question !== 'cost') return true;
  const isBound = runsOf(test.points, side, true).some((run) => isCensored(run, test.measure));
  return !isBound && valuesOf(test, side, true).length > 0;
}

const hasNoErrors = ({ points, measure }: Test): boolean =>
  measure === 'failed_fraction' &&
  points.every((run) => run.isBaseline || (run[measure] ?? 0) <= MEASURES[measure].floor);

/** False if neither side lost a write, had failed requests, or had a gap that a time series could show. */
function isNoticeable(test: Test): boolean {
  if (losesNone(test, 'A') && losesNone(test, 'B')) return false;
  if (hasNoErrors(test)) return false;
  if (test.measure !== 'longest_gap_s') return true;
  const stepS = Math.max(...test.points.map(({ step_s }) => step_s ?? 0));
  const gaps = test.points.flatMap((run) => run.possible_gap_s ?? run.longest_gap_s ?? []);
  return stepS === 0 || gaps.some((gap) => gap > stepS);
}

/** Undefined if B has no value. */
function ratioOf(test: Test): Omit<JudgedRatio, 'verdict'> | undefined {
  if (!hasValues(test, 'B') && !neverRecovers(test)) return undefined;
  const { points, measure, question, isLeftToOutage = false } = test;
  const [a, b] = [valuesOf(test, 'A'), valuesOf(test, 'B')];
  const bounds = points.filter((run) => !run.isBaseline && isCensored(run, measure));
  const described = {
    measure,
    isLeftToOutage,
    censored: (['A', 'B'] as const).filter((side) => bounds.some((run) => run.side === side)),
    lacksRows: measure === 'longest_gap_s' && bounds.every((run) => run.possible_gap_s !== undefined),
    a: meanValue(a),
    b: b.length > 0 ? meanValue(b) : Infinity,
  };
  if (measure === 'failed_fraction') {
    const unfloored = (side: Point['side']) =>
      meanOf(runsOf(points, side).flatMap((run) => run[measure] ?? []));
    Object.assign(described, { a: unfloored('A'), b: unfloored('B') });
  }
  if (losesAlone(test) || neverRecovers(test))
    return { ...described, value: Infinity, low: null, high: null, trials: b.length, paired: false };
  if (question !== 'cost') return { ...described, ...withLogInterval(ratioOfMeans(b, a)) };

  const relative = {
    A: ratioOfMeans(a, valuesOf(test, 'A', true)),
    B: ratioOfMeans(b, valuesOf(test, 'B', true)),
  };
  const change = withLogInterval(quotient(relative.B, relative.A));
  return { ...described, ...change, relative, a: relative.A.value, b: relative.B.value };
}

function isWithinMargin({ low, high, censored }: Omit<JudgedRatio, 'verdict'>, margin: number): boolean {
  if (low === null || high === null || censored.length > 0) return false;
  return low > 1 / (1 + margin) && high < 1 + margin;
}

/** Combines the verdicts of all measures. The tail is noisy, so a tested but "undecided" percentile is ignored unless it doubles. */
function overallVerdict(ratios: readonly JudgedRatio[]): Verdict {
  const counted = ratios.filter(
    ({ measure, value, verdict, isLeftToOutage }) =>
      !isTail(measure) || verdict !== 'undecided' || isLeftToOutage || value > 2,
  );
  const verdicts = counted.map(({ verdict }) => verdict);
  return (
    (['better', 'undecided', 'the same'] as const).find((verdict) => verdicts.includes(verdict)) ??
    'undecided'
  );
}
