import { counted } from '../../common/counted.js';
import type { Dataset } from '../../dataset/open.js';
import { openingOf } from '../../format/findings/opening.js';
import { systemLabels } from '../../format/labels.js';
import { outageTable } from '../../format/outage-table.js';
import { joinWithCommas, levelLabel, number } from '../../format/phrases.js';
import { formatRatio } from '../../format/ratio.js';
import { TABLE_FORMATS } from '../../format/tables/formats.js';
import { leaderTable } from '../../format/tables/leaders.js';
import { byRoleAndFault } from '../../format/tables/performance.js';
import { failureTable, throughputTable, totalTable } from '../../format/tables/performance-text.js';
import { phaseTable } from '../../format/tables/phases.js';
import type { Queryable } from '../../results/core/query.js';
import { repeats2022 } from '../../results/core/run-filters.js';
import {
  matchesFaultAndRole,
  matchesPublished,
  type PublishedValue,
  published,
} from '../../results/derived/published.js';
import { bySystem } from '../../results/derived/systems.js';
import { hasOutage } from '../../results/performance/notes.js';
import { type ConfigurationSummary, configurationSummaries } from '../../results/performance/summaries.js';
import { faultRunsIfAllUnusable } from '../../results/runs/unusable-faults.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';

/** Returns the tables of `summary` for the faults and their baselines, with 2022's ratios beside the reads, and the peak of each load curve. */
export async function summarise(data: Dataset): Promise<string> {
  const all = (await configurationSummaries(data)).toSorted(byRoleAndFault);
  const faults = all.filter((mean) => mean.fault !== NO_FAULT && !hasOutage(mean));
  const baselines = all.filter((mean) => faults.some(({ baseline }) => baseline === mean));
  const shown = bySystem([...new Set([...baselines, ...faults])]).flat();
  const throughput = throughputTable(shown, (mean) => ({ 'in 2022': publishedRatio(mean) }));
  const isStudy = all.some(({ workload }) => workload === SLICED_WORKLOAD);
  const phases = isStudy ? [] : [await phaseTable(data)];
  const tables = [
    await outageTable(data, (impact) => hasOutage(impact) || impact.runs.some((run) => run.disruption_s)),
    ...phases,
    await leaderTable(data),
    throughput,
    totalTable(shown),
    failureTable(all),
  ];
  const systems = bySystem(all);
  const labelOf = systemLabels(all);
  const peaks = systems.flatMap((means) => describePeak(means, systems.length > 1 ? labelOf(means[0]) : ''));
  const { table, remark } = TABLE_FORMATS.table;
  const texts = tables.filter(({ rows }) => rows.length > 0).map(table);
  return [remark((await openingOf(data)).text), ...texts, peaks.map(remark).join('')].join('\n');
}

/** 2022 measured only reads. If it had the fault only at other severities, returns the ratio of the nearest, and names that severity. */
function publishedRatio(mean: ConfigurationSummary): string | null {
  if (mean.kind !== 'read' || mean.fault === NO_FAULT || !repeats2022(mean)) return null;
  const distance = ({ severity }: PublishedValue) =>
    Math.abs(Math.log((severity ?? 1) / (mean.severity ?? 1)));
  const values = published()
    .filter((value) => value.measure === 'reads_per_s' && matchesFaultAndRole(mean, value))
    .sort((a, b) => distance(a) - distance(b));
  const same = values.find((value) => matchesPublished(mean, value));
  const nearest = same ?? values[0];
  if (!nearest) return null;
  const ratio = formatRatio({ value: nearest.ratio }, '%');
  return same ? ratio : `${ratio} at ${levelLabel({ ...nearest, severity_unit: mean.severity_unit })}`;
}

function describePeak(means: readonly ConfigurationSummary[], system: string): string[] {
  const [peak] = means
    .flatMap(({ fault, workers, kind, means: { throughput_per_s: rate } }) =>
      fault === NO_FAULT && rate && workers ? { ...rate, workers, kind } : [],
    )
    .sort((a, b) => b.value - a.value);
  if (!peak) return [];
  const { value, low, high, kind, workers } = peak;
  const interval = low === null || high === null ? '' : ` (${number(Math.max(0, low))} to ${number(high)})`;
  const subject = joinWithCommas('Without a fault', system);
  return [`${subject}: up to ${number(value)} ${kind}s/s${interval}, with ${counted(workers, 'worker')}.`];
}

/** Undefined if a run with a fault is usable, or if none was planned. */
export async function whyNoFaultWasMeasured(data: Queryable): Promise<string | undefined> {
  const runs = await faultRunsIfAllUnusable(data);
  if (runs.length === 0) return undefined;
  const reasons = runs.map(
    ({ run_id, status_reason }) =>
      `  ${run_id}: ${status_reason ?? 'no measurement shows that its fault took effect'}\n`,
  );
  return `no run with a fault is usable:\n${reasons.join('')}The dataset has these runs. Fix the problem, and add --fresh to measure again`;
}
