// The tables and the numbers of a paper's file, from the rows of their queries.

import { inspect } from 'node:util';
import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { columnsOf } from '../../dataset/confined-query.js';
import type { Dataset } from '../../dataset/open.js';
import { TABLES } from '../../dataset/schema.js';
import type { DataRow } from '../../notebook/data/rows.js';
import { type LatexOptions, toLatex } from '../../notebook/display/to-latex.js';
import { PERFORMANCE_SUMMARY } from '../../results/performance/summary-table.js';
import type { OwnRows } from './paper-data.js';
import type { PaperOptions } from './paper-file.js';

interface Column {
  name: string;
  heading: string;
  isInteger: boolean;
}

export async function ownTabular(
  { dataset, rows, relabel }: OwnRows,
  { sql = '', bold }: PaperOptions,
): Promise<string> {
  const columns: Column[] = [];
  for (const column of await columnsOf(dataset, sql)) {
    // LaTeX ignores these spaces. They keep a heading such as 32 in its place, and two equal ones apart
    let heading = relabel(column.name).replace(/^\d+$/, '$& ');
    while (columns.some((other) => other.heading === heading)) heading += ' ';
    columns.push({ ...column, heading });
  }
  const table = rows.map((row) =>
    Object.fromEntries(columns.map(({ name, heading }) => [heading, row[name]])),
  );
  return toLatex(table, { bold: bold && isBest(table, await resultHeadings(columns, rows, dataset), bold) });
}

/** The other columns say what a row is about, or count its trials. */
async function resultHeadings(
  columns: readonly Column[],
  rows: readonly DataRow[],
  dataset: Dataset,
): Promise<string[]> {
  const ofSummary = Object.keys(await dataset.columns(PERFORMANCE_SUMMARY.name));
  const parameters = ofSummary.slice(PERFORMANCE_SUMMARY.columns.length);
  const settings = [...TABLES.runs.columns.map(({ name }) => name), ...parameters, 'trials'];
  const numeric = columns
    .slice(columns.length > 1 ? 1 : 0)
    .filter(({ name }) => !settings.includes(name))
    .filter(({ name }) => rows.some((row) => !Number.isNaN(leadingNumber(row[name]))));
  const results = numeric.every(({ isInteger }) => isInteger)
    ? numeric
    : numeric.filter(({ isInteger }) => !isInteger);
  if (results.length === 0) throw new UserError('bold needs a column of numbers after the first');
  return results.map(({ heading }) => heading);
}

/** A text such as `1,200 ± 30` counts by its first number. */
function leadingNumber(cell: unknown): number {
  return Number.parseFloat(String(cell).replaceAll(',', '').replace('−', '-'));
}

function isBest(
  table: readonly DataRow[],
  results: readonly string[],
  bold: 'max' | 'min',
): LatexOptions['bold'] {
  const bestOf = (rows: readonly DataRow[]) => {
    const numbers = rows.flatMap((row) => results.map((column) => leadingNumber(row[column])));
    return Math[bold](...numbers.filter((number) => !Number.isNaN(number)));
  };
  const bestOfColumn = results.length === 1 ? bestOf(table) : undefined;
  return (row, column) =>
    results.includes(column) && leadingNumber(row[column]) === (bestOfColumn ?? bestOf([row]));
}

const THREE_DIGITS = new Intl.NumberFormat('en', {
  minimumSignificantDigits: 3,
  maximumSignificantDigits: 3,
});

/** A count stays exact. */
export async function ownNumber({ rows, dataset }: OwnRows, { sql = '' }: PaperOptions): Promise<string> {
  const cells = Object.values(rows[0] ?? {});
  if (rows.length > 1 || cells.length > 1)
    throw new UserError(
      `sql gives ${counted(rows.length, 'row')} of ${counted(cells.length, 'column')}, expected one value`,
    );
  const [value] = cells;
  if (typeof value === 'string') return value;
  if (typeof value !== 'bigint' && !Number.isFinite(value))
    throw new UserError(
      `sql gives ${inspect(value)}, expected a number or a text. Check that the runs which it names are among those chosen`,
    );
  const [column] = await columnsOf(dataset, sql);
  const isExact = column?.isInteger || value === 0;
  return (isExact ? Number(value).toLocaleString('en') : THREE_DIGITS.format(Number(value))).replace(
    '-',
    '−',
  );
}
