import { parse } from 'csv-parse/sync';
import { UserError } from './errors.js';
import { readText } from './read-text.js';

export interface TableRow {
  readonly fields: Readonly<Record<string, string>>;
  readonly separator: string;
  /** Returns the file, line and column of a cell, for error messages. */
  place(column: string): string;
}

/** Reads a CSV file from any spreadsheet: with commas, semicolons or tabs, and columns in any order and letter case. */
export function readTable(path: string, required: readonly string[]): TableRow[] {
  const text = readText(path);
  const lines = text.split('\n', MAX_TITLE_LINES + 1);
  const headerIndex = headerIndexIn(lines, required);
  const header = lines[headerIndex] ?? '';
  const separator = separatorOf(header, required);
  const columns = namesIn(header, separator);
  const missing = required.filter((name) => !columns.includes(name));
  if (missing.length > 0)
    throw new UserError(
      `${path}, line ${headerIndex + 1}: no column ${missing.join(', ')}: expected ${required.join(',')}, received ${JSON.stringify(header.slice(0, 120))}`,
    );
  let records: { record: Record<string, string>; info: { lines: number } }[];
  try {
    records = parse(text, {
      columns: (names: string[]) => names.map((name) => columnName(name) || false),
      delimiter: separator,
      from_line: headerIndex + 1,
      info: true,
      skip_empty_lines: true,
      skip_records_with_empty_values: true,
      trim: true,
    }) as unknown as typeof records;
  } catch (cause) {
    throw new UserError(`${path}: not a CSV file: ${(cause as Error).message}`, { cause });
  }
  return records.map(({ record, info }) => {
    const place = (column: string) => `${path}, line ${info.lines}, column ${column}`;
    const fields = Object.entries(record).map(([name, input]) => {
      if (!UNPRINTABLE.test(input)) return [name, normalizeText(input)];
      throw new UserError(`${place(name)}: expected printable text, received ${JSON.stringify(input)}`);
    });
    return { fields: Object.fromEntries(fields), separator, place };
  });
}

const MAX_TITLE_LINES = 10;

/** Skips a title, and a line such as `sep=;`, which tells Excel the separator. */
function headerIndexIn(lines: readonly string[], required: readonly string[]): number {
  const first = /^"?sep=/i.test(lines[0] ?? '') ? 1 : 0;
  const hasAll = (line: string) =>
    required.every((name) => namesIn(line, separatorOf(line, required)).includes(name));
  return Math.max(first, lines.findIndex(hasAll));
}

/** Control characters, except tabs and line breaks. */
const UNPRINTABLE = /[^\P{Cc}\t\n]/u;

/** Lets texts that look alike compare equal. Macs write accents as separate characters, and text from web pages has no-break spaces. */
export function normalizeText(input: string): string {
  return input
    .normalize('NFC')
    .replace(/[\u00a0\u202f]/g, ' ')
    .trim();
}

/** Tries each separator on the header, and picks the one that finds the largest number of required columns. */
function separatorOf(header: string, required: readonly string[]): string {
  const countRequired = (separator: string) =>
    namesIn(header, separator).filter((name) => required.includes(name)).length;
  return [',', ';', '\t'].reduce((best, one) => (countRequired(one) > countRequired(best) ? one : best));
}

/** Returns the column names in a header. A plain split is enough, because required names contain neither separators nor quotes. */
function namesIn(header: string, separator: string): string[] {
  return header.split(separator).map(columnName);
}

/** Spells a column name as this project's files do: `Target role` becomes `target_role`. */
function columnName(heading: string): string {
  return heading
    .replaceAll('"', '')
    .trim()
    .toLowerCase()
    .replace(/[\s-]+/g, '_');
}

export function textIn({ fields, place }: TableRow, column: string): string {
  if (fields[column]) return fields[column];
  throw new UserError(`${place(column)}: expected a value, received nothing`);
}

/** Returns the entry of `names` that matches a cell, as in {@link findName}. @throws UserError if no entry matches */
export function nameIn<N extends string>(row: TableRow, column: string, names: readonly N[]): N {
  const input = textIn(row, column);
  const name = findName(names, input);
  if (name) return name;
  throw new UserError(
    `${row.place(column)}: expected ${names.length > 1 ? 'one of ' : ''}${names.join(', ')}, received ${JSON.stringify(input)}`,
  );
}

/** Returns the entry of `names` that matches a user's input, ignoring letter case, spaces, hyphens and underscores. */
export function findName<N extends string>(names: readonly N[], input: string): N | undefined {
  const simplify = (name: string) => name.toLowerCase().replace(/[\s_\p{Pd}]/gu, '');
  return names.find((name) => simplify(name) === simplify(input));
}

/** Like {@link numberIn}, but requires a number above 0. @throws UserError if the cell is empty or holds anything else */
export function positiveIn(row: TableRow, column: string, isInteger = false): number {
  const number = numberIn(row, column, isInteger);
  if (number !== null && number > 0 && (!isInteger || Number.isInteger(number))) return number;
  throw new UserError(
    `${row.place(column)}: expected a ${isInteger ? 'whole ' : ''}number above 0, received ${number ?? 'nothing'}`,
  );
}

/** Parses `1.5` or `1,5`; an empty cell is null. With `isInteger`, `1.000` is 1000. @throws UserError if ambiguous or not a number */
export function numberIn(
  { fields, separator, place }: TableRow,
  column: string,
  isInteger = false,
): number | null {
  const text = fields[column] ?? '';
  if (text === '') return null;
  const [, mark = '', moreGroups] = /^[-+]?[1-9]\d{0,2}([., '’])\d{3}(\1\d{3})*$/.exec(text) ?? [];
  const digits = mark && text.replaceAll(mark, '');
  const isThousands = digits && (isInteger || moreGroups || !['.', ','].includes(mark));
  if (digits && !isThousands && (mark === ',' || separator === ';'))
    throw new UserError(
      `${place(column)}: ${text} may mean thousands or decimals: write ${digits} for thousands, or ${text}0 for decimals`,
    );
  const canonical = isThousands ? digits : text.replace(/^([-+]?\d*),(\d+(?:e[-+]?\d+)?)$/i, '$1.$2');
  const number = /^[-+]?(\d+\.?\d*|\.\d+)(e[-+]?\d+)?$/i.test(canonical) ? Number(canonical) : Number.NaN;
  if (Number.isFinite(number)) return number;
  throw new UserError(`${place(column)}: expected a number, received ${JSON.stringify(text)}`);
}
