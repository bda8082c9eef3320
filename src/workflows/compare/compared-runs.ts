// The values of each run, with every latency that is compared.

import { groupBy } from '../../common/group.js';
import type { Queryable } from '../../results/core/query.js';
import { impactByRun } from '../../results/derived/impacts.js';
import { latencyMeasure } from '../../results/performance/latency-measures.js';
import { type MeasuredRow, measuredByRun, withMeasurements } from '../../results/performance/measured.js';
import { hasOutage } from '../../results/performance/notes.js';
import { type Latency, outsideLatencies } from '../../results/performance/outside-latencies.js';
import { inWindowOf, type MeasuredValues, runMetrics } from '../../results/performance/run-measures.js';
import { type ConfigurationSummary, countUnbounded } from '../../results/performance/summaries.js';
import { LATENCY_STATISTICS } from '../../results/performance/table.js';
import { FURTHER_COLUMNS } from '../../vocabulary/percentiles.js';
import type { Point } from './measures.js';

export type ComparedRun = Omit<MeasuredValues, 'censored'> &
  Omit<Point, 'side' | 'condition'> &
  Required<Pick<Point, 'censored'>>;

/** Returns an entry for each run and operation type, including the runs that failed. */
export async function comparedRuns(data: Queryable): Promise<ComparedRun[]> {
  const measurements = await measuredByRun(data);
  const outside = groupBy(await outsideLatencies(data), ({ run_id, kind }) => `${run_id}\n${kind}`);
  const impacts = await impactByRun(data);
  const allRows = [...measurements.values()].flat();
  const recorded = FURTHER_COLUMNS.filter((column) => allRows.some((row) => row[column] != null));
  return (await runMetrics(data)).map((run) => {
    const { run_id, kind, configuration, failure } = run;
    const stored = configuration.rows.find((trial) => trial.run_id === run_id);
    if (failure || !stored) return run;
    const row = withMeasurements(stored, measurements.get(run_id));
    // a closed loop sends nothing during an outage, so its percentiles would hide it
    const hidesOutage = hasOutage(configuration) && configuration.arrivals !== 'open';
    const ofWindow = withPercentiles(run, row, hidesOutage ? [] : recorded);
    return {
      ...withLatencies(ofWindow, outside.get(`${run_id}\n${kind}`) ?? []),
      hasUnreadableWrites: Boolean(impacts.get(run_id)?.unreadable_writes),
      hasLatency: LATENCY_STATISTICS.some((statistic) => row[statistic] != null),
    };
  });
}

/** Returns a run of a fault's baseline with its speed in the window of that fault. */
export function asBaselineOf(fault: ConfigurationSummary, run: ComparedRun): ComparedRun {
  const row = fault.baselineRows.find(({ run_id }) => run_id === run.run_id);
  if (!row) return run;
  const recorded = FURTHER_COLUMNS.filter((column) => column in run);
  return withPercentiles(inWindowOf(fault, { ...run, censored: [] }), row, recorded);
}

/** A percentile that falls on failed requests counts as if they had waited for the whole window. */
function withPercentiles(run: ComparedRun, row: MeasuredRow, columns: typeof FURTHER_COLUMNS): ComparedRun {
  const unbounded = columns.filter((column) => countUnbounded({ rows: [row] }, column) > 0);
  const windowMs = row.seconds === null ? null : 1000 * row.seconds;
  const values = columns.map((column) => [column, unbounded.includes(column) ? windowMs : row[column]]);
  return { ...run, ...Object.fromEntries(values), censored: [...run.censored, ...unbounded] };
}

function withLatencies(run: ComparedRun, latencies: readonly Latency[]): ComparedRun {
  const known = LATENCY_STATISTICS.filter((statistic) => run[latencyMeasure('', statistic)] != null);
  const needless = known.map((statistic) => latencyMeasure('typical_', statistic));
  const added = latencies.filter(({ measure }) => !needless.includes(measure));
  return { ...run, ...Object.fromEntries(added.map(({ measure, ms }) => [measure, ms])) };
}
