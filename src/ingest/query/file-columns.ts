// Shows a file as a query sees it: the SQL that reads it, and its columns with their first values.

import { basename, relative } from 'node:path';
import { isInside } from '../../common/paths.js';
import { type Duck, escapeGlob, literal, openDuck, quoteName } from '../../dataset/duck.js';
import { gnuplotTable } from '../logs/gnuplot.js';
import { EXAMPLE_ROWS, type Head, isParquet, readHead } from '../logs/head.js';
import { isObject } from '../totals/json-records.js';

export interface FileColumn {
  /** That of a nested field is its path, such as `read.ops`. */
  name: string;
  sql: string;
  /** From the first rows, without nulls. */
  values: unknown[];
}

export interface FileView {
  /** What follows `from`. */
  source: string;
  /** Whether the source also reads the files with similar names, and has the column `filename`. */
  hasSeveralFiles?: boolean;
  columns: FileColumn[];
}

const filesSql = (paths: readonly string[]): string => {
  const shortPaths = paths.map((path) => (isInside('.', path) ? relative('.', path) : path));
  const literals = shortPaths.map((path) => literal(escapeGlob(path)));
  return literals.length > 1 ? `[${literals.join(', ')}]` : literals.join();
};

/** Returns SQL that reads files of one format, which the first decides. */
export function readerSql(paths: readonly string[]): string {
  const head = readHead(paths[0] ?? '');
  const text = head.lines.slice(0, EXAMPLE_ROWS).join('\n');
  const options = paths.length > 1 ? ', union_by_name = true' : '';
  if (isParquet(head)) return `read_parquet(${filesSql(paths)}${options})`;
  if (/^\s*(\{|\[\s*[{[])/.test(text)) return `read_json(${filesSql(paths)}${options})`;
  const decimals = text.includes(';') && /\d,\d/.test(text) ? ", delim = ';', decimal_separator = ','" : '';
  const encoding = head.encoding === 'utf-16le' ? ", encoding = 'utf-16'" : '';
  const widths = new Set(text.split('\n').map((line) => line.split(' ').length));
  const spaces = !/[,;\t|]/.test(text) && widths.size === 1 && !widths.has(1) ? ", delim = ' '" : '';
  return `read_csv(${filesSql(paths)}${options}${decimals}${spaces}${encoding})`;
}

/** Undefined if DuckDB cannot read the file as a table. */
export async function viewFile(path: string, folder?: string): Promise<FileView | undefined> {
  const view = await viewOneFile(path);
  if (!view || !folder) return view;
  const pattern = `${escapeGlob(folder)}/**/${escapeGlob(basename(path)).replace(/\d+/g, '*')}`;
  const source = view.source
    .replace(filesSql([path]), () => literal(pattern))
    .replaceAll('(select ', '(select filename, ');
  return { ...view, source, hasSeveralFiles: true };
}

async function viewOneFile(path: string): Promise<FileView | undefined> {
  using duck = await openDuck({ threads: '1' });
  const table = await viewOf(duck, alignedSource(readHead(path)) ?? readerSql([path]));
  const [only, other] = table?.columns ?? [];
  if (!table || (!other && typeof only?.values[0] === 'string')) return undefined;
  const list = table.columns.find(({ values: [first] }) => Array.isArray(first) && isObject(first[0]));
  const isDocument = table.columns.every(({ values }) => values.length <= 1);
  return list && isDocument
    ? await viewOf(duck, `(select unnest(${list.sql}, max_depth := 2) from ${table.source})`)
    : table;
}

/** DuckDB reads no columns that are aligned with spaces. */
function alignedSource(head: Head): string | undefined {
  const table = gnuplotTable(head, true) ?? gnuplotTable(head, false);
  if (table?.source.format !== 'csv' || table.source.gnuplot?.gap !== 'blanks') return undefined;
  const lines = `(select unnest(string_split(content, chr(10))) as line from read_text(${filesSql([head.path])}))`;
  const cells = table.columns.map(({ name, examples: [first] }, i) => {
    const cell = `regexp_extract_all(line, '[^[:space:]]+')[${i + 1}]`;
    return `${Number.isNaN(Number(first)) ? cell : `try_cast(${cell} as double)`} as ${nameSql(name.replace(/^\d+$/, 'column$&'))}`;
  });
  return `(select ${cells.join(', ')} from ${lines} where regexp_matches(line, '^[^#]*(^|[[:space:]])[0-9]'))`;
}

async function viewOf({ connection }: Duck, source: string): Promise<FileView | undefined> {
  const result = await connection
    .runAndReadAll(`FROM ${source} LIMIT ${EXAMPLE_ROWS}`)
    .catch(() => undefined);
  return result && { source, columns: columnsIn(result.getRowObjectsJS(), []) };
}

function columnsIn(records: readonly Record<string, unknown>[], parents: readonly string[]): FileColumn[] {
  return Object.keys(records[0] ?? {}).flatMap((key) => {
    const path = [...parents, key];
    const values = records.map((record) => record[key]).filter((value) => value !== null && value !== '');
    const nested = values.filter(
      (value): value is Record<string, unknown> => isObject(value) && !(value instanceof Date),
    );
    if (nested.length > 0) return columnsIn(nested, path);
    const plain = values.map((value) => (typeof value === 'bigint' ? Number(value) : value));
    return { name: path.join('.'), sql: path.map(nameSql).join('.'), values: plain };
  });
}

/** Those of SQL's reserved words that are likely headings. */
const RESERVED =
  /^(all|at|by|case|check|column|default|desc|end|from|group|limit|offset|order|primary|select|table|to|when|window)$/i;

export const nameSql = (name: string): string =>
  /^[a-z_]\w*$/i.test(name) && !RESERVED.test(name) ? name : quoteName(name);
