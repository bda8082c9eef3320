// The numbers in the columns of a time series. NaN is a missing value.

import { normalizeText } from '../../common/read-table.js';
import { unitIn } from '../logs/column-names.js';
import { EXAMPLE_ROWS } from '../logs/head.js';
import type { Unit } from '../logs/layout.js';
import { isMissingNumber } from '../missing-values.js';
import type { GridRow } from '../totals/grid.js';
import { numberReader } from '../totals/numbers.js';
import { meansFailed } from '../totals/status.js';
import { type Cells, type Column, placeOf } from './cells.js';

const SUFFIX = /(?<=\d) ?\p{L}*\/?\p{L}+$/u;

/** Reads the cells of some rows. @throws UserError if one is no number of at least 0 */
export function numbersIn(table: Cells, { heading, cells }: Column, rows: readonly number[]): Float64Array {
  const examples = table.lines.slice(0, EXAMPLE_ROWS).map((_, row) => gridRow(table, table.columns, row));
  const read = numberReader({ path: table.path, headings: [], rows: examples });
  // beside semicolons, 1.234 may mean thousands
  const plain = table.separator === ';' ? /^\d+$/ : /^\d+(\.\d+)?$/;
  return Float64Array.from(rows, (row) => {
    const cell = cells[row] ?? '';
    if (plain.test(cell)) return Number(cell);
    if (isMissingNumber(cell) || meansFailed(cell)) return Number.NaN;
    const amount = normalizeText(cell).replace(/ ?([mnuµμ]?s|(ops?|req|tx)?\/s(ec)?|[tqr]ps)$/i, '');
    return read(gridRow(table, [], row), heading, amount) ?? Number.NaN;
  });
}

export function gridRow(table: Cells, columns: readonly Column[], row: number): GridRow {
  const fields = columns.map(({ heading, cells }) => [heading, normalizeText(cells[row] ?? '')]);
  return {
    path: table.path,
    line: table.lines[row] ?? 0,
    fields: Object.fromEntries(fields),
    separator: table.separator,
    place: (heading) => placeOf(table, row, heading),
  };
}

/** The unit of a cell such as `12ms`. */
export function unitOfCell(cell = ''): Unit | undefined {
  const [suffix] = SUFFIX.exec(cell) ?? [];
  return suffix ? unitIn(`a_${suffix}`) : undefined;
}

export function examplesIn({ cells }: Column): string[] {
  const examples: string[] = [];
  for (const cell of cells) if (!isMissingNumber(cell) && examples.push(cell) === EXAMPLE_ROWS) break;
  return examples;
}

export const isNumeric = (column: Column): boolean =>
  fractionOf(examplesIn(column), (cell) =>
    /^[-+]?\.?\d[\d.,'’\s]*(e[-+]?\d+)?$/i.test(cell.replace(SUFFIX, '')),
  ) > 0.5;

/** The fraction of the items that pass a test. NaN without items. */
export function fractionOf<T>(items: readonly T[], passes: (item: T) => boolean): number {
  return items.reduce((count, item) => count + Number(passes(item)), 0) / items.length;
}

/** Of two middle values, the lower. */
export const medianOf = (values: ArrayLike<number>): number =>
  at(Float64Array.from(values).sort(), (values.length - 1) >> 1);

export const at = (values: ArrayLike<number>, index: number): number => values[index] ?? Number.NaN;

export function differencesOf(values: ArrayLike<number>): number[] {
  const differences = new Array<number>(Math.max(0, values.length - 1));
  for (let i = 1; i < values.length; i++) differences[i - 1] = at(values, i) - at(values, i - 1);
  return differences;
}
