import { headingOf } from '../../answers/measures.js';
import { groupBy } from '../../common/group.js';
import { fitBlocks } from '../../results/core/block-model.js';
import { holm } from '../../results/core/holm.js';
import { geometricEstimate, type Ratio } from '../../results/core/interval.js';
import type { MeasuredValues } from '../../results/derived/measures.js';

/** What is compared. Values below `floor` are raised to `floor`, because nobody notices differences between such small values. */
export const MEASURES = {
  disruption_s: { column: headingOf('disruption_s'), worseIf: 'more', floor: 1 },
  downtime_s: { column: headingOf('downtime_s'), worseIf: 'more', floor: 1 },
  longest_gap_s: { column: headingOf('longest_gap_s'), worseIf: 'more', floor: 0.25 },
  // the floor is below 1, so that one lost write differs from none
  lost_writes: { column: headingOf('lost_writes'), worseIf: 'more', floor: 0.1 },
  served: { column: 'served', worseIf: 'less', floor: 0.01 },
  median_ms: { column: 'median wait', worseIf: 'more', floor: 0.001 },
  p99_ms: { column: 'slowest 1 %', worseIf: 'more', floor: 0.001 },
  first_write_s: { column: 'first write', worseIf: 'more', floor: 0.1 },
  back_s: { column: 'service back', worseIf: 'more', floor: 1 },
} as const;
type Measure = keyof typeof MEASURES;
export const ALL_MEASURES = Object.keys(MEASURES) as Measure[];

/** The measures of the reads, or of the writes, of one run. A and B are the two releases, builds or datasets that are compared. */
export interface Point extends Pick<MeasuredValues, Measure | 'kind' | 'block'> {
  side: 'A' | 'B';
  censored?: MeasuredValues['censored'];
  /** Names the fault, the load and the settings. Runs of A and B under the same condition are compared. */
  condition: string;
}

type Verdict = 'worse' | 'better' | 'the same' | 'undecided';

/** The ratio B / A of a measure, and the geometric means of A and of B. */
export interface JudgedRatio extends Ratio {
  a: number;
  b: number;
  verdict: Verdict;
  /** The sides whose value is only a lower bound, because clients were still waiting when the fault or the run ended. */
  censored: readonly Point['side'][];
}

/** The verdict on the reads, or on the writes, under one condition. */
export interface Judgement extends Pick<Point, 'condition' | 'kind'> {
  verdict: Verdict;
  /** A measure is null if A or B has no value for it. */
  measures: Readonly<Record<Measure, JudgedRatio | null>>;
}

/**
 * Judges whether B is worse than A, from the ratios B / A of runs in the same block.
 *
 * - "the same": the 95 % interval lies within the margin.
 * - "worse" or "better": the interval reaches beyond the margin, and the ratio differs significantly from 1. Holm's correction keeps the
 *   chance of any false "worse" or "better" at or below 5 %, so a ratio can be "undecided" although its interval does not contain 1.
 * - "undecided": everything else. This includes values that are only lower bounds, if the true values could change the verdict.
 * @param margin how far a ratio may be from 1, as a fraction such as 0.1
 */
export function judge(points: readonly Point[], margin: number): Judgement[] {
  const groups = [...groupBy(points, ({ condition, kind }) => `${condition}\n${kind}`).values()];
  const comparisons = groups.flatMap((group) =>
    ALL_MEASURES.map((measure) => ({ measure, ...compareSides(group, measure) })),
  );
  const isSignificant = holm(comparisons.map(({ pValue }) => pValue));
  const judgedRatios = comparisons.map(({ measure, ratio }, i) => [
    measure,
    ratio ? { ...ratio, verdict: verdictOfRatio(ratio, measure, isSignificant[i]!, margin) } : null,
  ]);
  return groups.map(([first], i) => {
    const entries = judgedRatios.slice(i * ALL_MEASURES.length, (i + 1) * ALL_MEASURES.length);
    const measures: Judgement['measures'] = Object.fromEntries(entries);
    const { condition, kind } = first!;
    return { condition, kind, verdict: overallVerdict(measures), measures };
  });
}

export function hasCommonBlock(points: readonly Point[]): boolean {
  const blocks = new Set(points.filter(({ side }) => side === 'A').map(({ block }) => block));
  return points.some(({ side, block }) => side === 'B' && blocks.has(block));
}

/** Returns the ratio B / A of a measure, and the p-value for the hypothesis that it is 1. The ratio is null if A or B has no value. */
function compareSides(points: readonly Point[], measure: Measure) {
  const pointsWithValue = points.filter((point) => point[measure] !== null);
  const hasNoLoss =
    measure === 'lost_writes' && pointsWithValue.every(({ lost_writes }) => lost_writes === 0);
  if (hasNoLoss || new Set(pointsWithValue.map(({ side }) => side)).size < 2)
    return { ratio: null, pValue: null };
  // if A and B have no block in common, all runs count as one block
  const hasBlocks = hasCommonBlock(pointsWithValue);
  const runs = pointsWithValue.map((point) => ({
    configuration: point.side,
    block: hasBlocks ? point.block : '',
    value: Math.max(point[measure]!, MEASURES[measure].floor),
    otherCpu: null,
  }));
  const model = fitBlocks(runs);
  const meanOf = (side: Point['side']) =>
    geometricEstimate(runs.flatMap((run) => (run.configuration === side ? run.value : []))).value;
  const censored = (['A', 'B'] as const).filter((side) =>
    pointsWithValue.some((point) => point.side === side && point.censored?.some((one) => one === measure)),
  );
  const ratio = { ...model.ratio('B', 'A'), a: meanOf('A'), b: meanOf('B'), censored };
  return { ratio, pValue: censored.length < 2 ? (model.test('B', 'A', 1) ?? null) : null };
}

function verdictOfRatio(
  { value, low, high, censored }: Omit<JudgedRatio, 'verdict'>,
  measure: Measure,
  isSignificant: boolean,
  margin: number,
): Verdict {
  const largerSide = value > 1 ? 'B' : 'A';
  // if the smaller value is only a lower bound, it could really be the larger one
  if (censored.some((side) => side !== largerSide)) return 'undecided';
  const isWithinMargin = low !== null && high !== null && low > 1 / (1 + margin) && high < 1 + margin;
  if (isWithinMargin) return censored.length === 0 ? 'the same' : 'undecided';
  if (!isSignificant) return 'undecided';
  return value > 1 === (MEASURES[measure].worseIf === 'more') ? 'worse' : 'better';
}

/** Combines the verdicts of all measures. An "undecided" 99th percentile is ignored, because that measure is noisy. */
function overallVerdict({ p99_ms, ...others }: Judgement['measures']): Verdict {
  const verdicts = Object.values(others).flatMap((one) => one?.verdict ?? []);
  // only A, or only B, has requests of this kind
  if (verdicts.length === 0) return 'undecided';
  const all = [...verdicts, p99_ms?.verdict];
  const difference = (['worse', 'better'] as const).find((verdict) => all.includes(verdict));
  return difference ?? (verdicts.every((verdict) => verdict === 'the same') ? 'the same' : 'undecided');
}
