import type { MeasuredValues } from '../../results/performance/run-measures.js';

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
  failed_fraction: { column: 'failed requests', worseIf: 'more', floor: 0.001 },
  first_write_s: { column: 'first write', worseIf: 'more', floor: 0.1 },
  failover_s: { column: 'failover time', worseIf: 'more', floor: 0.1 },
  back_s: { column: 'recovery', worseIf: 'more', floor: 1 },
} as const;

export type ComparedMetric = keyof typeof MEASURES;
export const SPEED_MEASURES: readonly ComparedMetric[] = ['served', 'mean_ms', 'median_ms', 'p99_ms'];
const SERVICE_MEASURES: readonly ComparedMetric[] = [...SPEED_MEASURES, 'failed_fraction'];
export const OUTAGE_MEASURES = (Object.keys(MEASURES) as ComparedMetric[]).filter(
  (name) => !SERVICE_MEASURES.includes(name),
);

/** `speed`: is B slower, or do more requests fail? `cost`: does a fault slow B down more, relative to its own baseline? `outage`: is it down for longer? */
export const QUESTIONS = { speed: SERVICE_MEASURES, cost: SPEED_MEASURES, outage: OUTAGE_MEASURES };
export type Question = keyof typeof QUESTIONS;

/** The measures of the reads, or of the writes, of one run. A and B are the two releases, builds or datasets that are compared. */
export interface Point
  extends Pick<
    MeasuredValues,
    ComparedMetric | 'kind' | 'block' | 'failure' | 'step_s' | 'possible_gap_s' | 'isStated'
  > {
  side: 'A' | 'B';
  censored?: MeasuredValues['censored'];
  onTime?: MeasuredValues['onTime'];
  /** Names the fault, the load and the settings. Runs of A and B under the same condition are compared. */
  condition: string;
  /** Set for the runs without the fault, with which the others of this side are compared. */
  isBaseline?: boolean;
  /** Whether the fault takes the leader away under load. */
  losesLeader?: boolean;
}

/** One measure of one row. `points` have the same condition and operation type. */
export interface Test {
  points: readonly Point[];
  question: Question;
  measure: ComparedMetric;
  /** If so, its ratio is reported, but not tested. */
  isLeftToOutage?: boolean;
}

/** The runs of a side with the fault, or without it. A failure of the toolkit says nothing about the system. */
export function runsOf(points: readonly Point[], side: Point['side'], isBaseline = false): Point[] {
  return points.filter(
    (point) => point.side === side && Boolean(point.isBaseline) === isBaseline && point.failure !== 'toolkit',
  );
}

/** An outage does not decide a percentile if it hits at most half as many requests as lie above that. */
const MAX_FRACTION_HIT: Partial<Record<ComparedMetric, number>> = { median_ms: 0.25, p99_ms: 0.005 };

/**
 * The speed measures of a row that its condition's outage stands in for: they mostly show which election a trial happened to get.
 * Downtime counts each request that failed or exceeded the latency threshold, but is only a lower bound where A did not recover.
 */
export function measuresLeftToOutage(
  ofRow: readonly Point[],
  ofCondition: readonly Point[],
): ComparedMetric[] {
  const ofA = runsOf(ofCondition, 'A');
  const hasOutage = ofA.some((run) => run.losesLeader && (run.disruption_s || run.failed_fraction));
  const hasDowntime = (runs: readonly Point[]) => runs.some((run) => run.downtime_s != null);
  if (!hasOutage || !hasDowntime(ofA) || !hasDowntime(runsOf(ofCondition, 'B'))) return [];
  const measures = ofA.some((run) => isCensored(run, 'downtime_s')) ? SPEED_MEASURES : SERVICE_MEASURES;
  const fractionHit = Math.max(...runsOf(ofRow, 'A').map(({ onTime }) => 1 - (onTime ?? 1)));
  return measures.filter((measure) => fractionHit > (MAX_FRACTION_HIT[measure] ?? -Infinity));
}

export const isCensored = ({ censored = [] }: Point, measure: ComparedMetric): boolean =>
  censored.some((name) => name === measure);

/** A stated outage does not depend on the latency threshold of 1 s. */
export const STATED_FLOOR_S = 1e-6;

/** A time series does not resolve a gap that is shorter than its step. */
export function floorOf(points: readonly Point[], measure: ComparedMetric): number {
  const isStated = points.every((point) => point.isStated || point.failure || point.isBaseline);
  if (isStated && (measure === 'disruption_s' || measure === 'failover_s')) return STATED_FLOOR_S;
  const steps = measure === 'longest_gap_s' ? points.map(({ step_s }) => step_s ?? 0) : [];
  return Math.max(MEASURES[measure].floor, ...steps);
}
