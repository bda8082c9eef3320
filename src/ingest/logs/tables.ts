import { parse } from 'csv-parse/sync';
import { openDuck, quoteName, runSql } from '../../dataset/duck.js';
import { gnuplotTable, isSpacedHeader } from './gnuplot.js';
import { EXAMPLE_ROWS, type Head, objectIn } from './head.js';
import { sourceSql } from './source-sql.js';
import type { Table } from './table.js';

const MAX_TITLE_LINES = 20;
const SEPARATORS = [',', ';', '\t', '|', ' '];

/** Yields the ways to read a text as a table: with each of its first lines as the header, and each separator in that line. */
export function* csvTables(head: Head): Generator<Table> {
  const aligned = gnuplotTable(head, true);
  yield* aligned ? [aligned] : delimitedTables(head);
}

function* delimitedTables({ path, lines }: Head): Generator<Table> {
  for (const [titleLines, line] of lines.slice(0, MAX_TITLE_LINES).entries()) {
    for (const separator of SEPARATORS.filter((one) => line.trim().includes(one))) {
      if (separator === ' ' && !isSpacedHeader(line)) continue;
      const [names = []] = cellsIn(line, separator);
      if (!names.some((name) => /^\P{N}*\p{L}/u.test(name))) continue;
      const rows = cellsIn(lines.slice(titleLines + 1, titleLines + 1 + EXAMPLE_ROWS).join('\n'), separator);
      yield {
        path,
        titleLines,
        source: { format: 'csv', separator, quote: '"', width: names.length, hasHeader: true },
        columns: names.map((name, i) => ({
          name,
          sql: `c${i}`,
          examples: examplesOf(rows.map((row) => row[i])),
        })),
      };
    }
  }
}

export function cellsIn(text: string, separator: string): string[][] {
  const options = { relax_column_count: true, relax_quotes: true, skip_records_with_error: true };
  // splitting is many times faster, which counts in a folder with hundreds of logs
  const rows: string[][] = text.includes('"')
    ? parse(text, { ...options, delimiter: separator, skip_empty_lines: true })
    : text.split('\n').flatMap((line) => (line ? [line.split(separator)] : []));
  return rows.map((row) => row.map((cell) => cell.trim().replace(/^"(.*)"$/, '$1')));
}

/** Reads a text whose first line is a row. Without `names`, its columns are called 1, 2 and so on. */
export function headerlessTable(head: Head, names: readonly string[] = []): Table | undefined {
  const aligned = names.length === 0 ? gnuplotTable(head, false) : undefined;
  if (aligned) return aligned;
  const { path, lines } = head;
  const filled = lines.filter((line) => line.trim()).slice(0, EXAMPLE_ROWS);
  // a comma comes last but for blanks, because it may be a decimal one
  const separator =
    ['\t', ';', '|', ',', ' '].find((one) =>
      filled.slice(0, 3).every((line) =>
        line
          .replace(/"[^"]*("|$)/g, '')
          .trim()
          .includes(one),
      ),
    ) ?? (filled[0]!.includes(',') ? ',' : undefined);
  if (!separator) return undefined;
  const rows = cellsIn(filled.join('\n'), separator);
  const [first = []] = rows;
  return {
    path,
    titleLines: 0,
    source: { format: 'csv', separator, quote: '"', width: first.length, hasHeader: false },
    columns: first.map((_, i) => ({
      name: names[i] ?? String(i + 1),
      sql: `c${i}`,
      examples: examplesOf(rows.map((row) => row[i])),
    })),
  };
}

/** `more` are lines from further down in the file. */
export function jsonTable({ path, lines }: Head, more: readonly string[] = []): Table {
  const rows = [...lines.slice(0, EXAMPLE_ROWS), ...more].map((line) => objectIn(line) ?? {});
  const keys = [...new Set(rows.flatMap(Object.keys))];
  // DuckDB cannot have two columns whose names differ only in their case
  const names = keys.filter(
    (key, i) => key && keys.findIndex((one) => one.toLowerCase() === key.toLowerCase()) === i,
  );
  return {
    path,
    titleLines: 0,
    source: { format: 'json', types: Object.fromEntries(names.map((name) => [name, 'VARCHAR'])) },
    columns: names.map((name) => ({
      name,
      sql: quoteName(name),
      examples: examplesOf(rows.map((row) => row[name])),
    })),
  };
}

export async function parquetTable(path: string): Promise<Table> {
  using duck = await openDuck({ threads: '1' });
  const source = { format: 'parquet' } as const;
  const from = sourceSql(source, [path]);
  const columns = await runSql<{ column_name: string }>(duck, `DESCRIBE FROM ${from}`);
  const rows = await runSql<Record<string, string>>(
    duck,
    `SELECT COLUMNS(*)::VARCHAR FROM ${from} LIMIT ${EXAMPLE_ROWS}`,
  );
  return {
    path,
    titleLines: 0,
    source,
    columns: columns.map(({ column_name: name }) => {
      return { name, sql: quoteName(name), examples: examplesOf(rows.map((row) => row[name])) };
    }),
  };
}

function examplesOf(values: readonly unknown[]): string[] {
  return values.map((value) => String(value ?? '')).filter(Boolean);
}
