// A spreadsheet saves cells that are merged downwards as one value, and then empty cells.

import { meansNoFault } from '../totals/fault-words.js';
import { type Cells, type Column, rowsOf } from './cells.js';
import type { Roles } from './roles.js';

/** Fills such cells, and returns the headings of their columns. `leading` are the extra columns before the results. */
export function fillMergedCells(table: Cells, { described }: Roles, leading: readonly Column[]): string[] {
  // the table `performance` leaves empty what is not known
  if (described.setting || table.hasRecords) return [];
  const { fault, target_role, severity, database, workers, workload, variant } = described;
  const merged = table.columns.filter(looksMerged);
  // an empty fault means the baseline, unless the table has a word for that
  const namesBaseline = [...new Set(fault?.cells)].some((cell) => cell !== '' && meansNoFault(cell));
  const filled = new Map<Column, string[]>();
  for (const row of rowsOf(table)) {
    const continuesFault = namesBaseline && !fault?.cells[row];
    const firstFilled = table.columns.findIndex(({ cells }) => cells[row]);
    const continues = (column: Column, position: number) => {
      if (column === database || (continuesFault && [fault, target_role, severity].includes(column)))
        return true;
      const isOuter = position < firstFilled && [target_role, severity, variant, ...leading].includes(column);
      return merged.includes(column) && (isOuter || column === workers || column === workload);
    };
    for (const [position, column] of table.columns.entries()) {
      const above = (filled.get(column) ?? column.cells)[row - 1];
      if (column.cells[row] || !above || !continues(column, position)) continue;
      filled.getOrInsertComputed(column, () => [...column.cells])[row] = above;
    }
  }
  for (const [column, cells] of filled) column.cells = cells;
  return [...filled.keys()].map(({ heading }) => heading);
}

/** Whether a column has several values, and an empty cell between any two. */
function looksMerged({ cells }: Column): boolean {
  return cells.every((cell, i) => !cell || !cells[i + 1]) && new Set(cells.filter(Boolean)).size > 1;
}
