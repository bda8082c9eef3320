// A spreadsheet saves cells that are merged downwards as one value, and then empty cells.

import type { Columns } from './columns.js';
import { meansNoFault } from './fault-words.js';
import type { Grid } from './grid.js';

/** Returns the table with such cells filled, and the headings of their columns. */
export function fillMergedCells(
  grid: Grid,
  { described, others }: Columns,
): { grid: Grid; filled: string[] } {
  // the table `performance` leaves empty what is not known
  if (described.setting) return { grid, filled: [] };
  const { fault = '', target_role, severity, database, workers, workload, variant } = described;
  const cellsOf = (heading: string) => grid.rows.map(({ fields }) => fields[heading] ?? '');
  const [firstHeading] = grid.headings;
  const leading = others.filter(({ isAmongResults }) => !isAmongResults).map(({ name }) => name);
  const merged = new Set(grid.headings.filter((heading) => looksMerged(cellsOf(heading))));
  // an empty fault means the baseline, unless the table has a word for that
  const namesBaseline = cellsOf(fault).some((cell) => cell !== '' && meansNoFault(cell));
  const filled = new Set<string>();
  let above: Record<string, string> = {};
  const rows = grid.rows.map((row) => {
    const continuesFault = namesBaseline && !row.fields[fault];
    const continues = (heading: string) => {
      if (heading === fault) return continuesFault;
      if (heading === target_role || heading === severity)
        return continuesFault || (heading === firstHeading && merged.has(heading));
      if (heading === database) return true;
      if (heading === workers || heading === workload) return merged.has(heading);
      const isLeading = grid.headings
        .slice(0, grid.headings.indexOf(heading))
        .every((left) => !row.fields[left]);
      return [variant, ...leading].includes(heading) && isLeading && merged.has(heading);
    };
    const fields = { ...row.fields };
    for (const heading of grid.headings) {
      const value = above[heading];
      if (fields[heading] || !value || !continues(heading)) continue;
      fields[heading] = value;
      filled.add(heading);
    }
    above = fields;
    return { ...row, fields };
  });
  return { grid: { ...grid, rows }, filled: [...filled] };
}

/** Whether a column has several values, and an empty cell between any two. */
function looksMerged(cells: readonly string[]): boolean {
  return new Set(cells.filter(Boolean)).size > 1 && cells.every((cell, i) => !cell || !cells[i + 1]);
}
