// Reads a table column by column, because a time series may have a million rows.

import { statSync } from 'node:fs';
import { stripVTControlCharacters } from 'node:util';
import { normalizeText } from '../../common/read-table.js';
import { readText } from '../../common/read-text.js';
import { openDuck, runSql } from '../../dataset/duck.js';
import { DATA_BLOCK, rowConverter } from '../logs/gnuplot-rows.js';
import { type Head, objectIn } from '../logs/head.js';
import { sourceSql } from '../logs/source-sql.js';
import type { Table } from '../logs/table.js';
import { cellsIn } from '../logs/tables.js';
import { isResult, longColumns } from '../totals/headings.js';
import { jsonRecords, parseJson } from '../totals/json-records.js';
import { meaningOf } from './headings.js';

export interface Column {
  heading: string;
  cells: string[];
}

export interface Cells {
  path: string;
  separator: string;
  columns: Column[];
  /** The line of each row, or the number of its record. */
  lines: number[];
  /** The rows that have more cells than the header. */
  overlong: number[];
}

/** How a file is written, and which of its contents to read. */
export interface Syntax extends Table {
  isReshaped?: boolean;
  /** The time between the rows of a file without a clock. */
  stepS?: number;
  /** Returns the part of a JSON document to read. */
  select?: (document: unknown) => unknown;
}

export const ADDED_CLOCK = 'time_s';

type Extent = 'head' | 'whole';
type Row = { line: number; values: Readonly<Record<string, unknown>>; isOverlong?: boolean };

export async function readCells(table: Syntax, head: Head, extent: Extent): Promise<Cells> {
  const { path, source } = table;
  if (source.format === 'parquet') return collect(path, ',', await parquetRows(table, extent));
  const written = extent === 'head' ? head.lines.join('\n') : readText(path);
  const text = written.includes('\x1b') ? stripVTControlCharacters(written) : written;
  if (source.format === 'json') return collect(path, ',', jsonRows(text, head, table));
  const cells = collect(path, source.separator, csvRows(text, table, source));
  return table.stepS ? withClock(cells, table.stepS) : cells;
}

/** A blank line is an interval without a value. */
function withClock(table: Cells, stepS: number): Cells {
  const [firstLine = 1] = table.lines;
  const cells = table.lines.map((line) => ((line - firstLine) * stepS).toFixed(6));
  return { ...table, columns: [{ heading: ADDED_CLOCK, cells }, ...table.columns] };
}

function collect(path: string, separator: string, rows: Iterable<Row>): Cells {
  const columns = new Map<string, string[]>();
  const table: Cells = { path, separator, columns: [], lines: [], overlong: [] };
  for (const { line, values, isOverlong } of rows) {
    for (const heading in values)
      if (heading && !columns.has(heading)) columns.set(heading, new Array(table.lines.length).fill(''));
    for (const [heading, cells] of columns) {
      const text = String(values[heading] ?? '').trim();
      // equal neighbours share one string, which saves memory
      const previous = cells.at(-1);
      cells.push(text === previous ? previous : text);
    }
    if (isOverlong) table.overlong.push(table.lines.length);
    table.lines.push(line);
  }
  table.columns = [...columns].map(([heading, cells]) => ({ heading: normalizeText(heading), cells }));
  return withMetricColumns(table);
}

function* linesOf(text: string): Generator<[line: number, content: string]> {
  let start = 0;
  for (let line = 1; start < text.length; line++) {
    const found = text.indexOf('\n', start);
    const end = found < 0 ? text.length : found;
    yield [line, text.slice(start, end)];
    start = end + 1;
  }
}

const COMMENT_OR_RULE = /^\s*#|^[\s,;|:"+=-]*$/;

function* csvRows(
  text: string,
  { path, columns, titleLines }: Table,
  { separator, hasHeader, gnuplot, width: ownWidth }: Extract<Table['source'], { format: 'csv' }>,
): Generator<Row> {
  const names = [...columns.slice(0, ownWidth).map(({ name }) => name), ...(gnuplot ? [DATA_BLOCK] : [])];
  const width = names.length;
  const convert = gnuplot ? rowConverter(path, gnuplot) : (line: string) => line;
  const headings = names.map((name, i) => (name && names.indexOf(name) < i ? `${name}_${i + 1}` : name));
  for (const [line, written] of linesOf(text)) {
    const content = line > titleLines ? convert(written) : '';
    if (line <= titleLines + Number(hasHeader) || COMMENT_OR_RULE.test(content)) continue;
    const cells = cellsWithoutRowName(content, separator, width);
    if (hasHeader && cells.every((cell, i) => cell.trim() === names[i])) continue;
    const values: Record<string, unknown> = {};
    for (const [i, heading] of headings.entries()) values[heading] = cells[i];
    yield {
      line,
      values,
      isOverlong: cells.length > width && cells.slice(width).some((cell) => cell.trim()),
    };
  }
}

/** R's write.table has no heading above its row names. */
function cellsWithoutRowName(line: string, separator: string, width: number): string[] {
  const cells = splitLine(line, separator);
  const hasRowName = cells.length === width + 1 && cells[width] && /^"\d+"/.test(line);
  return hasRowName ? cells.slice(1) : cells;
}

/** The parser is many times slower, and is only needed for quotes around more than a word. */
function splitLine(line: string, separator: string): string[] {
  const plain = line.includes('"') ? line.replace(/(?<!")"([\w.:+-]+)"(?!")/g, '$1') : line;
  return plain.includes('"') ? (cellsIn(plain, separator)[0] ?? []) : plain.split(separator);
}

/** A JSON document has to be parsed whole. */
const MAX_JSON_BYTES = 20e6;
const isMeasure = (heading: string): boolean => meaningOf(heading) !== undefined;

function* jsonRows(text: string, { path, lines }: Head, syntax: Syntax): Generator<Row> {
  if (lines.length < 2 || !objectIn(lines[0] ?? '')) {
    if (statSync(path).size <= MAX_JSON_BYTES) yield* documentRows(parseJson(readText(path), path), syntax);
    return;
  }
  for (const [line, content] of linesOf(text)) {
    if (!content.trim()) continue;
    const record = objectIn(content) ?? objectIn(content.replace(/-?\b(NaN|Infinity)\b/g, 'null')) ?? {};
    const isNested = Object.values(record).some((value) => value && typeof value === 'object');
    yield { line, values: isNested ? (jsonRecords(record, () => false)[0] ?? {}) : record };
  }
}

/** The samples inside the summary of one run only replace its totals if the user asks for them. */
function documentRows(whole: unknown, { select }: Syntax): Row[] {
  const document = select ? select(whole) : whole;
  const [first = {}, second] = jsonRecords(document);
  if (!second && Object.keys(first).some(isResult)) return [];
  return jsonRecords(document, isMeasure).map((values, i) => ({ line: i + 1, values }));
}

const HEAD_ROWS = 2000;

async function parquetRows({ path, source }: Table, extent: Extent): Promise<Row[]> {
  using duck = await openDuck({ threads: '1' });
  const limit = extent === 'head' ? `LIMIT ${HEAD_ROWS}` : '';
  const sql = `SELECT COLUMNS(*)::VARCHAR FROM ${sourceSql(source, [path])} ${limit}`;
  const records = await runSql<Record<string, string>>(duck, sql);
  return records.map((values, i) => ({ line: i + 1, values }));
}

/** Gives each metric of a long table a column. */
function withMetricColumns(table: Cells): Cells {
  const long = longColumns(table.columns.map(({ heading }) => heading));
  if (!long) return table;
  const cellsOf = (name?: string) => table.columns.find(({ heading }) => heading === name)?.cells ?? [];
  const [metrics, values, units] = [cellsOf(long.metric), cellsOf(long.value), cellsOf(long.unit)];
  if (![...new Set(metrics)].some(isMeasure)) return table;
  const others = table.columns.filter(({ heading }) => !Object.values(long).includes(heading));
  const latest = new Map<string, Record<string, unknown>>();
  const rows: Row[] = [];
  for (const [row, line] of table.lines.entries()) {
    const key = others.map(({ cells }) => cells[row]).join('\n');
    const metric = units[row] ? `${metrics[row]} (${units[row]})` : (metrics[row] ?? '');
    let record = latest.get(key);
    if (!record || metric in record) {
      record = Object.fromEntries(others.map(({ heading, cells }) => [heading, cells[row]]));
      latest.set(key, record);
      rows.push({ line, values: record });
    }
    record[metric] = values[row];
  }
  return collect(table.path, table.separator, rows);
}

export const placeOf = ({ path, lines }: Cells, row: number, heading: string): string =>
  `${path}, line ${lines[row]}, column ${heading}`;
