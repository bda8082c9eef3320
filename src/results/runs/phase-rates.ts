// The throughput of a collected run before, during and after its fault. An imported time series has its own, in `series_summary`.

import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { FILLING_WORKLOAD } from '../../vocabulary/workloads.js';
import { type Estimate, meanEstimate, sumOf } from '../core/interval.js';
import { cached } from '../core/query.js';
import { faultPeriods, marksByRun } from './milestones.js';
import { allRuns } from './run.js';
import type { TimeRange } from './time-series.js';

export const PHASES = ['before', 'during', 'after'] as const;

/** Successes per second, reads and writes together. A phase that is too short for a bin of `timelines` has none. */
export interface PhaseRates extends Partial<Record<(typeof PHASES)[number], number>> {
  /** Empty unless different faults or levels follow each other. */
  steps: (PlannedStep & { perS: number | undefined })[];
}

/** An entry of the column `faults`. */
export interface PlannedStep {
  kind: string;
  target: string;
  node?: string | undefined;
  severity: number | null;
  severity_unit: string | null;
  inject_at_s: number;
  lift_at_s: number | null;
}

type StoredBin = Record<'time_s' | 'width_s' | 'ok', number>;

/** An injection takes a moment, so a phase has the bins that lie within it but for this part of their width. */
const TOLERANCE = 0.1;

/** Whether the fault began under load. The workload of 2022 is left out, because it changes by itself. */
export function hasPhases(run: Pick<Row<'runs'>, 'source' | 'inject_at_s' | 'workload'>): boolean {
  return run.source === 'measured' && (run.inject_at_s ?? 0) > 0 && run.workload !== FILLING_WORKLOAD;
}

export const phaseRatesByRun = cached(async (data): Promise<ReadonlyMap<string, PhaseRates>> => {
  const bins = await data.query<StoredBin & { run_id: string }>(
    `SELECT run_id, time_s, width_s, ok::DOUBLE AS ok FROM timelines
     WHERE run_id IN (SELECT run_id FROM runs WHERE source = 'measured' AND inject_at_s > 0)`,
  );
  const binsByRun = groupBy(bins, ({ run_id }) => run_id);
  const marks = await marksByRun(data);
  const rates = new Map<string, PhaseRates>();
  for (const run of await allRuns(data)) {
    const ownBins = binsByRun.get(run.run_id);
    if (!ownBins || !hasPhases(run)) continue;
    const ofRun = ratesOf(run, ownBins, faultPeriods(run, marks.get(run.run_id) ?? []));
    if (ofRun.before !== undefined && ofRun.during !== undefined) rates.set(run.run_id, ofRun);
  }
  return rates;
});

function ratesOf(run: Row<'runs'>, bins: readonly StoredBin[], periods: readonly TimeRange[]): PhaseRates {
  const rateIn = (...ranges: readonly TimeRange[]): number | undefined => {
    const inside = bins.filter(({ time_s, width_s }) =>
      ranges.some(
        ([fromS, toS]) => time_s + TOLERANCE * width_s >= fromS && time_s + (1 - TOLERANCE) * width_s <= toS,
      ),
    );
    if (inside.length === 0) return undefined;
    return sumOf(inside.map(({ ok }) => ok)) / sumOf(inside.map(({ width_s }) => width_s));
  };
  const steps = stepsOf(run);
  return {
    before: rateIn([0, periods[0]?.[0] ?? 0]),
    during: rateIn(...periods),
    after: rateIn([Math.max(...periods.map(([, toS]) => toS)), run.duration_s]),
    steps: steps.map((step, index) => ({ ...step, perS: rateIn(...periods.slice(index, index + 1)) })),
  };
}

/** The faults of a run in their order, if they differ and each ends before the next begins. Otherwise empty. */
export function stepsOf({ faults }: Pick<Row<'runs'>, 'faults'>): PlannedStep[] {
  const planned: PlannedStep[] = JSON.parse(faults ?? '[]');
  for (const [index, step] of planned.entries()) {
    const previous = planned[index - 1];
    if (previous && step.target === 'same')
      planned[index] = { ...step, target: previous.target, node: previous.node };
  }
  const steps = planned.toSorted((a, b) => a.inject_at_s - b.inject_at_s);
  const differ = new Set(steps.map(({ kind, severity }) => `${kind} ${severity}`)).size > 1;
  const overlap = steps
    .slice(1)
    .some(({ inject_at_s }, i) => inject_at_s < (steps[i]?.lift_at_s ?? Infinity));
  return differ && !overlap ? steps : [];
}

/** The mean over the trials that have the rate. */
export function meanRate(
  trials: readonly PhaseRates[],
  rateOf: (rates: PhaseRates) => number | undefined,
): Estimate | undefined {
  const values = trials.flatMap((rates) => rateOf(rates) ?? []);
  return values.length > 0 ? meanEstimate(values) : undefined;
}
