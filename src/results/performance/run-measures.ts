// The values of each run by which two datasets are compared: its row of `performance`, and its outage.

import { cached, orEmpty } from '../core/query.js';
import { isOwnLoad } from '../core/run-filters.js';
import { KINDS, type Kind, serviceLevelFinder } from '../derived/find-service-levels.js';
import { impactByRun } from '../derived/impacts.js';
import { leaderLosses, losesLeaderOrPeer } from '../derived/leader-losses.js';
import type { Trial } from '../derived/trials.js';
import { type SeriesSummary, seriesByRun } from '../runs/series-summary.js';
import { hasOutage } from './notes.js';
import { type ConfigurationSummary, configurationSummaries, countUnbounded } from './summaries.js';
import type { LatencyStatistic, PerformanceRow } from './table.js';

type LatencyMeasure = 'mean_ms' | 'median_ms' | 'p99_ms';
type OutageMeasure = 'disruption_s' | 'downtime_s' | 'longest_gap_s' | 'first_write_s' | 'back_s';
type TimeMeasure = LatencyMeasure | OutageMeasure;

/** The reads, or the writes, of a run. The measures of an outage stand with its writes, or with the last operation type of an own load. */
export interface MeasuredValues extends Record<TimeMeasure, number | null> {
  configuration: ConfigurationSummary;
  run_id: string;
  block: string;
  kind: Kind;
  /** Successful requests per second. */
  served: number | null;
  /** In an open loop, the fraction of requests that succeeded within 1 s of when they were due. */
  onTime: number | null;
  lost_writes: number | null;
  /** The times that are only lower bounds, because the fault or the run ended before the wait did. */
  censored: readonly TimeMeasure[];
  /** For a time series: the precision of its gap. */
  step_s?: number | undefined;
  /** Set if the run failed. It then has no values. */
  failure?: 'system' | 'toolkit';
}

const NO_VALUES = {
  served: null,
  onTime: null,
  lost_writes: null,
  mean_ms: null,
  median_ms: null,
  p99_ms: null,
  disruption_s: null,
  downtime_s: null,
  longest_gap_s: null,
  first_write_s: null,
  back_s: null,
  censored: [],
};

type Time = { time: number | null; censored: boolean } | null | undefined;

export const measures = cached(async (data): Promise<MeasuredValues[]> => {
  const serviceLevelOf = await serviceLevelFinder(data);
  const recoveries = (await orEmpty(leaderLosses(data))).flatMap((loss) => loss.recovered);
  const recoveryByRun = new Map(recoveries.map((recovery) => [recovery.run, recovery]));
  const impacts = await impactByRun(data);
  const seriesOfRuns = await seriesByRun(data);

  const measureRun = (
    configuration: ConfigurationSummary,
    trial: Trial,
    row: PerformanceRow,
  ): MeasuredValues | [] => {
    const { kind, run_id } = row;
    const [isOpen, isOwn] = [trial.arrivals === 'open', isOwnLoad(trial)];
    const level = serviceLevelOf(trial, kind);
    // a run says nothing about requests that were never due. But an own load may have stopped, which its downtime shows
    if (level && isOpen && !level.offered && !isOwn) return [];
    const { firstWrite, back } = (kind === 'write' ? recoveryByRun.get(run_id) : undefined) ?? {};
    const impactKind = isOwn ? KINDS.findLast((other) => serviceLevelOf(trial, other)) : 'write';
    const impact = kind === impactKind ? impacts.get(run_id) : undefined;
    const outage = (time: number | null | undefined) =>
      time == null ? null : { time, censored: impact?.recovered === false };
    const mayHaveOutage = firstWrite || isOwn || losesLeaderOrPeer(configuration);
    const series = seriesOfRuns.get(run_id);
    const gapOfRequests = isOwn && !isOpen ? outage(impact?.longest_gap_s) : null;
    const times: Record<TimeMeasure, Time> = {
      mean_ms: latency(configuration, row, 'mean_ms'),
      median_ms: latency(configuration, row, 'p50_ms'),
      p99_ms: latency(configuration, row, 'p99_ms'),
      disruption_s: mayHaveOutage ? outage(impact?.disruption_s) : null,
      downtime_s: mayHaveOutage ? outage(impact?.downtime_s) : null,
      longest_gap_s: gapOfSeries(series, kind) ?? gapOfRequests,
      first_write_s: firstWrite,
      back_s: back,
    };
    const names = Object.keys(times) as TimeMeasure[];
    const values = Object.fromEntries(names.map((name) => [name, times[name]?.time ?? null]));
    return {
      configuration,
      run_id,
      block: trial.in_block,
      kind,
      ...(values as Record<TimeMeasure, number | null>),
      step_s: series?.worst.step_s,
      served: row.throughput_per_s,
      onTime: level && isOpen ? (level.within_1s ?? 0) / (level.offered || 1) : null,
      // that none was lost is not known of writes that could not be read
      lost_writes:
        impact?.lost_writes === 0 && impact.unreadable_writes ? null : (impact?.lost_writes ?? null),
      censored: names.filter((name) => times[name]?.censored),
    };
  };
  return (await configurationSummaries(data)).flatMap((mean) => [
    ...mean.rows.flatMap((row, i) => measureRun(mean, mean.trials[i]!, row)),
    ...failedRuns(mean),
  ]);
});

function gapOfSeries(series: SeriesSummary | undefined, kind: Kind): Time {
  if (!series || (kind === 'read' && series.kinds.at(-1)?.kind !== 'read')) return null;
  const mayBeInMissingRows = series.kinds.some((row) => row.is_lower_bound && !row.ends_at_zero);
  const censored = series.kinds.some((row) => row.ends_at_zero);
  return mayBeInMissingRows ? null : { time: series.worst.longest_gap_s, censored };
}

function failedRuns(configuration: ConfigurationSummary): MeasuredValues[] {
  return configuration.excluded.flatMap(({ run, kind, cause }) =>
    cause === 'unconfirmed'
      ? []
      : { ...NO_VALUES, configuration, run_id: run.run_id, block: run.in_block, kind, failure: cause },
  );
}

function latency(
  configuration: ConfigurationSummary,
  row: PerformanceRow,
  statistic: LatencyStatistic,
): Time {
  // a closed loop sends nothing during an outage, and a mean leaves out the requests that failed in it
  if (hasOutage(configuration) && (configuration.arrivals !== 'open' || statistic === 'mean_ms')) return null;
  if (row[statistic] !== null) return { time: row[statistic], censored: false };
  if (countUnbounded(configuration, statistic) === 0) return null;
  // requests that never succeeded count as if they had waited for the whole window
  return { time: row.seconds && 1000 * row.seconds, censored: true };
}
