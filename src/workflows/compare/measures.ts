import {
  isTail,
  LATENCY_MEASURES,
  type LatencyMeasure,
  latenciesOf,
  latencyHeading,
  OUTSIDE_PREFIXES,
} from '../../results/performance/latency-measures.js';
import type { MeasuredValues } from '../../results/performance/run-measures.js';
import { PERCENTILE_COLUMNS, PERCENTILE_FACTS } from '../../vocabulary/percentiles.js';

const LATENCIES = Object.fromEntries(
  LATENCY_MEASURES.map((name) => [name, { column: latencyHeading(name), worseIf: 'more', floor: 0.001 }]),
) as Record<LatencyMeasure, { column: string; worseIf: 'more'; floor: number }>;

/** What is compared. Values below `floor` are raised to `floor`, because nobody notices differences between such small values. */
export const MEASURES = {
  disruption_s: { column: 'outage', worseIf: 'more', floor: 1 },
  downtime_s: { column: 'downtime', worseIf: 'more', floor: 1 },
  longest_gap_s: { column: 'longest gap', worseIf: 'more', floor: 0.25 },
  // the floor is below 1, so that one lost write differs from none
  lost_writes: { column: 'lost writes', worseIf: 'more', floor: 0.1 },
  served: { column: 'throughput', worseIf: 'less', floor: 0.01 },
  ...LATENCIES,
  failed_fraction: { column: 'failed requests', worseIf: 'more', floor: 0.001 },
  first_write_s: { column: 'first write', worseIf: 'more', floor: 0.1 },
  failover_s: { column: 'failover time', worseIf: 'more', floor: 0.1 },
  back_s: { column: 'recovery', worseIf: 'more', floor: 1 },
} as const;

export type ComparedMetric = keyof typeof MEASURES;
export const SPEED_MEASURES: readonly ComparedMetric[] = ['served', ...latenciesOf('', 'typical_')];
export const OUTSIDE_MEASURES: readonly ComparedMetric[] = latenciesOf(...OUTSIDE_PREFIXES);
const SERVICE_MEASURES: readonly ComparedMetric[] = [...SPEED_MEASURES, 'failed_fraction'];
export const OUTAGE_MEASURES = (Object.keys(MEASURES) as ComparedMetric[]).filter(
  (name) => !SERVICE_MEASURES.includes(name) && !OUTSIDE_MEASURES.includes(name),
);

/**
 * `speed`: is B slower, or do more requests fail? `outside`: is it slower outside an outage? `cost`: does a fault slow B down more, relative
 * to its own baseline? `outage`: is it down for longer?
 */
export const QUESTIONS = {
  speed: SERVICE_MEASURES,
  outside: OUTSIDE_MEASURES,
  cost: SPEED_MEASURES,
  outage: OUTAGE_MEASURES,
};
export type Question = keyof typeof QUESTIONS;

/** The measures of the reads, or of the writes, of one run. A and B are the two releases, builds or datasets that are compared. */
export interface Point
  extends Pick<
      MeasuredValues,
      | Exclude<ComparedMetric, LatencyMeasure>
      | 'kind'
      | 'block'
      | 'failure'
      | 'step_s'
      | 'possible_gap_s'
      | 'isStated'
    >,
    Partial<Record<LatencyMeasure, number | null>> {
  side: 'A' | 'B';
  /** The values that are only lower bounds. */
  censored?: readonly ComparedMetric[];
  /** Whether its window has a latency, even one that is not compared. */
  hasLatency?: boolean;
  hasUnreadableWrites?: boolean;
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
export function runsOf<P extends Point>(points: readonly P[], side: Point['side'], isBaseline = false): P[] {
  return points.filter(
    (point) => point.side === side && Boolean(point.isBaseline) === isBaseline && point.failure !== 'toolkit',
  );
}

const STANDSTILL_PER_S = 1;

/**
 * The speed measures that a condition's outage, and the latency outside it, stand in for: they mostly show which election a trial happened to get.
 * Downtime counts each request that failed or exceeded the latency threshold, but is only a lower bound where A did not recover.
 */
export function measuresLeftToOutage(
  ofRow: readonly Point[],
  ofCondition: readonly Point[],
): readonly ComparedMetric[] {
  const ofA = runsOf(ofCondition, 'A');
  const hasOutage = ofA.some((run) => run.losesLeader && (run.disruption_s || run.failed_fraction));
  const hasDowntime = (runs: readonly Point[]) => runs.some((run) => run.downtime_s != null);
  // a closed loop has no downtime, so its throughput counts unless the loss of the leader left next to none
  const standsStill = (run: Point) =>
    run.losesLeader && run.onTime == null && (run.served ?? 0) < STANDSTILL_PER_S;
  if (!hasDowntime(ofA)) return ofA.every(standsStill) ? ['served'] : [];
  if (!hasOutage || !hasDowntime(runsOf(ofCondition, 'B'))) return [];
  const measures = ofA.some((run) => isCensored(run, 'downtime_s')) ? SPEED_MEASURES : SERVICE_MEASURES;
  const spared = tailsBeyondOutage(runsOf(ofRow, 'A'));
  return measures.filter((measure) => !spared.includes(measure));
}

/** An outage does not decide a percentile if it hits at most half as many requests as lie above that. */
function tailsBeyondOutage(runs: readonly Point[]): string[] {
  const percentHit = 100 * Math.max(...runs.map(({ onTime }) => 1 - (onTime ?? 0)));
  return PERCENTILE_COLUMNS.filter(isTail).filter(
    (column) => percentHit <= PERCENTILE_FACTS[column].tailPercent / 2,
  );
}

/** Whether A has an outage under this condition, or may hide one, so that the latency outside it is tested. */
export function needsOutside(ofCondition: readonly Point[]): boolean {
  return runsOf(ofCondition, 'A').some((run) => run.losesLeader || run.disruption_s);
}

export const isCensored = ({ censored = [] }: Pick<Point, 'censored'>, measure: ComparedMetric): boolean =>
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
