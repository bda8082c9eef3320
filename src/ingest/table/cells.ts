// A user's table as text, column by column. Nothing here knows what a column means.

import { stripVTControlCharacters } from 'node:util';
import { UserError } from '../../common/errors.js';
import { normalizeText } from '../../common/read-table.js';
import { isMissingNumber, isMissingText } from '../missing-values.js';
import { meansFailed } from '../totals/status.js';

export interface Column {
  heading: string;
  cells: readonly string[];
}

export interface Cells {
  path: string;
  separator: string;
  columns: Column[];
  /** The line of each row, or the number of its record. */
  lines: number[];
  /** The lines that have more cells than the header. */
  overlongLines?: number[];
  /** Whether the file has records, each with its own fields, in place of lines with the same. */
  hasRecords?: boolean;
  /** Whether only blank lines divide it into blocks. In a table of runs, they mean nothing. */
  hasPlainBlocks?: boolean;
  /** Whether it had to be flattened or pivoted. */
  isReshaped?: boolean;
}

export const isPlainNumber = (cell: string): boolean => /^\d*\.?\d*$/.test(cell);

export function cleaned(cell: string): string {
  return /^[!-~]*$/.test(cell) ? cell : normalizeText(stripVTControlCharacters(cell).replaceAll('\0', ''));
}

/** People also write a word such as “crashed” in place of a number. */
export const hasNoNumber = (cell: string): boolean =>
  isPlainNumber(cell) ? cell === '' : isMissingNumber(cell) || meansFailed(cell);

export const isNumber = (cell: string): boolean =>
  /^[-+]?[.,]?\d[\d.,'’ ]*(e[-+]?\d+)? ?(%|\p{L}{0,3}\/?s|[KMGT]i?B)?$/iu.test(cell);

/** Many rules ask about the same column, which may have a million cells. */
const isNumericByCells = new WeakMap<readonly string[], boolean>();

/** Whether most cells that are not missing have a number. */
export function isNumeric({ cells }: Column): boolean {
  return isNumericByCells.getOrInsertComputed(cells, hasMostlyNumbers);
}

function hasMostlyNumbers(cells: readonly string[]): boolean {
  const filled = cells.filter((cell) => !hasNoNumber(cell));
  return filled.filter(isNumber).length > filled.length / 2;
}

/** Empty for a word such as N/A, and without a column. */
export function textAt(column: Column | undefined, row: number): string {
  const cell = column?.cells[row] ?? '';
  return isPlainNumber(cell) || !isMissingText(cell) ? cell : '';
}

export function placeOf({ path, lines, hasRecords }: Cells, row: number, heading: string): string {
  return hasRecords
    ? `${path}, record ${lines[row]}, field ${heading}`
    : `${path}, line ${lines[row]}, column ${heading}`;
}

export const rowsOf = ({ lines }: Cells): number[] => [...lines.keys()];

/** Removes the other rows from the table itself, so that its columns keep their roles. Returns their lines. */
export function keepRows(table: Cells, isKept: (row: number) => boolean): number[] {
  const kept = table.lines.map((_, row) => isKept(row));
  const leftOut = table.lines.filter((_, row) => !kept[row]);
  if (leftOut.length === 0) return [];
  for (const column of table.columns) column.cells = column.cells.filter((_, row) => kept[row]);
  table.lines = table.lines.filter((_, row) => kept[row]);
  return leftOut;
}

/** @throws UserError if a row has more cells than the header, or if a heading comes twice */
export function requireRegularRows({ path, columns, lines, overlongLines = [], separator }: Cells): void {
  const overlong = overlongLines.find((line) => lines.includes(line));
  if (overlong)
    throw new UserError(
      `${path}, line ${overlong}: has more values than the header. Put a value with “${separator}” in quotes`,
    );
  const twice = columns.find(({ heading }, i) => columns.findIndex((other) => other.heading === heading) < i);
  if (twice) throw new UserError(`${path} has two columns named ${twice.heading}: rename or remove one`);
}
