// Checks what DuckDB's sniffer makes of the CSV files of a user's query.

import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { createGunzip } from 'node:zlib';
import { UserError } from '../common/errors.js';
import { type Duck, escapeGlob, literal, quoteName, runSql } from './duck.js';

/** One call of `read_csv`. */
export interface CsvSource {
  files: readonly string[];
  /** Each follows a comma. */
  options: string;
}

interface Sniffed {
  file: string;
  delimiter: string;
  skipped: number;
  hasHeader: boolean;
  columns: { name: string; type: string }[];
}

export const hasOption = (options: string, names: string): boolean =>
  new RegExp(`\\b(${names})\\s*:?=`, 'i').test(options);

const isNumberType = (type: string): boolean => /INT|DOUBLE/.test(type);
const readSql = (files: readonly string[], options: string): string =>
  `read_csv([${files.map((file) => literal(escapeGlob(file)))}]${options})`;

/** Leaves out the files that cannot be sniffed: the query itself says why. */
export async function sniff(duck: Duck, { files, options }: CsvSource): Promise<Sniffed[]> {
  const all: Sniffed[] = [];
  for (const file of files) {
    const sql = `SELECT Delimiter AS delimiter, SkipRows AS skipped, HasHeader AS hasHeader, Columns AS columns
      FROM sniff_csv(${literal(escapeGlob(file))}${options})`;
    const rows = await runSql<Sniffed>(duck, sql).catch(() => []);
    all.push(...rows.map((row) => ({ ...row, file })));
  }
  return all;
}

/** The sniffer takes leading rows with fewer fields for a preamble. Above a header, a line such as `threads,8` is one. */
export async function requireNoSkippedData({ file, delimiter, skipped, hasHeader, columns }: Sniffed) {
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

/** Returns those of the columns in which different values are one number, as the versions 1.1 and 1.10 are. */
export async function mergingColumns(duck: Duck, sources: readonly CsvSource[], names: readonly string[]) {
  if (names.length === 0) return [];
  const merges = names.map((name) => {
    const text = `regexp_replace(trim(${quoteName(name)}), '\\.0*$', '')`;
    return `count(DISTINCT ${text}) > count(DISTINCT try_cast(${quoteName(name)} AS DOUBLE))`;
  });
  const tables = sources.map(
    ({ files, options }) => `FROM ${readSql(files, `${options}, all_varchar = true`)}`,
  );
  const sql = `SELECT [${merges}] AS merges FROM (${tables.join(' UNION ALL BY NAME ')})`;
  const [row] = await runSql<{ merges: boolean[] }>(duck, sql).catch(() => []);
  return names.filter((_, i) => row?.merges[i]);
}

const LIKE_NUMBER = /^\W*\d[\d.,'’\p{Z}]*\D*$/u;
const LIKE_VERSION = /\.\d\d?\.|\.\d+\.\d\d?$/;

/** Names the first cell that makes text of a column of numbers, among the columns for which `isUsed` holds. */
export async function findTextCell(
  duck: Duck,
  { file, columns }: Sniffed,
  options: string,
  isUsed: (column: string) => boolean,
): Promise<string | undefined> {
  const texts = columns.filter(({ name, type }) => type === 'VARCHAR' && isUsed(name));
  for (const { name } of texts) {
    const asNumbers = readSql([file], `${options}, types = {${literal(name)}: 'DOUBLE'}`);
    const matches = (pattern: RegExp) => `regexp_matches(${quoteName(name)}, ${literal(pattern.source)})`;
    const mostly = `SELECT avg((${matches(LIKE_NUMBER)} AND NOT ${matches(LIKE_VERSION)})::INT) >= 0.5 AS isNumeric`;
    const [row] = await runSql<{ isNumeric: boolean | null }>(
      duck,
      `${mostly} FROM ${readSql([file], options)}`,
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
export async function findUnevenRow(duck: Duck, { file, columns }: Sniffed): Promise<string | undefined> {
  const heading = columns.length === 1 ? (columns[0]?.name ?? '') : '';
  const delimiter = [';', '\t', ','].find((mark) => heading.includes(mark));
  if (!delimiter) return undefined;
  const types = heading.split(delimiter).map((_, i) => `c${i}: 'VARCHAR'`);
  const options = `, auto_detect = false, delim = ${literal(delimiter)}, columns = {${types}}`;
  const message = await errorOf(duck, `SELECT max(COLUMNS(*)) FROM ${readSql([file], options)}`);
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
