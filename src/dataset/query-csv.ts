// Checks what DuckDB's sniffer makes of the CSV files of a user's query.

import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { createGunzip } from 'node:zlib';
import { UserError } from '../common/errors.js';
import { type Duck, escapeGlob, literal, quoteName, runSql } from './duck.js';
import { hasOption, type ReaderCall } from './query-readers.js';
import { columnOf, type SyntaxNode } from './query-syntax.js';

/** A file as one reader of the query sees it. */
export interface CsvFile {
  file: string;
  /** Those of `read_csv`. Each follows a comma. */
  options: string;
  delimiter: string;
  skipped: number;
  hasHeader: boolean;
  /** The alias is the column's name in the query, in lower case. */
  columns: { name: string; alias: string; type: string }[];
}

export interface QueryOverCsv {
  duck: Duck;
  nodes: readonly SyntaxNode[];
  csvFiles: readonly CsvFile[];
}

const isNumberType = (type: string): boolean => /INT|DOUBLE/.test(type);
export const readSql = (file: string, options: string): string =>
  `read_csv(${literal(escapeGlob(file))}${options})`;

/**
 * Leaves out the files that cannot be sniffed: the query itself says why.
 * @throws UserError if rows would be left out
 */
export async function sniff(duck: Duck, { node, files, options }: ReaderCall): Promise<CsvFile[]> {
  const all: CsvFile[] = [];
  for (const file of files) {
    const sql = `SELECT Delimiter AS delimiter, SkipRows AS skipped, HasHeader AS hasHeader, Columns AS columns
      FROM sniff_csv(${literal(escapeGlob(file))}${options})`;
    const [sniffed] = await runSql<CsvFile>(duck, sql).catch(() => []);
    if (!sniffed) continue;
    const columns = sniffed.columns.map((column, i) => ({
      ...column,
      alias: (node.column_name_alias?.[i] ?? column.name).toLowerCase(),
    }));
    const csvFile = { ...sniffed, file, options, columns };
    if (!hasOption(options, 'skip|ignore_errors')) await requireNoSkippedData(csvFile);
    all.push(csvFile);
  }
  return all;
}

/** The sniffer takes leading rows with fewer fields for a preamble. Above a header, a line such as `threads,8` is one. */
async function requireNoSkippedData({ file, delimiter, skipped, hasHeader, columns }: CsvFile) {
  for (const [i, line] of (await firstLines(file, skipped)).entries()) {
    const fields = line.split(delimiter);
    const numbers = fields.filter((_, column) => isNumberType(columns[column]?.type ?? ''));
    const isData =
      numbers.length > 0 && numbers.every((field) => /^\s*[-+]?[\d.][\d.,e+-]*\s*$/i.test(field));
    if (isData && fields.length > (hasHeader ? 2 : 1) && !line.startsWith('#'))
      throw new UserError(
        `${file}, line ${i + 1}: “${line}” has ${fields.length} fields, but line ${skipped + 1} has ${columns.length}, so the rows before that would be left out. To read all rows, use read_csv(…, null_padding = true). To leave them out, use skip = ${skipped}`,
      );
  }
}

async function firstLines(file: string, count: number): Promise<string[]> {
  if (count === 0) return [];
  const stream = createReadStream(file);
  const lines: string[] = [];
  for await (const line of createInterface(file.endsWith('.gz') ? stream.pipe(createGunzip()) : stream))
    if (lines.push(line) === count) break;
  stream.destroy();
  return lines;
}

/** Returns what in a file makes the query fail, if anything does. */
export async function explainFailure(
  { duck, nodes, csvFiles }: QueryOverCsv,
  { message }: Error,
): Promise<string | undefined> {
  const named = new Set(nodes.map(columnOf));
  const takesAll = nodes.some((node) => node.class === 'STAR');
  const isUsed = (column: string) => named.has(column.toLowerCase()) || takesAll;
  const isAboutText = /VARCHAR|convert string/.test(message);
  for (const file of csvFiles) {
    const cause =
      (await findUnevenRow(duck, file)) ?? (isAboutText ? await findTextCell(duck, file, isUsed) : undefined);
    if (cause) return cause;
  }
  const [, unreadable] = /Error when sniffing file "(.*)"/.exec(message) ?? [];
  if (unreadable)
    return `${unreadable} mixes line ends, quotes or numbers of fields. Correct it, or use read_csv(…, strict_mode = false)`;
  const [, missing] = /Referenced column "(.*?)" not found/.exec(message) ?? [];
  const [only, other] = csvFiles;
  const names = only?.columns.map(({ name }) => name) ?? [];
  if (!missing || !only || other || names.some((name) => name.toLowerCase() === missing.toLowerCase()))
    return undefined;
  return `the query’s column ${missing} is not in ${only.file}, which has: ${names.join(', ')}. If its header is below line 1, use read_csv(…, skip = LINES)`;
}

const LIKE_NUMBER = /^\W*\d[\d.,'’\p{Z}]*\D*$/u;
const LIKE_VERSION = /\.\d\d?\.|\.\d+\.\d\d?$/;

/** Names the first cell that makes text of a column of numbers, among the columns for which `isUsed` holds. */
export async function findTextCell(
  duck: Duck,
  { file, options, columns }: CsvFile,
  isUsed: (column: string) => boolean,
): Promise<string | undefined> {
  const texts = columns.filter(({ name, type }) => type === 'VARCHAR' && isUsed(name));
  for (const { name } of texts) {
    const asNumbers = readSql(file, `${options}, types = {${literal(name)}: 'DOUBLE'}`);
    const matches = (pattern: RegExp) => `regexp_matches(${quoteName(name)}, ${literal(pattern.source)})`;
    const mostly = `SELECT avg((${matches(LIKE_NUMBER)} AND NOT ${matches(LIKE_VERSION)})::INT) >= 0.5 AS isNumeric`;
    const [row] = await runSql<{ isNumeric: boolean | null }>(
      duck,
      `${mostly} FROM ${readSql(file, options)}`,
    );
    if (row?.isNumeric === null) return `${file}: the column ${name} has no values`;
    if (!row?.isNumeric) continue;
    const message = await errorOf(duck, `SELECT sum(${quoteName(name)}) FROM ${asNumbers}`);
    const [, line, value] = /Line: (\d+).*?convert string "(.*?)" to/s.exec(message) ?? [];
    if (value !== undefined)
      return `${file}, line ${line}, column ${name}: ${JSON.stringify(value)} is no number. ${adviceOn(value, name)}`;
  }
  return undefined;
}

function adviceOn(value: string, column: string): string {
  const use = (option: string) => `use read_csv(…, ${option})`;
  const [, mark] = /^-?\d{1,3}(?:([,.'’\s])\d{3})+([.,]\d+)?$/.exec(value) ?? [];
  const meanings = [
    mark && `If it has a thousands separator, ${use(`thousands = ${literal(mark)}`)}`,
    /^-?[\d.]+,\d+$/.test(value) && `If it has a decimal comma, ${use("decimal_separator = ','")}`,
  ].filter(Boolean);
  if (meanings.length > 0) return meanings.join('. ');
  return /(^|[\s~<>])\d/.test(value)
    ? `Take its number with regexp_extract(${quoteName(column)}, '[0-9.]+')::double`
    : `If it is a missing value, ${use(`nullstr = ['', ${literal(value)}]`)}`;
}

/** If a row has too few or too many fields, the sniffer reads each line as one column. Names the first such row. */
async function findUnevenRow(duck: Duck, { file, columns }: CsvFile): Promise<string | undefined> {
  const heading = columns.length === 1 ? (columns[0]?.name ?? '') : '';
  const delimiter = [';', '\t', ','].find((mark) => heading.includes(mark));
  if (!delimiter) return undefined;
  const types = heading.split(delimiter).map((_, i) => `c${i}: 'VARCHAR'`);
  const options = `, auto_detect = false, delim = ${literal(delimiter)}, columns = {${types}}`;
  const message = await errorOf(duck, `SELECT max(COLUMNS(*)) FROM ${readSql(file, options)}`);
  const [, line, text] = /Line: (\d+)\nOriginal Line: (.*)/.exec(message) ?? [];
  if (!line) return undefined;
  return `${file}, line ${line}: “${text}” does not have the ${types.length} fields of the header. Correct it, or use read_csv(…, null_padding = true)`;
}

async function errorOf({ connection }: Duck, sql: string): Promise<string> {
  return await connection.run(sql).then(
    () => '',
    ({ message }: Error) => message,
  );
}
