// Checks what DuckDB's sniffer makes of the CSV files of a user's query.

import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { createGunzip } from 'node:zlib';
import { UserError } from '../common/errors.js';
import { type Duck, escapeGlob, literal, quoteName, runSql } from './duck.js';
import { type NamedColumn, type QueryFile, readSql } from './query-columns.js';
import { hasOption, type ReaderCall } from './query-readers.js';
import type { SyntaxNode } from './query-syntax.js';

interface CsvFile extends QueryFile {
  delimiter: string;
  skipped: number;
  hasHeader: boolean;
}

export interface QueryOverFiles {
  duck: Duck;
  nodes: readonly SyntaxNode[];
  sources: readonly QueryFile[];
  named: readonly NamedColumn[];
}

const isNumberType = (type: string): boolean => /INT|DOUBLE/.test(type);
const TYPES_BY_NAME = /,\s*(column_|d)?types\s*:?=\s*\{[^}]*\}/i;

/**
 * Leaves out the files that cannot be sniffed: the query itself says why.
 * @throws UserError if rows would be left out
 */
export async function sniff(duck: Duck, call: ReaderCall): Promise<QueryFile[]> {
  const [types = ''] = TYPES_BY_NAME.exec(call.options.toLowerCase()) ?? [];
  const stated = types.split(/[{,]\s*['"]?|['"]?\s*:/);
  const all: QueryFile[] = [];
  for (const file of call.files) {
    const sniffWith = async (options: string): Promise<CsvFile[]> => {
      const sql = `SELECT Delimiter AS delimiter, SkipRows::INTEGER AS skipped, HasHeader AS hasHeader, Columns AS columns
        FROM sniff_csv(${literal(escapeGlob(file))}${options})`;
      return (await runSql<CsvFile>(duck, sql)).map((row) => ({ ...row, file, format: 'csv', options }));
    };
    // the file may lack a column whose type is given
    const [sniffed] = await sniffWith(call.options)
      .catch(() => sniffWith(call.options.replace(TYPES_BY_NAME, '')))
      .catch(() => []);
    if (!sniffed) continue;
    if (!hasOption(call.options, 'skip|ignore_errors')) await requireNoSkippedData(sniffed);
    for (const column of sniffed.columns) column.isStated = stated.includes(column.name.toLowerCase());
    all.push(sniffed);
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
  { duck, sources, named }: QueryOverFiles,
  { message }: Error,
): Promise<string | undefined> {
  const csvFiles = sources.filter(({ format }) => format === 'csv');
  for (const file of csvFiles) {
    const row = await findUnevenRow(duck, file);
    if (row) return row;
  }
  for (const column of /VARCHAR|convert string/.test(message) ? named : []) {
    const cell = await findTextCell(duck, column, { mayHaveUnit: true });
    if (cell) return cell.message;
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

const LIKE_NUMBER = /^\W*\d[\d.,'’\p{Z}]*$/u;
const WITH_UNIT = /^\W*\d[\d.,'’\p{Z}]*\D*$/u;
export const MISSING_VALUE = /^"?(#?[Nn]\/?[Aa]|null|NULL|None|nil|-+|\?)"?$/;
const LIKE_VERSION = /\.\d\d?\.|\.\d+\.\d\d?$/;

/** Names the first cell that makes text of a column of numbers, unless the query asks for text. */
export async function findTextCell(
  duck: Duck,
  { name, type, parents, isStated, source }: NamedColumn,
  { mayHaveUnit }: { mayHaveUnit: boolean },
): Promise<{ text: string; message: string } | undefined> {
  const { file, format } = source;
  // DuckDB gives the type JSON to a field with both numbers and texts
  if (type !== (format === 'csv' ? 'VARCHAR' : 'JSON') || isStated || parents) return undefined;
  const column = quoteName(name);
  const matches = (pattern: RegExp) => `regexp_matches(${column}, ${literal(pattern.source)})`;
  const isNumber = `${matches(mayHaveUnit ? WITH_UNIT : LIKE_NUMBER)} AND NOT ${matches(LIKE_VERSION)}`;
  const [row] = await runSql<{ share: number | null; text: string | null }>(
    duck,
    `SELECT avg((${isNumber})::INT) FILTER (NOT ${matches(MISSING_VALUE)}) AS share,
       any_value(${column}) FILTER (try_cast(${column} AS DOUBLE) IS NULL) AS text
     FROM ${readSql(source)}`,
  );
  if (row?.share === null && mayHaveUnit)
    return { text: '', message: `${file}: the column ${name} has no values` };
  if (!row?.text || (row.share ?? 0) < 0.5) return undefined;
  if (format !== 'csv') {
    const advice = `If it is a missing value, write try_cast(${column} as double)`;
    return { text: row.text, message: `${file}, column ${name}: ${row.text} is no number. ${advice}` };
  }
  const asNumbers = readSql(source, `, types = {${literal(name)}: 'DOUBLE'}`);
  const message = await errorOf(duck, `SELECT sum(${column}) FROM ${asNumbers}`);
  const [, line, value] = /Line: (\d+).*?convert string "(.*?)" to/s.exec(message) ?? [];
  if (value === undefined) return undefined;
  const advice = `${adviceOn(value, name)}. If the column is text, use read_csv(…, types = {${literal(name)}: 'VARCHAR'})`;
  return {
    text: value,
    message: `${file}, line ${line}, column ${name}: ${JSON.stringify(value)} is no number. ${advice}`,
  };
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
async function findUnevenRow(duck: Duck, source: QueryFile): Promise<string | undefined> {
  const { file, columns } = source;
  const heading = columns.length === 1 ? (columns[0]?.name ?? '') : '';
  const delimiter = [';', '\t', ','].find((mark) => heading.includes(mark));
  if (!delimiter) return undefined;
  const types = heading.split(delimiter).map((_, i) => `c${i}: 'VARCHAR'`);
  const options = `, auto_detect = false, delim = ${literal(delimiter)}, columns = {${types}}`;
  const message = await errorOf(duck, `SELECT max(COLUMNS(*)) FROM ${readSql({ ...source, options })}`);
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
