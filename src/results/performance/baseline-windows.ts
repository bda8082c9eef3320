// Measures a baseline in the same seconds as its fault. A healthy run is not steady: a checkpoint in those
// seconds raises its p99 there, and would otherwise look like an effect of the fault.

import { groupBy } from '../../common/group.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { cached, type Queryable } from '../core/query.js';
import { loadCurveKey } from '../derived/baseline.js';
import { type MeasuredConfiguration, measuredConfigurations } from '../derived/counted-runs.js';
import type { Trial } from '../derived/trials.js';
import { type SeriesSummary, seriesByRun } from '../runs/series-summary.js';
import { MIN_COVERAGE } from '../service-levels.js';
import { baselineOnSameMachine } from './machine-baseline.js';
import { type Measured, measuredByRun, measuredInWindow, type WindowPair } from './measured.js';
import { hasOutage } from './notes.js';
import { USUAL_METRICS } from './table.js';

export interface MatchedBaseline {
  fault: MeasuredConfiguration;
  baseline: MeasuredConfiguration;
  /** Of each run of the baseline, and each operation type. */
  measurements: Measured[];
  /** Whether some run was not measured in the fault's window, and so counts as a whole. */
  lacksWindow: boolean;
}

/** The configurations that have rows in `performance`. */
export const configurationsWithRows = cached(async (data): Promise<MeasuredConfiguration[]> => {
  const measurements = await measuredByRun(data);
  const candidates = await measuredConfigurations(data);
  return candidates.filter(({ trials }) => trials.some((run) => measurements.has(run.run_id)));
});

/** Has an entry for each fault that has a baseline. */
export const matchedBaselines = cached(async (data): Promise<MatchedBaseline[]> => {
  const configurations = await configurationsWithRows(data);
  const matches: MatchedBaseline[] = [];
  for (const fault of configurations) {
    const baseline = baselineOnSameMachine(fault, configurations);
    if (baseline) matches.push(await matchBaseline(data, fault, baseline));
  }
  return matches;
});

async function matchBaseline(
  data: Queryable,
  fault: MeasuredConfiguration,
  baseline: MeasuredConfiguration,
): Promise<MatchedBaseline> {
  const own = await measuredByRun(data);
  const series = await seriesByRun(data);
  const faultRuns = fault.trials.filter(({ run_id }) => own.has(run_id));
  const pairs = pairTrials(baseline.trials, faultRuns).filter(
    (pair) =>
      !spansWholeRun(pair) &&
      hasWindow(pair.faulty, own.get(pair.faulty.run_id) ?? [], series.get(pair.faulty.run_id)),
  );
  const inWindow = await measuredInWindow(data, pairs);
  return {
    fault,
    baseline,
    measurements: baseline.trials.flatMap(({ run_id }) => inWindow.get(run_id) ?? own.get(run_id) ?? []),
    lacksWindow: pairs.some(({ healthy }) => own.has(healthy.run_id) && !inWindow.has(healthy.run_id)),
  };
}

/** The times of an imported fault can differ between trials, so each healthy run takes those of one trial. */
function pairTrials(healthyRuns: readonly Trial[], faultRuns: readonly Trial[]): WindowPair[] {
  const healthyTrials = new Set(healthyRuns.map(({ trial }) => trial));
  const byTrial = groupBy(faultRuns, ({ trial }) => trial);
  const unpaired = faultRuns.filter(({ trial }) => !healthyTrials.has(trial));
  const spare = unpaired.length > 0 ? unpaired : faultRuns;
  return healthyRuns.flatMap((healthy, index) => {
    const faulty = byTrial.get(healthy.trial)?.[0] ?? spare[index % spare.length];
    return faulty ? { healthy, faulty } : [];
  });
}

const isSteady = ({ from_s, to_s, duration_s }: Trial): boolean => from_s <= 0 && to_s >= duration_s;

/** Whether the fault lasts throughout, in a run about as long as the healthy one. */
function spansWholeRun({ healthy, faulty }: WindowPair): boolean {
  const lengths = [healthy.duration_s, faulty.duration_s];
  return isSteady(faulty) && Math.min(...lengths) >= MIN_COVERAGE * Math.max(...lengths);
}

/** Totals and slices have no window. Nor has a series whose totals are those that its load tool printed. */
function hasWindow(
  run: Trial,
  measurements: readonly Measured[],
  series: SeriesSummary | undefined,
): boolean {
  return measurements.some(({ kind, to_s, seconds, throughput_per_s, p50_ms, p99_ms }) => {
    const phases = series?.kinds.find((row) => row.kind === kind);
    if (!phases) return to_s !== null;
    // only a load tool's totals have percentiles
    if (isSteady(run)) return p50_ms === null && p99_ms === null;
    return throughput_per_s === phases.during_per_s && seconds !== null && seconds < phases.seconds;
  });
}

/**
 * The numbers in the rows of `performance`, by run ID. A baseline has the window that most of its faults
 * have, so that their ratios are one mean of that table divided by another.
 */
export const rowMeasurements = cached(async (data): Promise<ReadonlyMap<string, Measured[]>> => {
  const byRun = new Map(await measuredByRun(data));
  const byBaseline = groupBy(await matchedBaselines(data), ({ baseline }) => baseline);
  const configurations = await configurationsWithRows(data);
  // The other points of a load curve cover their whole runs, so a baseline among them must too.
  const otherPoints = configurations.filter((point) => point.fault === NO_FAULT && !byBaseline.has(point));
  const loadCurves = new Set(otherPoints.map(loadCurveKey));

  for (const [baseline, matches] of byBaseline) {
    if (loadCurves.has(loadCurveKey(baseline))) continue;
    const measurements = inCommonestWindow(matches);
    if (measurements.some((inWindow) => lacksStatistic(inWindow, byRun.get(inWindow.run_id) ?? []))) continue;
    for (const [runId, ofRun] of groupBy(measurements, ({ run_id }) => run_id)) byRun.set(runId, ofRun);
  }
  return byRun;
});

/** Older datasets have fewer statistics for a window than for a whole run, and so do time series. */
function lacksStatistic(inWindow: Measured, ofRun: readonly Measured[]): boolean {
  const whole = ofRun.find(({ kind }) => kind === inWindow.kind);
  const statistics = ['failed_per_s', ...USUAL_METRICS] as const;
  return statistics.some((statistic) => inWindow[statistic] === null && whole?.[statistic] !== null);
}

/** Outages only count if there is no other fault, because figures show no ratio for them. The longer window wins a tie. */
function inCommonestWindow(matches: readonly MatchedBaseline[]): Measured[] {
  const withRatios = matches.filter(({ fault }) => !hasOutage(fault));
  const candidates = (withRatios.length > 0 ? withRatios : matches).map(({ measurements }) => measurements);
  const longestFirst = candidates.toSorted((a, b) => (b[0]?.seconds ?? 0) - (a[0]?.seconds ?? 0));
  const groups = [...groupBy(longestFirst, windowKey).values()];
  return groups.toSorted((a, b) => b.length - a.length)[0]?.[0] ?? [];
}

/** Equal if two lists of a baseline's measurements cover the same seconds. */
export function windowKey(measurements: readonly Measured[]): string {
  return measurements.map(({ from_s, to_s, seconds }) => [from_s, to_s, seconds]).join();
}
