import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { number } from '../../common/quantities.js';
import type { Row } from '../../dataset/schema.js';
import { copiedRuns } from '../../results/core/copies.js';
import type { Estimate } from '../../results/core/interval.js';
import type { Queryable } from '../../results/core/query.js';
import { type Mean, performanceMeans } from '../../results/performance/means.js';
import { hasOnlyTotals } from '../../results/performance/only-totals.js';
import { LATENCY_STATISTICS, type Metric } from '../../results/performance/table.js';
import { allRuns } from '../../results/runs/run.js';
import { CALIBRATION_SCENARIO } from '../../vocabulary/workloads.js';
import { outageTable, TOTALS_NOTE } from '../answers-of-configurations.js';
import { commaList } from '../words.js';
import { type CaptionedTable, TABLE_FORMATS, type TableFormat } from './formats.js';
import { byRoleAndFault, failedWords, hasShares } from './performance.js';
import type { FindingsRow } from './table.js';

/** Returns the tables of `summary`: outages, throughput and latency, and then the runs that are in no mean. */
export async function performanceText(data: Queryable, format: TableFormat = 'table'): Promise<string> {
  const all = (await performanceMeans(data)).toSorted(byRoleAndFault);
  const tables = [await outageTable(data), throughputTable(all), latencyTable(all)];
  const remarks = [...((await hasOnlyTotals(data)) ? [TOTALS_NOTE] : []), ...(await leftOutLines(data, all))];
  const { table, remark } = TABLE_FORMATS[format];
  return [...tables.filter(({ rows }) => rows.length > 0).map(table), ...remarks.map(remark)].join('\n');
}

const METHOD = 'mean of n trials ± 95% confidence interval';

function throughputTable(all: readonly Mean[]): CaptionedTable {
  const measured = all.filter(({ means }) => means.throughput_per_s);
  const hasFailures = measured.some(({ means }) => means.failed_per_s?.value);
  const cells = (mean: Mean) => ({
    'per second': meanCell(mean, 'throughput_per_s'),
    relative: ratioCell(mean, 'throughput_per_s'),
    'failed/s': hasFailures && mean.means.failed_per_s ? number(mean.means.failed_per_s.value) : null,
  });
  return {
    name: 'throughput',
    caption: `Throughput, absolute and relative to the baseline: ${METHOD}.`,
    ...rowsWithNotes(measured, cells),
  };
}

function latencyTable(all: readonly Mean[]): CaptionedTable {
  const measured = all.filter((mean) => LATENCY_STATISTICS.some((name) => meanCell(mean, name)));
  const cells = (mean: Mean) =>
    Object.fromEntries(LATENCY_STATISTICS.map((name) => [name.replace('_ms', ''), meanCell(mean, name)]));
  return { name: 'latency', caption: `Latency in ms: ${METHOD}.`, ...rowsWithNotes(measured, cells) };
}

function rowsWithNotes(all: readonly Mean[], cellsOf: (mean: Mean) => FindingsRow) {
  const { marksOf, lines } = footnotes(all);
  const rows = all.map((mean) => ({
    configuration: `${mean.setting} ${marksOf(mean)}`.trimEnd(),
    type: `${mean.kind}s`,
    n: mean.rows.length,
    ...cellsOf(mean),
  }));
  return { rows, notes: lines.split('\n').filter(Boolean) };
}

function meanCell(mean: Mean, metric: Metric): string | null {
  const estimate = mean.means[metric];
  return failedWords(mean, metric) ?? (estimate && plusMinus(estimate));
}

function ratioCell(mean: Mean, metric: Metric): string | null {
  const ratio = hasShares(mean) ? mean.ratios[metric] : null;
  if (!ratio) return null;
  // whole points, as in the figures, but no small value or margin is rounded to 0
  const points = (fraction: number) =>
    fraction >= 0.01
      ? Math.round(100 * fraction)
      : Number(Number((100 * fraction).toFixed(6)).toPrecision(1));
  const margin = ratio.high === null ? '' : ` ± ${points(ratio.high - ratio.value)}`;
  return `${points(ratio.value)} %${margin}`;
}

/** Returns `0.580 ± 0.023`: three digits of the value, and as many decimals of the margin. */
function plusMinus({ value, high }: Pick<Estimate, 'value' | 'high'>): string {
  const rounded = Number(value.toPrecision(3));
  const decimals = rounded === 0 ? 0 : Math.min(9, Math.max(0, 2 - Math.floor(Math.log10(rounded))));
  const format = (amount: number) =>
    amount.toLocaleString('en-US', { minimumFractionDigits: decimals, maximumFractionDigits: decimals });
  if (high === null) return format(rounded);
  const margin = high - value;
  return `${format(rounded)} ± ${format(rounded >= 1000 ? Number(margin.toPrecision(2)) : margin)}`;
}

/** Numbers the notes of some rows, because they are too long for a line of a table. */
export function footnotes(all: readonly Pick<Mean, 'notes'>[]) {
  const distinct = [...new Set(all.flatMap(({ notes }) => notes))];
  const markOf = (note: string) => `[${distinct.indexOf(note) + 1}]`;
  return {
    marksOf: ({ notes }: Pick<Mean, 'notes'>) => notes.map(markOf).join(' '),
    lines: distinct.map((note) => `${markOf(note)} ${note}\n`).join(''),
  };
}

async function leftOutLines(data: Queryable, all: readonly Mean[]): Promise<string[]> {
  const copies = await copiedRuns(data);
  const inMeans = new Set(all.flatMap(({ rows }) => rows.map(({ run_id }) => run_id)));
  const leftOut = (await allRuns(data)).filter(({ run_id }) => !inMeans.has(run_id));
  return [
    ...groupBy(leftOut, (run) => (copies.has(run.run_id) ? 'a copy of another run' : whyLeftOut(run))),
  ].map(
    ([why, same]) =>
      `Left out, ${counted(same.length, 'run')} (${why}): ${same.map(({ run_id }) => run_id).join(', ')}`,
  );
}

function whyLeftOut(run: Row<'runs'>): string {
  if (run.status !== 'complete') return commaList(run.status, run.status_reason);
  if (run.repeated) return 'another run stands for it';
  if (run.scenario === CALIBRATION_SCENARIO) return 'only measured the capacity';
  if (run.fault_confirmed === false) return 'the fault was not confirmed';
  return 'no request in the time that counts, or too few trials confirmed the fault';
}
