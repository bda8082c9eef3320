// The table that a query calls `data`, and whose columns the refusal of an unclear file lists.

import { statSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { rethrowBugs } from '../../common/environment-error.js';
import { UserError } from '../../common/errors.js';
import { TooDeepFile } from '../../common/nesting.js';
import { isInside } from '../../common/paths.js';
import { readText, requireDecoded } from '../../common/read-text.js';
import { escapeGlob, literal, openDuck } from '../../dataset/duck.js';
import type { DataUse } from '../../dataset/query-data.js';
import { hasOption } from '../../dataset/query-readers.js';
import { isDecimalComma } from '../logs/formats.js';
import { gnuplotTable } from '../logs/gnuplot.js';
import { DATA_BLOCK, isNumeric, rowConverter } from '../logs/gnuplot-rows.js';
import { EXAMPLE_ROWS, type Head, isParquet, readHead } from '../logs/head.js';
import type { Table } from '../logs/table.js';
import { cellsIn, headerlessTable } from '../logs/tables.js';
import { headerIn } from '../table/header.js';
import { parseJson } from '../totals/json-records.js';
import { columnsOf, type FileColumn } from './file-columns.js';

/** Rewrites the lines of a file that DuckDB cannot read as it is. */
type Rewrite = (head: Head, lines: readonly string[]) => string[];

export interface DataTable {
  columns: FileColumn[];
  rewrite?: Rewrite | undefined;
  /** Why aligned columns are only read as lines. */
  problem?: Error;
}

const shortPath = (path: string): string => (isInside('.', path) ? relative('.', path) : path);
const isJson = ({ lines }: Head): boolean =>
  /^\s*(\{|\[\s*([{[]|$))/.test(lines.slice(0, EXAMPLE_ROWS).join('\n'));

/** The table that a direct import finds in a text. */
function directTable(head: Head): Table | undefined {
  if (isJson(head) || !head.lines.some((line) => line.trim())) return undefined;
  return headerIn(head) ?? headerlessTable(head);
}

const OVERRIDING_OPTIONS: Record<string, string> = {
  delim: 'delim|sep',
  thousands: 'thousands|decimal_separator',
};

/** Returns SQL that reads files of one format. The first decides the format. */
function readerSql(paths: readonly string[], isRewritten: boolean, options = ''): string {
  const head = readHead(paths[0] ?? '');
  const literals = paths.map((path) => literal(escapeGlob(shortPath(path))));
  const union = hasOption(options, 'union_by_name') ? '' : ', union_by_name = true';
  const files = paths.length > 1 ? `[${literals.join(', ')}]${union}` : literals.join();
  if (isParquet(head)) return `read_parquet(${files}${options})`;
  if (isJson(head)) {
    paths.forEach(requireShallowJson);
    return `read_json(${files}${options})`;
  }
  const dialect = Object.entries(dialectOf(head, isRewritten))
    .filter(([name]) => !hasOption(options, OVERRIDING_OPTIONS[name] ?? name))
    .map(([name, mark]) => `, ${name} = ${literal(mark)}`);
  return `read_csv(${files}${dialect.join('')}${options})`;
}

/** A larger file takes too long to parse twice. */
const MAX_CHECKED_BYTES = 5e6;

/** DuckDB crashes on thousands of levels. It explains other mistakes itself. */
function requireShallowJson(path: string): void {
  try {
    if (statSync(path).size <= MAX_CHECKED_BYTES) parseJson(readText(path), path);
  } catch (error) {
    if (error instanceof TooDeepFile) throw error;
  }
}

/** Returns the options that DuckDB does not find by itself: decimal commas, and spaces between the columns. */
function dialectOf(head: Head, isRewritten: boolean): Record<string, string> {
  const table = directTable(head);
  if (table?.source.format !== 'csv') return {};
  const { gnuplot, separator } = table.source;
  const delim = gnuplot && gnuplot.gap !== 'tab' ? ' ' : separator;
  // unless the query has failed on DuckDB's own reading, only semicolons make a number of 1,5
  const marks = delim === ';' || isRewritten ? numberMarksOf(table, delim) : undefined;
  if (marks) return { delim, ...marks };
  const rows = cellsIn(head.lines.slice(table.titleLines, EXAMPLE_ROWS).join('\n'), delim);
  return delim === ' ' && rows.every(({ length }) => length === rows[0]?.length) ? { delim } : {};
}

/** Undefined unless a table has decimal commas. Beside them, DuckDB would take 12.000 for 12. */
function numberMarksOf({ columns }: Table, delim: string): Record<string, string> | undefined {
  const cells = columns.flatMap(({ examples }) => examples);
  const withCommas = cells.filter((cell) => /\d,\d/.test(cell));
  if (!(isDecimalComma(withCommas) ?? (withCommas.length > 0 && delim === ';'))) return undefined;
  const withPoints = cells.filter((cell) => /^-?\d+\.\d+(\.\d{3})*(,\d+)?$/.test(cell));
  const areThousands = withPoints.every((cell) => /^-?[1-9]\d{0,2}(\.\d{3})+(,\d+)?$/.test(cell));
  return { decimal_separator: ',', ...(withPoints.length > 0 && areThousands && { thousands: '.' }) };
}

function alignedTable(head: Head): Table | undefined {
  if (isJson(head)) return undefined;
  const unnamed = gnuplotTable(head, false);
  const hasHeader = unnamed?.source.format === 'csv' && unnamed.source.hasHeader;
  return hasHeader ? gnuplotTable(head, true) : unnamed;
}

/** Separates aligned columns with tabs. Titles and comments become empty lines, so that errors have the right line numbers. */
const asTable: Rewrite = (head, lines) => {
  const { source, columns = [] } = alignedTable(head) ?? {};
  const gnuplot = source?.format === 'csv' ? source.gnuplot : undefined;
  const titleLines = gnuplot?.linesAbove.length ?? countTitleLines(head);
  const [blanks, body] = [Array<string>(titleLines).fill(''), lines.slice(titleLines)];
  if (!gnuplot) return [...blanks, ...body.map((line) => (line.trim() ? line : ''))];
  const rows = body.map(rowConverter(head.path, gnuplot)).slice(gnuplot.names ? 1 : 0);
  const header = [...columns.map(({ name }) => name.replace(/^\d+$/, 'col$&')), DATA_BLOCK].join('\t');
  const table = [...blanks.slice(gnuplot.names ? 0 : 1), header, ...rows];
  const blocks = new Set(rows.filter(Boolean).map((row) => row.split('\t').at(-1)));
  return blocks.size > 1 ? table : table.map((row) => row.slice(0, row.lastIndexOf('\t')));
};

/** A spreadsheet pads a title with empty cells, so DuckDB takes it for the header. */
function countTitleLines(head: Head): number {
  const table = directTable(head);
  if (table?.source.format !== 'csv' || table.columns.some(({ name }) => isNumeric(name))) return 0;
  const titles = cellsIn(head.lines.slice(0, table.titleLines).join('\n'), table.source.separator);
  const mostCells = Math.min(2, table.columns.length - 1);
  const isTitle = (cells: readonly string[]) =>
    cells.length < 2 || (cells.length <= mostCells && !cells.some(isNumeric));
  return titles.every((cells) => isTitle(cells.filter(Boolean))) ? table.titleLines : 0;
}

function needsRewrite(head: Head): boolean {
  if (!head.isPlainText || alignedTable(head) || countTitleLines(head) > 0) return true;
  return Object.keys(dialectOf(head, true)).length > Object.keys(dialectOf(head, false)).length;
}

export const asLines: Rewrite = (_, lines) => lines.map((line) => JSON.stringify({ line }));

/** Finds the first way to read the files that makes a table of the first. Only beginnings are read. */
export async function dataTableOf(paths: readonly string[], scratch: string): Promise<DataTable> {
  const [path = ''] = paths;
  using duck = await openDuck({ threads: '1' });
  const head = readHead(path);
  const read = async (rewrite?: Rewrite): Promise<DataTable> => {
    const sample = join(scratch, 'sample');
    if (rewrite) writeFileSync(sample, rewrite(head, head.lines).join('\n'));
    return {
      rewrite,
      columns: await columnsOf(duck, readerSql([rewrite ? sample : path], rewrite !== undefined)),
    };
  };
  if (isParquet(head)) return await read();
  if (paths.length === 1 && !head.lines.some((line) => line.trim()))
    return { columns: [], problem: new UserError(`${path} is empty`) };
  if (isJson(head)) requireShallowJson(path);
  requireDecoded(head.lines.slice(0, EXAMPLE_ROWS), path);
  const rewrites = paths.some((one) => needsRewrite(readHead(one))) ? [asTable] : [undefined, asTable];
  for (const rewrite of rewrites) {
    const table = await read(rewrite).catch(rethrowBugs);
    if (table instanceof Error) return { ...(await read(asLines)), problem: table };
    const [first, second] = table.columns;
    if (first && (second || isJson(head) || typeof first.values[0] !== 'string')) return table;
  }
  return await read(asLines);
}

export const copyPath = (scratch: string, index: number): string =>
  shortPath(join(scratch, `data-${index}.txt`));

/** Returns the SQL of the table. */
export function dataSql(
  paths: readonly string[],
  use: DataUse,
  copyOf: (path: string) => string,
  rewrite?: Rewrite,
): string {
  const files = paths.map((path) => {
    if (!rewrite) return shortPath(path);
    const lines = rewrite(readHead(path), readText(path).replace(/\n$/, '').split('\n'));
    writeFileSync(copyOf(path), lines.join('\n'));
    return copyOf(path);
  });
  const reader = readerSql(files, rewrite !== undefined, use.options);
  if (!use.hasFilename) return reader;
  const original = `[${paths.map(shortPath).map(literal)}][list_position([${files.map(literal)}], filename)]`;
  return `(SELECT *, ${original} AS filename FROM ${reader})`;
}
