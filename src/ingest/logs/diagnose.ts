import { createReadStream } from 'node:fs';
import { createInterface } from 'node:readline';
import { UserError } from '../../common/errors.js';
import { type Duck, runSql } from '../../dataset/duck.js';
import type { Field } from './layout.js';
import type { PlainFile } from './plain-file.js';
import { type Check, checksOf, rowsSql } from './rows-sql.js';

/** Finds the first row of a file that breaks a rule. @throws UserError that names its line and column */
export async function requireGoodRows(
  duck: Duck,
  file: PlainFile,
  checks: readonly Check[] = checksOf(file.layout, 'lenient'),
): Promise<void> {
  const problem = await firstBadRow(duck, file, checks);
  if (problem) throw new UserError(`${file.path}, ${problem}`);
}

/** Describes the first row that fails one of the checks, with its line and column. */
export async function firstBadRow(
  duck: Duck,
  file: PlainFile,
  checks: readonly Check[],
): Promise<string | undefined> {
  if (checks.length === 0) return undefined;
  const cases = (then: (field: Field, i: number) => string) =>
    `CASE ${checks.map(({ isBroken, field }, i) => `WHEN ${isBroken} THEN ${then(field, i)}`).join(' ')} END`;
  const [bad] = await runSql<{ record: bigint; check_no: number; cell: string | null }>(
    duck,
    `SELECT row_record AS record, ${cases((_, i) => String(i))} AS check_no, ${cases(({ sql }) => `(${sql})::VARCHAR`)} AS cell
     FROM (${rowsSql(file.layout, [file.plainPath], 'lenient')}) WHERE check_no IS NOT NULL LIMIT 1`,
  ).catch((cause: Error) => {
    throw unreadable(file, cause);
  });
  if (!bad) return undefined;
  const { field, expected } = checks[bad.check_no]!;
  const [what, ...advice] = expected.split('. ');
  const received = bad.cell === null ? 'nothing' : JSON.stringify(bad.cell.slice(0, 80));
  return [
    `${await placeOf(file, Number(bad.record))}, column ${field.label}: expected ${what}, received ${received}`,
    ...advice,
  ].join('. ');
}

/** Puts an error of DuckDB's readers into the user's terms. */
export function unreadable({ path, layout }: PlainFile, cause: Error): UserError {
  const { message } = cause;
  const [, line] = /(?:on Line:|in line) (\d+)/.exec(message) ?? [];
  const [, expected, found] = /Expected Number of Columns: (\d+) Found: (\d+)/.exec(message) ?? [];
  const place = line ? `${path}, line ${Number(line) + (layout.titleLines ?? 0)}` : path;
  let why = 'expected rows of the same form as its first ones. If the file is damaged, copy it again';
  if (expected)
    why = `expected ${expected} fields, received ${Number(found) > Number(expected) ? 'more' : found}`;
  else if (/unterminated quote/i.test(message)) why = 'a quote is not closed, or text follows it';
  else if (/Malformed JSON/.test(message)) why = 'expected one JSON object on each line';
  else if (/maximum.line.size|maximum_object_size/i.test(message)) why = 'expected a line of at most 4 MB';
  else if (/JSON transform error/.test(message))
    why = 'expected an object with values like those of the first rows';
  else if (/Out of Memory|No space left/i.test(message))
    why = 'there is too little memory or disk space to read it';
  const [, original] = /^Original Line: (.*)$/m.exec(message) ?? [];
  return new UserError(`${place}: ${why}${original ? `: ${JSON.stringify(original.slice(0, 120))}` : ''}`, {
    cause,
  });
}

/** Finds the line on which a record begins. Blank lines are no records, and a quoted field may have several lines. */
async function placeOf(
  { plainPath, layout: { source, titleLines = 0 } }: PlainFile,
  record: number,
): Promise<string> {
  if (source.format === 'parquet') return `row ${record}`;
  const input = createReadStream(plainPath);
  let records = source.format === 'csv' && source.hasHeader ? -1 : 0;
  let [lineNo, isInQuotes] = [titleLines, false];
  for await (const line of createInterface({ input, crlfDelay: Number.POSITIVE_INFINITY })) {
    lineNo++;
    if (!isInQuotes && line !== '' && ++records === record) break;
    if (source.format === 'csv' && source.quote && line.split('"').length % 2 === 0) isInQuotes = !isInQuotes;
  }
  input.destroy();
  return `line ${lineNo}`;
}
