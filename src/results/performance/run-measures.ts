// The values of each run that `compare` tests: its row of `performance`, and its outage.

import { maxOf } from '../../common/extremes.js';
import { groupBy } from '../../common/group.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { cached, orEmpty, type Queryable } from '../core/query.js';
import { isOwnLoad } from '../core/run-filters.js';
import { KINDS, type Kind, type ServiceLevel, serviceLevelFinder } from '../derived/find-service-levels.js';
import { impactByRun, type RunImpact, statedOutageByRun } from '../derived/impacts.js';
import { leaderLosses, losesLeaderOrPeer, type TrialRecovery } from '../derived/leader-losses.js';
import type { Trial } from '../derived/trials.js';
import { type SeriesSummary, seriesByRun } from '../runs/series-summary.js';
import { type Course, coursesByRun } from '../series/courses.js';
import { failedFraction, successRate } from './harm.js';
import { type Measured, type MeasuredRow, measuredByRun, withMeasurements } from './measured.js';
import { hasOutage } from './notes.js';
import { runIdsOf, STATED_MEASURES, statedOutages } from './stated-outages.js';
import {
  averageTrials,
  type ConfigurationSummary,
  configurationSummaries,
  countUnbounded,
} from './summaries.js';
import type { LatencyStatistic, PerformanceRow } from './table.js';

const LATENCY_METRICS = ['mean_ms', 'median_ms', 'p99_ms'] as const;
const OUTAGE_METRICS = ['disruption_s', 'downtime_s', 'longest_gap_s', 'first_write_s', 'back_s'] as const;
const TIME_METRICS = [...LATENCY_METRICS, ...OUTAGE_METRICS] as const;

type OutageMetric = (typeof OUTAGE_METRICS)[number];
type TimeMetric = (typeof TIME_METRICS)[number];

/** The values of one operation type of a run, such as its reads. */
export interface MeasuredValues extends Record<TimeMetric, number | null> {
  configuration: ConfigurationSummary;
  run_id: string;
  block: string;
  kind: Kind;
  /** Successful requests per second. */
  served: number | null;
  /** In an open loop, the fraction of requests that succeeded within 1 s of when they were due. */
  onTime: number | null;
  /** The failed requests, as a fraction of all. */
  failed_fraction?: number | null;
  lost_writes: number | null;
  /** Only a stated failover time is compared. */
  failover_s?: number | null;
  /** Whether its outage and failover time were imported as numbers. */
  isStated?: boolean;
  /** The times that are only lower bounds, because the fault or the run ended before the wait did. */
  censored: readonly (TimeMetric | 'failover_s')[];
  /** For a time series: the precision of its gap. */
  step_s?: number | undefined;
  /** For a time series whose missing rows may hide a longer gap: how long that could be. */
  possible_gap_s?: number | undefined;
  /** Set if the run failed. It then has no values. */
  failure?: 'system' | 'toolkit';
}

/** A latency, or the length of an outage. If it is censored, `time` is a lower bound. */
interface Duration {
  time: number | null;
  censored: boolean;
}

/** The results that `performance` does not have. The keys of the maps are run IDs. */
interface RunResults {
  measurements: ReadonlyMap<string, Measured[]>;
  serviceLevelOf: (trial: Trial, kind: Kind) => ServiceLevel | undefined;
  recoveries: ReadonlyMap<string, TrialRecovery>;
  impacts: ReadonlyMap<string, RunImpact>;
  series: ReadonlyMap<string, SeriesSummary>;
  courses: ReadonlyMap<string, Course[]>;
}

/** Returns an entry for each run and operation type, including the runs that failed. */
export const runMetrics = cached(async (data): Promise<MeasuredValues[]> => {
  const results = await readRunResults(data);
  const summaries = await configurationSummaries(data);
  const runs = summaries.flatMap((summary) => [...completedRuns(summary, results), ...failedRuns(summary)]);
  const byRun = await statedOutageByRun(data);
  const positions = new Map(runs.map(({ run_id }, position) => [run_id, position]));
  for (const stated of await statedOutages(data)) {
    const last = maxOf(runIdsOf(stated).map((runId) => positions.get(runId) ?? -1));
    // the outage of a run with totals goes with its last operation type
    const ofTotals = runs[last]?.configuration;
    const summary = ofTotals ?? averageTrials({ ...stated, kind: ANY_REQUEST });
    if (!ofTotals) for (const run of failedRuns(summary)) runs.push(run);
    const ofSummary = groupBy(
      runs.filter(({ configuration }) => configuration === summary),
      ({ run_id }) => run_id,
    );
    for (const trial of stated.trials) {
      const { disruption_s = null, failover_s = null, recovered } = byRun.get(trial.run_id) ?? {};
      const times = { disruption_s, failover_s, isStated: true };
      const run = ofSummary.get(trial.run_id)?.[0];
      const endless = STATED_MEASURES.filter((measure) => recovered === false && times[measure] === null);
      if (run) Object.assign(run, times, { censored: [...run.censored, ...endless] });
      else runs.push({ ...withoutValues(summary, trial, summary.kind), ...times, censored: endless });
    }
  }
  return runs;
});

async function readRunResults(data: Queryable): Promise<RunResults> {
  const serviceLevelOf = await serviceLevelFinder(data);
  const losses = await orEmpty(leaderLosses(data));
  const recoveries = losses.flatMap((loss) => loss.recovered);
  const series = await seriesByRun(data);
  const courses = await coursesByRun(data);
  return {
    measurements: await measuredByRun(data),
    serviceLevelOf,
    recoveries: new Map(recoveries.map((recovery) => [recovery.run, recovery])),
    impacts: await impactByRun(data),
    series,
    courses,
  };
}

function completedRuns(summary: ConfigurationSummary, results: RunResults): MeasuredValues[] {
  const runs: MeasuredValues[] = [];
  // A baseline counts as a whole, because the other side may have faults with other windows.
  const rows = summary.rows.map((row) => withMeasurements(row, results.measurements.get(row.run_id)));
  for (const [index, row] of rows.entries()) {
    const trial = summary.trials[index];
    if (!trial) throw new Error(`the run ${row.run_id} has a row in performance, but no trial`);
    if (!wasNeverRequested(trial, row.kind, results)) runs.push(measureRun(summary, trial, row, results));
  }
  return runs;
}

/**
 * An open loop says nothing about an operation type of which no request was due. A user's own load generator
 * is the exception: it may have stopped sending, which its downtime shows.
 */
function wasNeverRequested(trial: Trial, kind: Kind, { serviceLevelOf }: RunResults): boolean {
  if (trial.arrivals !== 'open' || isOwnLoad(trial)) return false;
  const level = serviceLevelOf(trial, kind);
  return level !== undefined && !level.offered;
}

function measureRun(
  summary: ConfigurationSummary,
  trial: Trial,
  row: MeasuredRow,
  results: RunResults,
): MeasuredValues {
  const { run_id, kind } = row;
  const speed = speedValues(summary, row);
  const outages = outageDurations(summary, trial, kind, results);
  return {
    configuration: summary,
    run_id,
    block: trial.in_block,
    kind,
    ...speed,
    failed_fraction:
      row.failed_per_s === null || successRate(row) === null ? null : failedFraction({ rows: [row] }),
    ...eachOf(OUTAGE_METRICS, (metric) => outages[metric]?.time ?? null),
    step_s: results.series.get(run_id)?.worst.step_s,
    possible_gap_s: possibleGapS(run_id, results),
    lost_writes: lostWrites(impactOf(trial, kind, results)),
    censored: [...speed.censored, ...OUTAGE_METRICS.filter((metric) => outages[metric]?.censored)],
  };
}

/** Returns a run of a fault's baseline with its speed in the window of that fault. */
export function inWindowOf(
  { baselineRows: rows }: ConfigurationSummary,
  run: MeasuredValues,
): MeasuredValues {
  const row = rows.find(({ run_id }) => run_id === run.run_id);
  return row ? { ...run, ...speedValues({ ...run.configuration, rows }, row) } : run;
}

type SpeedValues = Pick<MeasuredValues, 'served' | 'onTime' | 'censored' | (typeof LATENCY_METRICS)[number]>;

function speedValues(summary: ConfigurationSummary, row: MeasuredRow): SpeedValues {
  const latencies = {
    mean_ms: latency(summary, row, 'mean_ms'),
    median_ms: latency(summary, row, 'p50_ms'),
    p99_ms: latency(summary, row, 'p99_ms'),
  };
  return {
    ...eachOf(LATENCY_METRICS, (metric) => latencies[metric]?.time ?? null),
    served: row.throughput_per_s,
    onTime: summary.arrivals === 'open' ? (row.timely_fraction ?? null) : null,
    censored: LATENCY_METRICS.filter((metric) => latencies[metric]?.censored),
  };
}

function latency(
  summary: ConfigurationSummary,
  row: PerformanceRow,
  statistic: LatencyStatistic,
): Duration | null {
  // A closed loop sends nothing during an outage, and a mean leaves out the requests that failed in it.
  const hidesOutages = summary.arrivals !== 'open' || statistic === 'mean_ms';
  if (hidesOutages && hasOutage(summary)) return null;
  if (row[statistic] !== null) return { time: row[statistic], censored: false };
  if (countUnbounded(summary, statistic) === 0) return null;

  // Requests that never succeeded count as if they had waited for the whole window.
  const windowMs = row.seconds === null ? null : 1000 * row.seconds;
  return { time: windowMs, censored: true };
}

function outageDurations(
  summary: ConfigurationSummary,
  trial: Trial,
  kind: Kind,
  results: RunResults,
): Record<OutageMetric, Duration | null> {
  const impact = impactOf(trial, kind, results);
  const recovery = kind === 'write' ? results.recoveries.get(trial.run_id) : undefined;
  const mayHaveOutage = recovery !== undefined || isOwnLoad(trial) || losesLeaderOrPeer(summary);
  const isOwnClosedLoop = isOwnLoad(trial) && trial.arrivals !== 'open';
  const gapInRequests = isOwnClosedLoop ? impactDuration(impact, 'longest_gap_s') : null;
  return {
    disruption_s: mayHaveOutage ? impactDuration(impact, 'disruption_s') : null,
    downtime_s: mayHaveOutage ? impactDuration(impact, 'downtime_s') : null,
    longest_gap_s: gapInSeries(results.series.get(trial.run_id), kind) ?? gapInRequests,
    first_write_s: recovery?.firstWrite ?? null,
    back_s: recovery?.back ?? null,
  };
}

/**
 * A run has one row in `impact`, which is reported with its writes. A user's own load generator may send no
 * writes, so there the row goes with the last operation type that the run has.
 */
function impactOf(trial: Trial, kind: Kind, { impacts, serviceLevelOf }: RunResults): RunImpact | undefined {
  const reportedWith = isOwnLoad(trial) ? KINDS.findLast((type) => serviceLevelOf(trial, type)) : 'write';
  return kind === reportedWith ? impacts.get(trial.run_id) : undefined;
}

function impactDuration(
  impact: RunImpact | undefined,
  column: OutageMetric & keyof RunImpact,
): Duration | null {
  const time = impact?.[column] ?? null;
  return time === null ? null : { time, censored: impact?.recovered === false };
}

/** The longest gap is per run, so it goes with the reads only if the series has nothing else. */
function gapInSeries(series: SeriesSummary | undefined, kind: Kind): Duration | null {
  if (!series || series.worst.longest_gap_s === null) return null;
  if (kind === 'read' && series.kinds.at(-1)?.kind !== 'read') return null;
  return { time: series.worst.longest_gap_s, censored: series.kinds.some((row) => row.is_lower_bound) };
}

/** How long the longest gap could be, where it is a lower bound although the run recovered. */
function possibleGapS(runId: string, { series, courses }: RunResults): number | undefined {
  const kinds = series.get(runId)?.kinds ?? [];
  if (!kinds.some((row) => row.is_lower_bound) || kinds.some((row) => row.ends_at_zero)) return undefined;
  return Math.max(...(courses.get(runId) ?? []).map(({ gaps }) => gaps.possibleS)) || undefined;
}

function lostWrites(impact: RunImpact | undefined): number | null {
  // If some writes could not be read back, finding no loss does not show that there was none.
  if (impact?.lost_writes === 0 && impact.unreadable_writes) return null;
  return impact?.lost_writes ?? null;
}

function failedRuns(summary: ConfigurationSummary): MeasuredValues[] {
  const runs: MeasuredValues[] = [];
  for (const { run, kind, cause } of summary.excluded) {
    if (cause === 'unconfirmed') continue;
    runs.push({ ...withoutValues(summary, run, kind), failure: cause });
  }
  return runs;
}

function withoutValues(summary: ConfigurationSummary, run: Trial, kind: Kind): MeasuredValues {
  return {
    served: null,
    onTime: null,
    lost_writes: null,
    ...eachOf(TIME_METRICS, () => null),
    censored: [],
    configuration: summary,
    run_id: run.run_id,
    block: run.in_block,
    kind,
  };
}

function eachOf<M extends TimeMetric, T>(metrics: readonly M[], compute: (metric: M) => T): Record<M, T> {
  const entries = metrics.map((metric) => [metric, compute(metric)]);
  return Object.fromEntries(entries);
}
