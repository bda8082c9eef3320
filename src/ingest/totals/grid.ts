// Finds the header of a table of totals, and reads its cells.

import { basename, dirname } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { parse } from 'csv-parse/sync';
import { UserError } from '../../common/errors.js';
import { normalizeText, type TableRow } from '../../common/read-table.js';
import { readText } from '../../common/read-text.js';
import { trueText } from '../../dataset/csv-file.js';
import { findColumn, findVagueTime, isSameName } from '../logs/column-names.js';
import { type Head, objectIn } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import type { Table } from '../logs/table.js';
import { csvTables, headerlessTable, jsonTable } from '../logs/tables.js';
import { descriptionIn, isPlainLatency, LATENCIES, measureIn } from './headings.js';

export interface GridRow extends TableRow {
  line: number;
}

export interface Grid {
  path: string;
  headings: string[];
  /** Their fields are named by the headings. A missing value is empty. */
  rows: GridRow[];
}

const isResult = (heading: string): boolean =>
  ['throughput', ...LATENCIES].includes(measureIn(heading)?.name ?? '');

/** Returns how to read a text as a table with a row for each run. Undefined if it is none. */
export function totalsTableIn(head: Head, told: Told): Table | undefined {
  const toldNames = Object.entries(told.totalsColumns ?? {}).flatMap(([role, { name }]) =>
    isResult(role) ? name : [],
  );
  if (!head.lines.some((line) => line.trim())) return undefined;
  const isJson = /^\s*(\[\s*)?\{/.test(head.lines.slice(0, 3).join(''));
  if (toldNames.length > 0 && toldNames.every((name) => /^\d+$/.test(name))) return headerlessTable(head);
  const isTold = ({ columns }: Table) =>
    columns.some(({ name }) => toldNames.some((one) => isSameName(one, name)));
  let widest: Table | undefined;
  const widthOf = (table?: Table) => table?.columns.filter(({ name }) => name).length ?? 0;
  for (const table of isJson ? [jsonTable({ ...head, lines: asJsonLines(head.lines) })] : csvTables(head)) {
    // a title may have the word throughput too, but it is narrower than the header
    if (
      widthOf(table) > widthOf(widest) &&
      table.columns.some(({ examples }, i) => i > 0 && examples.length > 0)
    )
      widest = table;
  }
  return widest && (isTold(widest) || hasTotals(widest, told)) ? widest : undefined;
}

/** A log of requests may have a column such as `qps` too. So a table with times needs more signs of totals than one without. */
export function hasTotals({ columns }: Table, told: Told): boolean {
  const headings = columns.map(({ name }) => name);
  const results = columns.filter(
    ({ name, examples }) => isResult(name) && examples.some((one) => /\d/.test(one)),
  );
  const statistics = results.filter(({ name }) => !isPlainLatency(name));
  const has = (role: 'due' | 'start' | 'end' | 'outcome') =>
    told.columns[role] !== undefined || findColumn(headings, role) >= 0;
  const settings = columns.filter(({ name }) => describesRun(name));
  const isShort = columns.every(({ examples }) => examples.length < MAX_DOUBTFUL_ROWS);
  const hasTimes = has('due') || has('start') || has('end') || findVagueTime(headings) >= 0;
  if (!hasTimes)
    return statistics.length > 0 || (results.length > 0 && settings.length > 0 && isShort && !has('outcome'));
  const varying = statistics.filter(({ examples }) => new Set(examples).size > examples.length / 2);
  if (varying.length > 1 && statistics.length === results.length && !told.columns.latency) return true;
  const isConstant = ({ examples }: Table['columns'][number]) => new Set(examples).size === 1;
  // runs differ in their settings, or all last equally long
  const looksLikeRuns =
    !settings.every(isConstant) ||
    columns.some((one) => measureIn(one.name)?.name === 'seconds' && isConstant(one));
  return looksLikeRuns && (isShort && !has('outcome') ? varying.length > 0 : varying.length > 1);
}

/** `threads` is a number of clients, but `thread` is the client of a request. */
function describesRun(heading: string): boolean {
  const role = descriptionIn(heading)?.role;
  if (role === 'workers') return findColumn([heading], 'client') < 0;
  return role === 'fault' || role === 'database' || /scenario|experiment/i.test(heading);
}

/** A chosen limit. If the headings fit both, a longer table is one of requests. */
const MAX_DOUBTFUL_ROWS = 150;

const MISSING = /^(n\/?a|#n\/a|nan|null|nil|\\n|:?[-–—]+:?)$/i;

/** @throws UserError if a row does not fit the header */
export function readGrid({ path, source, titleLines, columns }: Table): Grid {
  const { separator = ',', hasHeader = true } = source.format === 'csv' ? source : {};
  const names = columns.map(({ name }) => normalizeText(name));
  const headings = names.filter(Boolean);
  const twice = headings.find((name, i) => headings.indexOf(name) !== i);
  if (twice) throw new UserError(`${path} has two columns named ${twice}: rename or remove one`);
  const skipped = source.format === 'json' ? 0 : titleLines + Number(hasHeader);
  const text = readText(path).split('\n').slice(skipped).join('\n');
  const records =
    source.format === 'json' ? jsonRecordsIn(text, columns, path) : recordsIn(text, separator, path);
  const rows = records.flatMap(({ record, info }): GridRow[] => {
    const line = skipped + info.lines;
    const cells = record
      .map((cell) => normalizeText(stripVTControlCharacters(cell).replaceAll('\0', '')))
      .map((cell) => (MISSING.test(cell) ? '' : cell));
    const isComment = cells[0]?.startsWith('#') && cells.length !== names.length;
    // a file with a header may lie among files whose columns are told by their numbers
    const isHeader = !hasHeader && line === 1 && cells.some(isResult) && !cells.some((cell) => Number(cell));
    if (isComment || isHeader || cells.every((cell, i) => cell === '' || (hasHeader && cell === names[i])))
      return [];
    if (cells.slice(names.length).some(Boolean))
      throw new UserError(
        `${path}, line ${line}: expected ${names.length} values, received ${cells.length}. Put a value with “${separator}” in quotes`,
      );
    const trueCell = (cell = '') =>
      cell.startsWith("'") ? trueText(dirname(path), basename(path), cell) : cell;
    const fields = Object.fromEntries(names.map((name, i) => [name, trueCell(cells[i])]));
    return [{ line, fields, separator, place: (column) => `${path}, line ${line}, column ${column}` }];
  });
  return { path, headings, rows };
}

interface LineOfCells {
  record: string[];
  info: { lines: number };
}

/** Gives each object of a JSON list a line. Other lines stay as they are. */
function asJsonLines(lines: string[]): string[] {
  try {
    return [JSON.parse(lines.join('\n'))].flat().map((one) => JSON.stringify(one));
  } catch {
    return lines;
  }
}

function jsonRecordsIn(text: string, columns: Table['columns'], path: string): LineOfCells[] {
  return asJsonLines(text.split('\n')).map((line, i) => {
    const object = line.trim() ? objectIn(line) : {};
    if (!object) throw new UserError(`${path}, line ${i + 1}: expected an object of JSON`);
    const textOf = (value: unknown) =>
      value && typeof value === 'object' ? JSON.stringify(value) : String(value ?? '');
    return { record: columns.map(({ name }) => textOf(object[name])), info: { lines: i + 1 } };
  });
}

function recordsIn(text: string, delimiter: string, path: string): LineOfCells[] {
  try {
    const options = { delimiter, info: true, relax_column_count: true, relax_quotes: true };
    return parse(text, { ...options, trim: delimiter.trim() !== '' }) as never;
  } catch (cause) {
    throw new UserError(`${path}: not a CSV file: ${(cause as Error).message}`, { cause });
  }
}
