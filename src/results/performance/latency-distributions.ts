import { groupBy } from '../../common/group.js';
import { CONTROL_FAULT, NO_FAULT } from '../../vocabulary/faults.js';
import { type Estimate, geometricEstimate } from '../core/interval.js';
import { cached, MissingData, type Queryable } from '../core/query.js';
import { hasTotals } from '../core/run-filters.js';
import { baselineOf, isZeroLevel } from '../derived/baseline.js';
import type { Configuration } from '../derived/configurations.js';
import type { Kind } from '../derived/find-service-levels.js';
import { causesLeaderLoss } from '../derived/leader-losses.js';
import { NAMED_SHARES, STORED_SHARES } from '../latencies.js';
import { baselineOnSameMachine } from './machine-baseline.js';
import { type ConfigurationSummary, configurationSummaries, isMeasured } from './summaries.js';

/** The latency of successful reads, or writes, during a fault or without one. */
export interface Latencies extends Configuration {
  kind: Kind;
  /** The percentiles, from the shortest latency to the longest. `ms` is the geometric mean over the trials. */
  points: { share: number; ms: Estimate }[];
}

export interface Distribution extends ConfigurationSummary {
  /** Empty if a trial has no latencies. */
  cdf: Latencies['points'];
  /** The points of `cdf` beyond which every trial has a request. */
  tail: Latencies['points'];
  /** The same operation type and load without a fault. */
  baseline: Distribution | null;
}

/** The percentiles of each run during its fault. Without a fault, or if the time of the fault is unknown, the whole run counts. */
const percentilesByRun = cached(async (data) => {
  const rows = await data.query<{ run_id: string; kind: Kind; share: number; ms: number; n: number | null }>(
    `SELECT run_id, kind, share, greatest(since_due_ns / 1e6, 1e-6) AS ms, n::DOUBLE AS n
     FROM latencies JOIN runs USING (run_id)
     QUALIFY latencies.part = if(fault <> '${NO_FAULT}' AND inject_at_s IS NOT NULL AND bool_or(latencies.part <> 'all') OVER (PARTITION BY run_id), 'during', 'all')`,
  );
  const byRun = groupBy(rows, ({ run_id }) => run_id);
  return (run: string, kind: Kind) =>
    new Map(
      byRun
        .get(run)
        ?.filter((row) => row.kind === kind)
        .map((row) => [row.share, row]),
    );
});

/**
 * Returns a function that finds the percentiles of latency of a configuration.
 * @param minSlower a percentile is left out if fewer than this many requests of a trial took longer
 */
export async function percentileFinder(data: Queryable, shares: readonly number[], minSlower: number) {
  const percentilesOf = await percentilesByRun(data);
  return ({ trials }: Configuration, kind: Kind): Latencies['points'] => {
    const ofTrials = trials.map(({ run_id }) => percentilesOf(run_id, kind));
    return shares.flatMap((share) => {
      const values = ofTrials.flatMap((percentiles) => {
        const row = percentiles.get(share);
        // the margin allows for rounding: 10 * (1 - 0.9) is just below 1
        return row && (row.n ?? Infinity) * (1 - share) >= minSlower - 1e-9 ? [row.ms] : [];
      });
      return values.length === trials.length ? [{ share, ms: geometricEstimate(values) }] : [];
    });
  };
}

/**
 * The latency during each fault, and in the comparable runs without a fault. A closed loop has no curve if the fault takes the leader away.
 * Its workers send nothing while they wait, so hardly any request would show the outage.
 * @throws MissingData if no fault has a curve and a baseline
 */
export const latencyDistributions = cached(async (data): Promise<Distribution[]> => {
  const shares = STORED_SHARES.filter((share) => share < 1);
  const cdfOf = await percentileFinder(data, shares, 0);
  const tailOf = await percentileFinder(data, shares, 1);
  const all = (await configurationSummaries(data)).map((mean): Distribution => {
    const withoutCurve = { ...mean, baseline: null, cdf: [], tail: [] };
    const hidesOutage = mean.arrivals !== 'open' && causesLeaderLoss(mean);
    if (hidesOutage || !isMeasured(mean)) return withoutCurve;
    return { ...withoutCurve, cdf: cdfOf(mean, mean.kind), tail: tailOf(mean, mean.kind) };
  });
  const faults = all
    .filter((mean) => mean.fault !== NO_FAULT && mean.fault !== CONTROL_FAULT && !isZeroLevel(mean))
    .map((fault) => {
      const healthy = all.filter(
        (mean) => mean.fault === NO_FAULT && mean.kind === fault.kind && isMeasured(mean),
      );
      return {
        ...fault,
        baseline: baselineOnSameMachine(fault, healthy) ?? baselineOf(fault, healthy) ?? null,
      };
    });
  if (faults.some((fault) => fault.baseline && hasCurve(fault))) return faults;
  throw new MissingData(
    (await hasTotals(data))
      ? 'no latencies of single requests under a fault, only totals'
      : 'no usable run with a fault on the leader or a follower, or no run without a fault to compare with',
  );
});

export const hasCurve = ({ cdf }: Distribution): boolean => cdf.length > 0;

/** Whether a fault's curve covers only a part of its run. The curve of its baseline always covers the whole run. */
export function coversPartOfRun({ trials }: Pick<Distribution, 'trials'>): boolean {
  return trials.some(({ from_s, to_s, duration_s }) => from_s > 0 || to_s < duration_s);
}

/** The p99 with the fault and without, in the same seconds. With fewer than 100 requests, it is the highest usual percentile that both have. */
export function tailComparison(
  fault: Distribution,
): Record<'share' | 'ms' | 'baselineMs', number> | undefined {
  const usual = fault.tail.filter(({ share }) => share <= 0.99 && NAMED_SHARES.includes(share));
  const baselineTail = coversPartOfRun(fault) ? baselineTailInWindow(fault) : fault.baseline?.tail;
  const pairs = usual.flatMap(({ share, ms }) => {
    const healthy = baselineTail?.find((point) => point.share === share);
    return healthy ? { share, ms: ms.value, baselineMs: healthy.ms.value } : [];
  });
  return pairs.at(-1);
}

/** Of a window, only the median and the p99 are stored. */
function baselineTailInWindow({ baselineRows }: Distribution): Latencies['points'] {
  return (
    [
      [0.5, 'p50_ms'],
      [0.99, 'p99_ms'],
    ] as const
  ).flatMap(([share, statistic]) => {
    const values = baselineRows.flatMap((row) => row[statistic] || []);
    const isComplete = values.length > 0 && values.length === baselineRows.length;
    return isComplete ? { share, ms: geometricEstimate(values) } : [];
  });
}

/** The ratio of `tailComparison`, to rank faults. 0 if it is not known. */
export function tailRatio(fault: Distribution): number {
  const tail = tailComparison(fault);
  return tail ? tail.ms / tail.baselineMs : 0;
}
