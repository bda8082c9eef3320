// The table that a query calls `data`, and whose columns the refusal of an unclear file lists.

import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { rethrowBugs } from '../../common/environment-error.js';
import { isInside } from '../../common/paths.js';
import { readText } from '../../common/read-text.js';
import { escapeGlob, literal, openDuck } from '../../dataset/duck.js';
import type { DataUse } from '../../dataset/query-data.js';
import { gnuplotTable } from '../logs/gnuplot.js';
import { DATA_BLOCK, isNumeric, rowConverter } from '../logs/gnuplot-rows.js';
import { EXAMPLE_ROWS, type Head, isParquet, readHead } from '../logs/head.js';
import type { Table } from '../logs/table.js';
import { cellsIn } from '../logs/tables.js';
import { headerIn } from '../table/header.js';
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
  /^\s*(\{|\[\s*[{[])/.test(lines.slice(0, EXAMPLE_ROWS).join('\n'));

/** Returns SQL that reads files of one format as they are. The first decides the format. */
function readerSql(paths: readonly string[], options = ''): string {
  const head = readHead(paths[0] ?? '');
  const text = head.lines.slice(0, EXAMPLE_ROWS).join('\n');
  const literals = paths.map((path) => literal(escapeGlob(shortPath(path))));
  const files = paths.length > 1 ? `[${literals.join(', ')}], union_by_name = true` : literals.join();
  if (isParquet(head)) return `read_parquet(${files}${options})`;
  if (isJson(head)) return `read_json(${files}${options})`;
  const decimals = text.includes(';') && /\d,\d/.test(text) ? ", delim = ';', decimal_separator = ','" : '';
  const encoding = head.encoding === 'utf-16le' ? ", encoding = 'utf-16'" : '';
  const widths = new Set(text.split('\n').map((line) => line.split(' ').length));
  const spaces = !/[,;\t|]/.test(text) && widths.size === 1 && !widths.has(1) ? ", delim = ' '" : '';
  return `read_csv(${files}${decimals}${spaces}${encoding}${options})`;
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
  const table = isJson(head) ? undefined : headerIn(head);
  if (table?.source.format !== 'csv' || table.columns.some(({ name }) => isNumeric(name))) return 0;
  const titles = cellsIn(head.lines.slice(0, table.titleLines).join('\n'), table.source.separator);
  const mostCells = Math.min(2, table.columns.length - 1);
  const isTitle = (cells: readonly string[]) =>
    cells.length < 2 || (cells.length <= mostCells && !cells.some(isNumeric));
  return titles.every((cells) => isTitle(cells.filter(Boolean))) ? table.titleLines : 0;
}

const needsRewrite = (head: Head): boolean => alignedTable(head) !== undefined || countTitleLines(head) > 0;

export const asLines: Rewrite = (_, lines) => lines.map((line) => JSON.stringify({ line }));

/** Finds the first way to read the files that makes a table of the first. Only beginnings are read. */
export async function dataTableOf(paths: readonly string[], scratch: string): Promise<DataTable> {
  const [path = ''] = paths;
  using duck = await openDuck({ threads: '1' });
  const head = readHead(path);
  const read = async (rewrite?: Rewrite): Promise<DataTable> => {
    const sample = join(scratch, 'sample');
    if (rewrite) writeFileSync(sample, rewrite(head, head.lines).join('\n'));
    return { rewrite, columns: await columnsOf(duck, readerSql([rewrite ? sample : path])) };
  };
  if (isParquet(head)) return await read();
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
  const reader = readerSql(files, use.options);
  if (!use.hasFilename) return reader;
  const original = `[${paths.map(shortPath).map(literal)}][list_position([${files.map(literal)}], filename)]`;
  return `(SELECT *, ${original} AS filename FROM ${reader})`;
}
