// A long table has a row for each metric of each run or interval.

import { unitIn } from '../logs/column-names.js';
import { meaningOf } from '../series/headings.js';
import { isOutage, isStatisticOrTime, longColumns } from '../totals/headings.js';
import { type Cells, type Column, rowsOf } from './cells.js';

/** Gives each metric a column. A metric that comes again begins the next row. */
export function pivoted(table: Cells): Cells {
  const long = longColumns(table.columns.map(({ heading }) => heading));
  if (!long) return table;
  const cellsOf = (name?: string) => table.columns.find(({ heading }) => heading === name)?.cells ?? [];
  const [names, values, units] = [cellsOf(long.metric), cellsOf(long.value), cellsOf(long.unit)];
  const others = table.columns.filter(({ heading }) => !Object.values(long).includes(heading));
  // each metric of a run may have a time of its own
  const isShared = ({ cells }: Column) => new Set(cells).size <= cells.length / 1.5;
  const keys = others.filter((column) => !isStatisticOrTime(column.heading) || isShared(column));

  const metrics = new Map<string, string[]>();
  const repeats = new Map<string, number>();
  const positions = new Map<string, number>();
  const firstRows: number[] = [];
  for (const row of rowsOf(table)) {
    const { heading, cell } = withUnit(names[row] ?? '', values[row] ?? '', units[row] ?? '');
    const key = JSON.stringify(keys.map((column) => column.cells[row]));
    const repeat = (repeats.get(key + heading) ?? 0) + 1;
    repeats.set(key + heading, repeat);
    const position = positions.get(key + repeat) ?? firstRows.push(row) - 1;
    positions.set(key + repeat, position);
    const cells = metrics.get(heading) ?? [];
    cells[position] = cell;
    metrics.set(heading, cells);
  }
  if (![...metrics.keys()].some((heading) => meaningOf(heading) ?? isOutage(heading))) return table;
  return {
    ...table,
    isReshaped: true,
    lines: firstRows.map((row) => table.lines[row] ?? 0),
    columns: [
      ...others.map(({ heading, cells }) => ({ heading, cells: firstRows.map((row) => cells[row] ?? '') })),
      ...[...metrics].map(([heading, cells]) => ({
        heading,
        cells: firstRows.map((_, i) => cells[i] ?? ''),
      })),
    ],
  };
}

/** A unit of time goes with the value. That of a rate goes with the name, unless the name has one. */
function withUnit(name: string, value: string, unit: string): { heading: string; cell: string } {
  const isTime = unitIn(`a_${unit}`) !== undefined && !unit.includes('/');
  if (isTime) return { heading: name, cell: value && `${value} ${unit}` };
  const isNeeded = /[/%]|^k|bps/i.test(unit) && !/per|[/_]s(ec)?$|ps$/i.test(name);
  return { heading: isNeeded ? `${name} (${unit})` : name, cell: value };
}
