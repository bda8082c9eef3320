// Finds how the file of a time series is written.

import { type Head, isParquet } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import type { Table } from '../logs/table.js';
import { headerlessTable, parquetTable } from '../logs/tables.js';
import { widestTable } from '../totals/recognise.js';
import { ADDED_CLOCK, type Syntax } from './cells.js';
import { toldClock } from './clock.js';
import { withoutTotals } from './json-samples.js';

export async function syntaxOf(head: Head, told: Told): Promise<Syntax | undefined> {
  if (isParquet(head)) return parquetTable(head.path).catch(() => undefined);
  const stepS = statedStepS(told);
  if (stepS > 0 && isListOfNumbers(head.lines)) return { ...singleColumn(head), stepS };
  if (/^\d+$/.test(toldClock(told)?.name ?? '')) return tableBelowBanner(head) ?? headerlessTable(head);
  const table = widestTable(head, told);
  return table && told.totalsColumns?.['time'] ? { ...table, select: withoutTotals } : table;
}

function isListOfNumbers(lines: readonly string[]): boolean {
  const filled = lines.filter((line) => line.trim());
  return filled.length > 1 && filled.every((line) => Number.isFinite(Number(line)));
}

/** Replaces the step in the options with the clock that is made from it. */
export function withAddedClock(told: Told): Told {
  const { seconds: _, ...otherColumns } = told.totalsColumns ?? {};
  return { ...told, totalsColumns: { ...otherColumns, time: { name: ADDED_CLOCK } } };
}

/** Reads `seconds=1s` or `seconds=100ms`. NaN without such a pair. */
function statedStepS({ totalsColumns }: Told): number {
  const [, amount, unit] = /^([\d.]+)(m?s)$/.exec(totalsColumns?.['seconds']?.name ?? '') ?? [];
  return Number(amount) / (unit === 'ms' ? 1000 : 1);
}

function singleColumn({ path }: Head): Table {
  return {
    path,
    titleLines: 0,
    source: { format: 'csv', separator: ',', quote: '"', width: 1, hasHeader: false },
    columns: [{ name: '1', sql: 'c0', examples: [] }],
  };
}

const NUMERIC_CSV_ROW = /^[\d.]+(,[\d.]+)+\s*$/;

/** A load tool may print its version and options above its rows. */
function tableBelowBanner(head: Head): Table | undefined {
  const titleLines = head.lines.findIndex((line) => /^\s*-?\d/.test(line));
  if (titleLines < 1 || !NUMERIC_CSV_ROW.test(head.lines[titleLines] ?? '')) return undefined;
  const table = headerlessTable({ ...head, lines: head.lines.filter((line) => NUMERIC_CSV_ROW.test(line)) });
  return table && { ...table, titleLines };
}
