import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { number } from '../../common/quantities.js';
import type { Row } from '../../dataset/schema.js';
import { copiedRuns } from '../../results/core/copies.js';
import type { Queryable } from '../../results/core/query.js';
import { statedOutageByRun } from '../../results/derived/impacts.js';
import { countExcluded, type ExclusionCause } from '../../results/performance/excluded-runs.js';
import { hasRatios } from '../../results/performance/harm.js';
import {
  type ConfigurationSummary,
  configurationSummaries,
  isMeasured,
} from '../../results/performance/summaries.js';
import type { LatencyStatistic, Metric } from '../../results/performance/table.js';
import { totalsOf } from '../../results/performance/totals.js';
import { allRuns } from '../../results/runs/run.js';
import { seriesByRun } from '../../results/runs/series-summary.js';
import { ADVICE_ON_GAIN } from '../../vocabulary/notes.js';
import { PERCENTILE_FACTS } from '../../vocabulary/percentiles.js';
import { CALIBRATION_SCENARIO } from '../../vocabulary/workloads.js';
import { formatFailedRequests, formatNoTrials } from '../failed-runs.js';
import { configurationLabel } from '../labels.js';
import { plusMinus } from '../mean.js';
import { outageTable, unmeasuredNotes } from '../outage-table.js';
import { joinWithCommas } from '../phrases.js';
import { formatRatio, ratioUnitOf } from '../ratio.js';
import { type CaptionedTable, TABLE_FORMATS, type TableFormat } from './formats.js';
import { leaderTable } from './leaders.js';
import { byRoleAndFault, formatFailed, shownLatencies } from './performance.js';
import { phaseTable } from './phases.js';
import { MAX_LISTED_RUNS, seriesTables } from './series.js';
import { statedOutagesSummary } from './stated-outages.js';
import type { FindingsRow } from './table.js';

export const EACH_RUN_NOTE = 'For the results of each run, open the same data with "npm run explore".';

/** Returns the tables of `summary`: outages, throughput, latency and failed runs, and then the runs that are in no mean. */
export async function performanceText(data: Queryable, format: TableFormat = 'table'): Promise<string> {
  const all = (await configurationSummaries(data)).toSorted(byRoleAndFault);
  const isBrief = format === 'table' && (await seriesByRun(data)).size > MAX_LISTED_RUNS;
  const tables = [
    await outageTable(data),
    await statedOutagesSummary(data),
    ...(await seriesTables(data, isBrief)),
    await phaseTable(data),
    await leaderTable(data),
    throughputTable(all),
    totalTable(all),
    latencyTable(all),
    failureTable(all),
  ];
  const remarks = [
    ...(isBrief ? [EACH_RUN_NOTE] : []),
    ...(await unmeasuredNotes(data)),
    ...(await leftOutLines(data, [
      ...all.flatMap(({ rows }) => rows),
      ...(await statedOutageByRun(data)).values(),
    ])),
  ];
  const { table, remark } = TABLE_FORMATS[format];
  return [...tables.filter(({ rows }) => rows.length > 0).map(table), ...remarks.map(remark)].join('\n');
}

const FRACTIONS_NOTE = 'A limit such as 1/2 is a fraction of what the node uses without a fault.';
const METHOD = 'mean of n trials ± 95% confidence interval';

export function throughputTable(
  all: readonly ConfigurationSummary[],
  furtherCells: (mean: ConfigurationSummary) => FindingsRow = () => ({}),
): CaptionedTable {
  const measured = havingAny(all, ['throughput_per_s']);
  const hasFailures = measured.some(({ means }) => means.failed_per_s?.value);
  const cells = (mean: ConfigurationSummary) => ({
    n: mean.means.throughput_per_s?.trials ?? 0,
    'per second': isMeasured(mean) ? meanCell(mean, 'throughput_per_s') : formatNoTrials(mean),
    relative: ratioCell(mean, 'throughput_per_s'),
    ...furtherCells(mean),
    'failed/s': hasFailures && mean.means.failed_per_s ? number(mean.means.failed_per_s.value) : null,
  });
  return {
    name: 'throughput',
    caption: `Throughput, absolute and relative to the baseline: ${METHOD}.`,
    ...rowsWithNotes(measured, cells),
  };
}

export function totalTable(all: readonly ConfigurationSummary[]): CaptionedTable {
  const caption = `Total throughput of reads and writes, absolute and relative to the baseline: ${METHOD}.`;
  return { ...throughputTable(totalsOf(all)), name: 'total-throughput', caption };
}

function latencyTable(all: readonly ConfigurationSummary[]): CaptionedTable {
  const latencies = shownLatencies(all);
  const measured = havingAny(all, latencies);
  const headingOf = (name: LatencyStatistic) => (name === 'mean_ms' ? 'mean' : PERCENTILE_FACTS[name].name);
  const hasFailures = measured.some(formatFailedRequests);
  const cells = (mean: ConfigurationSummary) => ({
    ...Object.fromEntries(latencies.map((name) => [headingOf(name), meanCell(mean, name)])),
    ...(hasFailures && { requests: formatFailedRequests(mean) || null }),
  });
  return { name: 'latency', caption: `Latency in ms: ${METHOD}.`, ...rowsWithNotes(measured, cells) };
}

/** The configurations with a value for one of these metrics. If there are any, those without a trial keep their row too. */
function havingAny(all: readonly ConfigurationSummary[], metrics: readonly Metric[]): ConfigurationSummary[] {
  const hasValue = (mean: ConfigurationSummary) => metrics.some((metric) => meanCell(mean, metric));
  return all.some(hasValue) ? all.filter((mean) => hasValue(mean) || !isMeasured(mean)) : [];
}

export function failureTable(all: readonly ConfigurationSummary[]): CaptionedTable {
  const rows = all.flatMap((mean) => {
    const failedBy = (cause: ExclusionCause) => mean.excluded.find((run) => run.cause === cause);
    const first = failedBy('system') ?? failedBy('toolkit');
    if (!first) return [];
    return {
      configuration: configurationLabel(mean),
      type: `${mean.kind}s`,
      runs: mean.rows.length + mean.excluded.length,
      system: countExcluded(mean, 'system'),
      toolkit: countExcluded(mean, 'toolkit'),
      'first reason': first.reason?.split('\n')[0] ?? null,
    };
  });
  const caption = 'Failed runs: how often the system under test failed, and how often the toolkit did.';
  return { name: 'failures', caption, rows, notes: [] };
}

function rowsWithNotes(
  all: readonly ConfigurationSummary[],
  cellsOf: (mean: ConfigurationSummary) => FindingsRow,
) {
  const { marksOf, lines } = footnotes(all);
  const rows = all.map((mean) => ({
    configuration: `${configurationLabel(mean)} ${marksOf(mean)}`.trimEnd(),
    type: `${mean.kind}s`,
    n: mean.rows.length,
    ...cellsOf(mean),
  }));
  const hasFractions = all.some(({ severity_share }) => severity_share != null);
  return { rows, notes: hasFractions ? [...lines, FRACTIONS_NOTE] : lines };
}

function meanCell(mean: ConfigurationSummary, metric: Metric): string | null {
  const estimate = mean.means[metric];
  return formatFailed(mean, metric) ?? (estimate && plusMinus(estimate));
}

function ratioCell(mean: ConfigurationSummary, metric: Metric): string | null {
  const ratio = hasRatios(mean) ? mean.ratios[metric] : null;
  return ratio && formatRatio(ratio, ratioUnitOf(metric));
}

/** Numbers the notes of some rows, because they are too long for a line of a table. */
function footnotes(all: readonly Pick<ConfigurationSummary, 'notes'>[]) {
  const distinct = [...new Set(all.flatMap(({ notes }) => notes))];
  const markOf = (note: string) => `[${distinct.indexOf(note) + 1}]`;
  return {
    marksOf: ({ notes }: Pick<ConfigurationSummary, 'notes'>) => notes.map(markOf).join(' '),
    lines: distinct.map(
      (note) => `${markOf(note)} ${note}${ADVICE_ON_GAIN.has(note) ? `: ${ADVICE_ON_GAIN.get(note)}` : ''}`,
    ),
  };
}

export async function leftOutLines(data: Queryable, used: readonly { run_id: string }[]): Promise<string[]> {
  const copies = await copiedRuns(data);
  const inMeans = new Set(used.map(({ run_id }) => run_id));
  const leftOut = (await allRuns(data)).filter(({ run_id }) => !inMeans.has(run_id));
  return [
    ...groupBy(leftOut, (run) => (copies.has(run.run_id) ? 'a copy of another run' : whyLeftOut(run))),
  ].map(
    ([why, same]) =>
      `Left out, ${counted(same.length, 'run')} (${why}): ${same.map(({ run_id }) => run_id).join(', ')}`,
  );
}

function whyLeftOut(run: Row<'runs'>): string {
  if (run.status !== 'complete') return joinWithCommas(run.status, run.status_reason);
  if (run.repeated) return 'replaced by another run';
  if (run.scenario === CALIBRATION_SCENARIO) return 'only measured the capacity';
  if (run.fault_confirmed === false) return 'the fault was not confirmed';
  return 'no request in the measurement window, or too few trials confirmed the fault';
}
