import { groupBy } from '../../common/group.js';
import { naturalOrder } from '../../common/natural-order.js';
import { inSystemOrder } from '../../results/core/system-order.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { hasRatios } from '../../results/performance/harm.js';
import { withPlaceNames } from '../../results/performance/names.js';
import { compareDetails } from '../../results/performance/order.js';
import {
  type ConfigurationSummary,
  configurationSummaries,
  countUnbounded,
  isMeasured,
} from '../../results/performance/summaries.js';
import {
  LATENCY_STATISTICS,
  type LatencyStatistic,
  type Statistic,
} from '../../results/performance/table.js';
import { NO_FAULT, severityRank } from '../../vocabulary/faults.js';
import { NOTE_SEPARATOR } from '../../vocabulary/notes.js';
import { isFurtherPercentile } from '../../vocabulary/percentiles.js';
import { formatFailedRequests, formatNoTrials } from '../failed-runs.js';
import { configurationLabel, faultLabels } from '../labels.js';
import { NOT_MEASURED } from '../measures.js';
import { formatFault, joinWithCommas, LATENCY_LABELS, number } from '../phrases.js';
import { formatRatio, ratioUnitOf } from '../ratio.js';
import type { FindingsRow, FindingsTable } from './table.js';

const LATENCY_NOTE =
  'Mean latency covers successful requests only. A percentile counts the others as the slowest, and says “failed” if it falls on one of them. Imported totals are shown as their load tool reported them.';

const MEANS_NOTE = 'Each value is the mean over the rows of a configuration in the table `performance`';
const RATIOS_NOTE =
  'Each value is a ratio from the table `performance_summary`: the mean with a fault, divided by that of its baseline. Throughput is a percentage and latency a factor, so 100% or 1× is no change. Its 95% confidence interval is in brackets; a single trial has none.';
const OUTAGE_NOTE =
  'The loss of a leader at a known time during a run is an outage, and is not in this table.';

export const meansTable: FindingsTable = {
  title: 'Throughput and latency of each configuration',
  about: `${MEANS_NOTE}: while the fault lasted, and without the phase that fills the store. A baseline covers the same seconds as most of its faults. “per second” counts the requests that succeeded, however late. ${LATENCY_NOTE}`,
  aboutImported: `${MEANS_NOTE}. ${LATENCY_NOTE}`,
  rows: async (data) => {
    const all = (await configurationSummaries(data)).toSorted(byRoleAndFault);
    const latencies = shownLatencies(all);
    return all.map((one) => ({ ...meanCells(one, latencies), note: noteCell(one) }));
  },
};

export const ratiosTable: FindingsTable = {
  title: 'Performance relative to the baseline',
  about: `${RATIOS_NOTE} The baseline has the same load and no fault, and is measured in the same seconds. “Injector only” is the overhead of a fault injector that is set to do nothing. ${LATENCY_NOTE} ${OUTAGE_NOTE}`,
  aboutImported: `${RATIOS_NOTE} The baseline has the same parameters and no fault. ${LATENCY_NOTE} ${OUTAGE_NOTE}`,
  rows: async (data) => {
    const all = (await configurationSummaries(data)).filter(hasRatios).sort(byRoleAndFault);
    const labelOf = distinctFaultLabels(all);
    const latencies = shownLatencies(all).filter(
      (name) => name !== 'p50_ms' || all.some(({ means }) => means.p50_ms && !means.mean_ms),
    );
    return all.map((one) => ({
      fault: labelOf(one),
      target: one.target_role,
      operation: `${one.kind}s`,
      trials: one.rows.length,
      throughput: shareCell(one, 'throughput_per_s'),
      ...Object.fromEntries(latencies.map((name) => [LATENCY_LABELS[name], shareCell(one, name)])),
      note: noteCell(one),
    }));
  },
};

/** A further percentile gets a column if a configuration has it in place of p99, as with sysbench's p95. */
export function shownLatencies(all: readonly ConfigurationSummary[]): LatencyStatistic[] {
  const withoutP99 = all.filter(
    (summary) => !summary.means.p99_ms && countUnbounded(summary, 'p99_ms') === 0,
  );
  return LATENCY_STATISTICS.filter(
    (name) => !isFurtherPercentile(name) || withoutP99.some(({ means }) => means[name]),
  );
}

function meanCells(one: ConfigurationSummary, latencies: readonly LatencyStatistic[]): FindingsRow {
  const cell = (name: Statistic) => {
    const mean = one.means[name];
    return formatFailed(one, name) ?? (mean ? number(mean.value) : NOT_MEASURED);
  };
  return {
    configuration: configurationLabel(one),
    operation: `${one.kind}s`,
    trials: one.rows.length,
    'per second': cell('throughput_per_s'),
    'failed per second': cell('failed_per_s'),
    ...Object.fromEntries(latencies.map((name) => [`${LATENCY_LABELS[name]}, ms`, cell(name)])),
  };
}

/** No fault comes first, then the leader, and each fault from its mildest level. */
export function byRoleAndFault(a: Configuration, b: Configuration): number {
  return (
    Number(b.fault === NO_FAULT) - Number(a.fault === NO_FAULT) ||
    b.target_role.localeCompare(a.target_role, 'en') ||
    naturalOrder(formatFault(a.fault), formatFault(b.fault)) ||
    severityRank(a.fault, a.severity) - severityRank(b.fault, b.severity) ||
    compareDetails(a, b) ||
    (a.workers ?? 0) - (b.workers ?? 0) ||
    inSystemOrder(a, b)
  );
}

function shareCell(one: ConfigurationSummary, name: Statistic): string {
  const share = one.ratios[name];
  const ofBaseline = formatFailed({ rows: one.baselineRows }, name);
  if (ofBaseline) return `baseline ${ofBaseline}`;
  return formatFailed(one, name) ?? (share ? formatRatio(share, ratioUnitOf(name)) : NOT_MEASURED);
}

/** Stands in place of a percentile that falls on requests which did not succeed. */
export function formatFailed(one: Pick<ConfigurationSummary, 'rows'>, name: Statistic): string | undefined {
  const failed = countUnbounded(one, name);
  if (failed === 0) return undefined;
  return failed === one.rows.length ? 'failed' : `failed in ${failed} of ${one.rows.length} trials`;
}

function noteCell(mean: ConfigurationSummary): string | null {
  if (!isMeasured(mean)) return formatNoTrials(mean);
  return [formatFailedRequests(mean), ...mean.notes].filter(Boolean).join(NOTE_SEPARATOR) || null;
}

/** Settings that the usual label does not tell apart, such as those of two sessions, also get their variants. */
function distinctFaultLabels(all: readonly ConfigurationSummary[]): (one: ConfigurationSummary) => string {
  const labelOf = faultLabels(all);
  const keyOf = (one: ConfigurationSummary) => [labelOf(one), one.target_role, one.kind].join('\n');
  const byKey = groupBy(all, keyOf);
  return (one) =>
    byKey.get(keyOf(one))?.length === 1
      ? labelOf(one)
      : joinWithCommas(labelOf(one), withPlaceNames(one.variant ?? one.setting, one));
}
