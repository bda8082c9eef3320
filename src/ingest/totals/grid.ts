// Reads the cells of a table of totals.

import { basename, dirname } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { parse } from 'csv-parse/sync';
import { UserError } from '../../common/errors.js';
import { normalizeText, type TableRow } from '../../common/read-table.js';
import { readText } from '../../common/read-text.js';
import { trueText } from '../../dataset/csv-file.js';
import { DATA_BLOCK, rowConverter } from '../logs/gnuplot-rows.js';
import type { Told } from '../logs/options.js';
import type { Table } from '../logs/table.js';
import { isMissingText } from '../missing-values.js';
import { isResult } from './headings.js';
import { jsonRecords, parseJson } from './json-records.js';
import { resultTest } from './recognise.js';

export interface GridRow extends TableRow {
  path: string;
  line: number;
  /** Whether a cell says that its value is missing, as `N/A` does. */
  hasGap?: boolean;
}

export interface Grid {
  path: string;
  headings: string[];
  /** Their fields are named by the headings. A missing value is empty. */
  rows: GridRow[];
  /** Whether it was written for gnuplot, where blocks of rows are different curves. */
  isForGnuplot?: boolean;
}

const cleaned = (cell: string): string => normalizeText(stripVTControlCharacters(cell).replaceAll('\0', ''));
const withoutGap = (cell: string): string => (isMissingText(cell) ? '' : cell);

/** @throws UserError if a row does not fit the header */
export function readGrid(table: Table, told: Told): Grid {
  const { path, source, titleLines, columns } = table;
  if (source.format !== 'csv') return readJsonGrid(path, told);
  const { gnuplot, width } = source;
  const lines = readText(path).split('\n').slice(titleLines);
  const header = columns.slice(0, width).map(({ name }) => normalizeText(name));
  if (!gnuplot) return gridOfLines({ ...table, ...source }, header, lines);
  const converted = lines.map(rowConverter(path, gnuplot));
  const grid = gridOfLines({ ...table, ...source }, [...header, DATA_BLOCK], converted);
  return { ...withoutOnlyBlock(grid), isForGnuplot: !gnuplot.isPlain };
}

function withoutOnlyBlock(grid: Grid): Grid {
  if (grid.rows[0]?.fields[DATA_BLOCK] !== grid.rows.at(-1)?.fields[DATA_BLOCK]) return grid;
  return {
    ...grid,
    headings: grid.headings.filter((heading) => heading !== DATA_BLOCK),
    rows: grid.rows.map(({ fields: { [DATA_BLOCK]: _, ...fields }, ...row }) => ({ ...row, fields })),
  };
}

/** @param lines those below the title */
function gridOfLines(
  { path, titleLines, separator, hasHeader }: Table & { separator: string; hasHeader: boolean },
  header: string[],
  lines: readonly string[],
): Grid {
  const width = header.length;
  const skipped = titleLines + Number(hasHeader);
  const text = lines.slice(Number(hasHeader)).join('\n');
  const records = recordsIn(text, separator, path).filter(({ record }) => record.some(Boolean));
  const firstCells = records.map(({ record: [first = ''] }) => first);
  // R's write.table has no heading above its row names
  const areRowNames =
    text.startsWith('"') || (separator !== ',' && firstCells.every((cell, i) => Number(cell) === i + 1));
  const isShifted = records.every(({ record }) => record.length === width + 1 && record[width]);
  if (areRowNames && isShifted && new Set(firstCells).size === records.length) header.unshift('');
  const names = header[0] === '' && !isRowIndex(firstCells) ? header.with(0, 'row_name') : header;
  const headings = names.filter(Boolean);
  const twice = headings.find((name, i) => headings.indexOf(name) !== i);
  if (twice) throw new UserError(`${path} has two columns named ${twice}: rename or remove one`);
  const rows = records.flatMap(({ record, info }): GridRow[] => {
    const line = skipped + info.lines;
    const cells = record.map(cleaned).map(withoutGap);
    const isComment = cells[0]?.startsWith('#') && cells.length !== names.length;
    // a file with a header may lie among files whose columns are told by their numbers
    const isHeader = !hasHeader && line === 1 && cells.some(isResult) && !cells.some((cell) => Number(cell));
    if (isComment || isHeader || cells.every((cell, i) => cell === '' || (hasHeader && cell === header[i])))
      return [];
    if (cells.slice(names.length).some(Boolean))
      throw new UserError(
        `${path}, line ${line}: expected ${names.length} values, received ${cells.length}. Put a value with “${separator}” in quotes`,
      );
    const trueCell = (cell = '') =>
      cell.startsWith("'") ? trueText(dirname(path), basename(path), cell) : cell;
    const fields = Object.fromEntries(names.map((name, i) => [name, trueCell(cells[i])]));
    const hasGap = record.some((cell) => isMissingText(cell));
    return [
      { path, line, fields, hasGap, separator, place: (column) => `${path}, line ${line}, column ${column}` },
    ];
  });
  return { path, headings, rows };
}

interface LineOfCells {
  record: string[];
  info: { lines: number };
}

/** An unnamed first column may also have the names of systems, or a parameter such as 1, 4, 16. */
function isRowIndex(cells: readonly string[]): boolean {
  const numbers = cells.map(Number);
  const grows =
    numbers.length > 2 && numbers.every((number, i) => number > 0 && number >= 2 * (numbers[i - 1] ?? 0));
  return numbers.every(Number.isInteger) && !grows;
}

function readJsonGrid(path: string, told: Told): Grid {
  const records = jsonRecords(parseJson(readText(path), path), resultTest(told));
  const rows = records.map(
    (record, i): GridRow => ({
      path,
      line: i + 1,
      fields: Object.fromEntries(
        Object.entries(record).map(([key, cell]) => [cleaned(key), withoutGap(cleaned(cell))]),
      ),
      separator: ',',
      place: (column) => `${path}, record ${i + 1}, field ${column}`,
    }),
  );
  return {
    path,
    headings: [...new Set(rows.flatMap(({ fields }) => Object.keys(fields)))].filter(Boolean),
    rows: rows.filter(({ fields }) => Object.values(fields).some(Boolean)),
  };
}

function recordsIn(text: string, delimiter: string, path: string): LineOfCells[] {
  try {
    const options = { delimiter, info: true, relax_column_count: true, relax_quotes: true };
    return parse(text, { ...options, trim: delimiter.trim() !== '' }) as never;
  } catch (cause) {
    throw new UserError(`${path}: not a CSV file: ${(cause as Error).message}`, { cause });
  }
}
