// Decides which ratios are evidence of what a fault costs, and which of them show harm.

import { CONTROL_FAULT } from '../../vocabulary/faults.js';
import { NOTES } from '../../vocabulary/notes.js';
import { isFurtherPercentile, PERCENTILE_COLUMNS } from '../../vocabulary/percentiles.js';
import { cached } from '../core/query.js';
import { isTokenDelay, isZeroLevel } from '../derived/baseline.js';
import { countExcluded } from '../performance/excluded-runs.js';
import { failedFraction, hasRatios } from '../performance/harm.js';
import { type Measured, type MeasuredRow, measuredByRun, withMeasurements } from '../performance/measured.js';
import { peakComparisons } from '../performance/peaks.js';
import type { RatioEstimate } from '../performance/ratio.js';
import {
  type ConfigurationSummary,
  configurationSummaries,
  isMeasured,
  ratioOf,
} from '../performance/summaries.js';
import type { Effect } from './finding.js';

type Measurements = ReadonlyMap<string, Measured[]>;

/** A ratio this close to 1 is no finding. */
export const MAX_HARMLESS_CHANGE = 0.1;
const MAX_HEALTHY_FAILURES = 0.05;
/** The first that shows harm is reported. */
export const LATENCIES = [...new Set(['p99_ms', 'mean_ms', ...PERCENTILE_COLUMNS] as const)];

type Objection = 'no effect' | 'unhealthy baseline' | 'shared disk';

/** Why the ratios of a configuration are no evidence. */
export function objectionTo(summary: ConfigurationSummary): Objection | undefined {
  const missed = isMeasured(summary)
    ? summary.trials.every(({ fault_confirmed }) => fault_confirmed === false)
    : countExcluded(summary, 'unconfirmed') > 0;
  if (missed) return 'no effect';
  if (failedFraction({ rows: summary.baselineRows }) > MAX_HEALTHY_FAILURES) return 'unhealthy baseline';
  return summary.notes.includes(NOTES.sharedDisk) ? 'shared disk' : undefined;
}

/** The injector alone is no fault. */
export function isInjected(summary: ConfigurationSummary): boolean {
  return summary.fault !== CONTROL_FAULT && !isZeroLevel(summary) && !isTokenDelay(summary);
}

/** Every ratio of the faults and of the controls, the most harmful first. */
export const effectsOf = cached(async (data): Promise<Effect[]> => {
  const measurements = await measuredByRun(data);
  const effects = (await configurationSummaries(data))
    .filter((summary) => hasRatios(summary))
    .flatMap((summary) => ownEffects(summary, measurements));
  // a curve that never saturated may have a higher peak
  for (const peaks of await peakComparisons(data))
    if (!peaks.unsaturated.includes(peaks.points))
      effects.push({ configuration: peaks.peak, metric: 'throughput_per_s', ratio: peaks.ratio, peaks });
  return effects.sort((a, b) => factorOf(b) - factorOf(a) || 0);
});

function ownEffects(configuration: ConfigurationSummary, measurements: Measurements): Effect[] {
  const served = configuration.arrivals === 'open' ? servedRatio(configuration, measurements) : null;
  const ratios = { ...configuration.ratios, served };
  // beside a p99, the further percentiles would only add chances for noise
  const latencies = LATENCIES.filter((name) => !(ratios.p99_ms && isFurtherPercentile(name)));
  const metrics = [served ? 'served' : 'throughput_per_s', ...latencies] as const;
  return metrics.flatMap((metric) => {
    const ratio = ratios[metric];
    return ratio ? { configuration, metric, ratio } : [];
  });
}

/** Each run of an open loop draws its own arrivals, so its throughput varies by chance. Null for runs that only have totals. */
function servedRatio(
  { rows, baselineRows }: ConfigurationSummary,
  measurements: Measurements,
): RatioEstimate | null {
  const asServed = (row: MeasuredRow) => ({ ...row, throughput_per_s: row.served_fraction ?? null });
  const own = rows.map((row) => withMeasurements(row, measurements.get(row.run_id)));
  return ratioOf({ rows: own.map(asServed) }, { rows: baselineRows.map(asServed) }, 'throughput_per_s');
}

export function isRate({ metric }: Pick<Effect, 'metric'>): boolean {
  return metric === 'throughput_per_s' || metric === 'served';
}

/** 2 for half the throughput, or twice the latency. */
export function factorOf(effect: Effect): number {
  return isRate(effect) ? 1 / effect.ratio.value : effect.ratio.value;
}

/** Whether a ratio is over 10% worse than 1, and by a larger factor than its control among `controls` differs. */
export function showsHarm(effect: Effect, controls: readonly Effect[]): boolean {
  const { baseline } = effect.configuration;
  const control = controls.find(
    (other) => other.configuration.baseline === baseline && other.metric === effect.metric,
  );
  const controlFactor = control ? factorOf(control) : 1;
  const isLarge = Math.abs(effect.ratio.value - 1) > MAX_HARMLESS_CHANGE;
  return isLarge && factorOf(effect) > Math.max(controlFactor, 1 / controlFactor);
}
