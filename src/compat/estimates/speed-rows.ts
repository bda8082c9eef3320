// The rows of `estimates` about throughput and latency. `performance_summary` has replaced them, and has the same numbers.

import type { Queryable } from '../../results/core/query.js';
import { loadCurveKey } from '../../results/derived/baseline.js';
import type { EstimateRow } from '../../results/derived/estimates.js';
import { causesLeaderLoss } from '../../results/derived/leader-losses.js';
import { estimateRow, round } from '../../results/derived/make-estimates.js';
import { rowMeasurements } from '../../results/performance/baseline-windows.js';
import { STATISTIC_NAMES } from '../../results/performance/beside-2022.js';
import { measuredParts, testPart } from '../../results/performance/claims.js';
import { type MeasuredRow, withMeasurements } from '../../results/performance/measured.js';
import {
  type ConfigurationSummary,
  meanOverTrials,
  measuredSummaries,
  relativeTo,
} from '../../results/performance/summaries.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { summaryRows } from './summary-rows.js';

/**
 * A ratio compares a fault with its baseline, a higher load with the lowest load, or the configurations that a claim of 2022 is about.
 * A fault that takes the leader away has no rows, because they would depend on how long it lasts.
 */
export async function speedRows(data: Queryable): Promise<EstimateRow[]> {
  const measurements = await rowMeasurements(data);
  const summaries = (await measuredSummaries(data))
    .filter((summary) => !causesLeaderLoss(summary))
    .map((summary) => {
      const rows = summary.rows.map((row) => withMeasurements(row, measurements.get(row.run_id)));
      return { ...summary, rows };
    });
  const rows = summaries.flatMap((own) => {
    const summary = own.fault === NO_FAULT ? relativeToLowestLoad(own, summaries) : own;
    const served = summary.arrivals === 'open' ? onlyTimely(summary) : summary;
    const others = (['answered', 'mean_ms', 'p99_ms'] as const).flatMap((name) => summaryRows(summary, name));
    return [...summaryRows(served, 'served'), ...others];
  });
  return [...rows, ...(await claimRows(data))];
}

function relativeToLowestLoad(
  point: ConfigurationSummary,
  summaries: readonly ConfigurationSummary[],
): ConfigurationSummary {
  const curveOf = (summary: ConfigurationSummary) =>
    [summary.fault, summary.kind, summary.machine, summary.driver_role, loadCurveKey(summary)].join('\n');
  const loadOf = ({ offered_per_s, workers }: ConfigurationSummary) => offered_per_s ?? workers ?? 0;
  const curve = summaries.filter((other) => curveOf(other) === curveOf(point));
  // the same fraction of the capacity is another rate in each session
  const isOtherLoad = (other: ConfigurationSummary) =>
    other.workers !== point.workers || other.rate !== point.rate || other.session === point.session;
  const [lowest] = curve
    .filter((other) => loadOf(other) < loadOf(point) && isOtherLoad(other))
    .sort((a, b) => loadOf(a) - loadOf(b));
  return lowest ? relativeTo(point, lowest) : point;
}

/** In an open loop, `served` counts only the requests that succeeded within 1 s. */
function onlyTimely(summary: ConfigurationSummary): ConfigurationSummary {
  const timely = (row: MeasuredRow): MeasuredRow => ({ ...row, throughput_per_s: row.timely_per_s ?? null });
  const rows = summary.rows.map(timely);
  const means = { ...summary.means, throughput_per_s: meanOverTrials(rows, 'throughput_per_s') };
  const own = { ...summary, rows, means };
  return summary.baseline ? relativeTo(own, summary.baseline, summary.baselineRows.map(timely)) : own;
}

/** What the table `estimates` calls each published measure. */
const ESTIMATE_NAMES = { reads_per_s: 'answered', read_mean_ms: 'mean_ms' } as const;

/** Unlike the verdicts on the claims, these rows make do with another workload than that of 2022. */
async function claimRows(data: Queryable): Promise<EstimateRow[]> {
  const likeIn2022 = await measuredParts(data);
  const candidates = likeIn2022.length > 0 ? likeIn2022 : await measuredParts(data, () => true);
  const parts = candidates.filter((found) => found === candidates.find(({ part }) => part === found.part));
  return parts.flatMap((measured) => {
    const { claim, part, configurations } = measured;
    const [first, last] = [configurations[0], configurations.at(-1)];
    const { ours, pValue } = testPart(measured);
    if (!first || !last || !ours) return [];

    const statistic = STATISTIC_NAMES[part.measure];
    const baseline = (first.fault === NO_FAULT && last.baseline) || first;
    const divisor =
      baseline === last.baseline ? last.baselineMeans[statistic] : first.means[statistic]?.value;
    return {
      ...estimateRow(last, 'read', ESTIMATE_NAMES[part.measure], { ...ours, method: 'mean' }),
      baseline: baseline.trials[0]?.run_id ?? null,
      without: round(divisor),
      claim,
      chance: round(pValue),
    };
  });
}
