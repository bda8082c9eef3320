// The throughput of a collected run before, during and after its fault. An imported time series has its own, in `series_summary`.

import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { FILLING_WORKLOAD } from '../../vocabulary/workloads.js';
import { type Estimate, meanEstimate, sumOf } from '../core/interval.js';
import { cached } from '../core/query.js';
import { faultPeriods, marksByRun, plannedFaults, type Step, stepsOf } from './milestones.js';
import { allRuns, type Mark } from './run.js';
import type { TimeRange } from './time-series.js';

export const PHASES = ['before', 'during', 'after'] as const;

/** Successes per second, reads and writes together. A phase that is too short for a bin of `timelines` has none. */
export interface PhaseRates extends Partial<Record<(typeof PHASES)[number], number>> {
  /** Empty unless the run has several faults. */
  steps: (Step & { perS: number | undefined })[];
}

type PhaseColumn = 'source' | 'workload' | 'duration_s' | 'inject_at_s' | 'lift_at_s' | 'faults';
type StoredBin = Record<'time_s' | 'width_s' | 'ok', number>;

/** An injection takes a moment, so a phase has the bins that lie within it but for this part of their width. */
const TOLERANCE = 0.1;

/** Whether a fault began or ended under load. The workload of 2022 is left out, because it changes by itself. */
export function hasPhases(run: Pick<Row<'runs'>, PhaseColumn>): boolean {
  const timesS = [run, ...plannedFaults(run)].flatMap(({ inject_at_s, lift_at_s }) => [
    inject_at_s,
    lift_at_s,
  ]);
  const changes = timesS.some((timeS) => timeS !== null && timeS > 0 && timeS < run.duration_s);
  return changes && run.source === 'measured' && run.workload !== FILLING_WORKLOAD;
}

export const phaseRatesByRun = cached(async (data): Promise<ReadonlyMap<string, PhaseRates>> => {
  const bins = await data.query<StoredBin & { run_id: string }>(
    `SELECT run_id, time_s, width_s, ok::DOUBLE AS ok FROM timelines
     WHERE run_id IN (SELECT run_id FROM runs WHERE source = 'measured' AND inject_at_s IS NOT NULL)`,
  );
  const binsByRun = groupBy(bins, ({ run_id }) => run_id);
  const marks = await marksByRun(data);
  const rates = new Map<string, PhaseRates>();
  for (const run of await allRuns(data)) {
    const ownBins = binsByRun.get(run.run_id);
    if (!ownBins || !hasPhases(run)) continue;
    const ofRun = ratesOf(run, ownBins, marks.get(run.run_id) ?? []);
    const lacksBefore = ofRun.before === undefined && run.inject_at_s !== 0;
    if (!lacksBefore && ofRun.during !== undefined) rates.set(run.run_id, ofRun);
  }
  return rates;
});

function ratesOf(run: Row<'runs'>, bins: readonly StoredBin[], marks: readonly Mark[]): PhaseRates {
  const rateIn = (...ranges: readonly TimeRange[]): number | undefined => {
    const inside = bins.filter(({ time_s, width_s }) =>
      ranges.some(
        ([fromS, toS]) => time_s + TOLERANCE * width_s >= fromS && time_s + (1 - TOLERANCE) * width_s <= toS,
      ),
    );
    if (inside.length === 0) return undefined;
    return sumOf(inside.map(({ ok }) => ok)) / sumOf(inside.map(({ width_s }) => width_s));
  };
  const periods = faultPeriods(run, marks);
  return {
    before: rateIn([0, periods[0]?.[0] ?? 0]),
    during: rateIn(...periods),
    after: rateIn([Math.max(...periods.map(([, toS]) => toS)), run.duration_s]),
    steps: stepsOf(run, marks).map((step) => ({ ...step, perS: rateIn(step.period) })),
  };
}

/** The mean over the trials that have the rate. */
export function meanRate(
  trials: readonly PhaseRates[],
  rateOf: (rates: PhaseRates) => number | undefined,
): Estimate | undefined {
  const values = trials.flatMap((rates) => rateOf(rates) ?? []);
  return values.length > 0 ? meanEstimate(values) : undefined;
}
