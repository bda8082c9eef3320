// The first lines of the report on two studies: which of A's findings B confirms.

import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { isTail } from '../../results/performance/latency-measures.js';
import { isFurtherPercentile } from '../../vocabulary/percentiles.js';
import { formatUnmatchedLosses } from './coverage.js';
import { contradicts, type Effect, MAX_SIZE_FACTOR, mayBeNew } from './effects.js';
import type { FailureJudgement } from './failures.js';
import type { JudgedRatio, Judgement } from './judge.js';
import { type ComparedMetric, MEASURES, type Question } from './measures.js';

export interface Replication {
  /** Their `condition` is the label of the row. */
  judgements: readonly Judgement[];
  /** The judgements on speed without a fault. */
  baselines: readonly Judgement[];
  failures: readonly FailureJudgement[];
  margin: number;
  /** How many of A's large effects and outages B did not measure. */
  unmeasured: Record<'effects' | 'outages', number>;
  /** If so, absolute speed counts too. */
  isOneMachine: boolean;
  hasCheckedWrites: boolean;
  /** The writes that B lost in configurations that A lacks. */
  unmatchedLosses?: number;
}

const NOT_WORSE = 'similar or better';
type Outcome = 'worse' | 'inconclusive' | 'not measured' | typeof NOT_WORSE;

export function formatConclusion(effects: readonly Effect[], replication: Replication): string[] {
  const { unmeasured, hasCheckedWrites, unmatchedLosses = 0 } = replication;
  const large = effects.filter(({ isLarge }) => isLarge);
  const total = large.length + unmeasured.effects;
  const recurring = large.filter(({ outcome }) => outcome === 'recurs').length;
  const differing = large.filter(contradicts).length;
  const others = effects.filter(({ isLarge }) => !isLarge);
  const outcomes = otherOutcomes(replication);
  const replicates =
    total > 0 &&
    recurring === total &&
    unmatchedLosses === 0 &&
    !others.some(mayBeNew) &&
    Object.values(outcomes)
      .flat()
      .every((outcome) => outcome === NOT_WORSE);
  const isLossless = hasCheckedWrites && unmatchedLosses === 0;
  const { outages, losses, latency, failures, stalls, speed } = outcomes;
  return [
    `Of A's ${counted(total, 'large effect')} on throughput: ${counted(recurring, 'recurs', 'recur')}, ${counted(differing, 'differs', 'differ')}, ${large.length - recurring - differing} too noisy, ${unmeasured.effects} not measured.`,
    `Outages: ${tally(outages) || 'not compared'}.`,
    `Lost writes: ${tally(losses) || (isLossless ? 'none found' : 'not compared')}.`,
    unmatchedLosses > 0 && formatUnmatchedLosses(unmatchedLosses),
    others.length > 0 && `Where A has no large effect: ${tally(others.map(({ outcome }) => outcome))}.`,
    latency.length > 0 && `Latency, relative to the baseline: ${tally(latency)}.`,
    failures.length > 0 && `Failed runs: ${tally(failures)}.`,
    stalls.length > 0 && `A trial of B stalled in ${counted(stalls.length, 'configuration')}.`,
    speed.length > 0 && `Absolute speed: ${tally(speed)}.`,
    replicates && 'The findings replicate.',
  ].filter((line) => line !== false);
}

function otherOutcomes({ judgements, failures, unmeasured, isOneMachine }: Replication) {
  const outcomesOf = (question: Question, isCounted: (measure: ComparedMetric) => boolean) =>
    judgements.flatMap((row) => (row.question === question ? outcomeOf(row, isCounted) : []));
  const missingOutages = Array<Outcome>(unmeasured.outages).fill('not measured');
  return {
    outages: [...outcomesOf('outage', (measure) => measure !== 'lost_writes'), ...missingOutages],
    losses: outcomesOf('outage', (measure) => measure === 'lost_writes'),
    latency: outcomesOf('cost', (measure) => measure !== 'served'),
    failures: failures.flatMap(failureOutcome),
    stalls: judgements.filter(({ stalls }) => stalls).map((): Outcome => 'inconclusive'),
    speed: isOneMachine ? [...outcomesOf('speed', () => true), ...outcomesOf('outside', () => true)] : [],
  };
}

function outcomeOf(row: Judgement, isCounted: (measure: ComparedMetric) => boolean): Outcome[] {
  const ratios = row.ratios.filter(({ measure }) => isCounted(measure));
  if (ratios.some(({ verdict }) => verdict === 'worse')) return ['worse'];
  // datasets of earlier releases lack the further percentiles
  if (row.unmeasured.some((measure) => isCounted(measure) && !isFurtherPercentile(measure)))
    return ['not measured'];
  if (ratios.length === 0) return [];
  return [ratios.every(isAtMostTwofold) ? NOT_WORSE : 'inconclusive'];
}

function isAtMostTwofold({ measure, value, low, high, censored }: JudgedRatio): boolean {
  if (low === null || high === null) return false;
  // the interval of a high percentile is nearly always wide, and a few failed requests make it a lower bound on both sides
  if (isTail(measure)) return value <= MAX_SIZE_FACTOR && censored.join() !== 'B';
  if (censored.includes('B')) return false;
  return MEASURES[measure].worseIf === 'less' ? low >= 1 / MAX_SIZE_FACTOR : high <= MAX_SIZE_FACTOR;
}

/** Ratios leave failed runs out, so a failure of B leaves a doubt, unless the system always fails in A too. */
function failureOutcome({ condition, a, b, verdict }: FailureJudgement): Outcome[] {
  if (verdict === 'worse') return ['worse'];
  if (condition === null || a.failed + b.failed === 0) return [];
  return [b.failed === 0 || a.failed === a.runs ? NOT_WORSE : 'inconclusive'];
}

function tally(outcomes: readonly string[]): string {
  const groups = [...groupBy(outcomes, (outcome) => outcome)].sort(([a], [b]) => b.localeCompare(a));
  return groups.map(([outcome, alike]) => `${alike.length} ${outcome}`).join(', ');
}
