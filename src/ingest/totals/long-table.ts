// A long table has a row for each metric of each run.

import { unitIn } from '../logs/column-names.js';
import type { Grid, GridRow } from './grid.js';
import { isStatisticOrTime, longColumns } from './headings.js';

/** Gives each metric a column. A metric that comes again begins the next trial. */
export function pivoted(grid: Grid): Grid {
  const long = longColumns(grid.headings);
  if (!long) return grid;
  const others = grid.headings.filter((heading) => !Object.values(long).includes(heading));
  const keys = others.filter((heading) => !isStatisticOrTime(heading));
  const runs = new Map<string, GridRow>();
  const repeats = new Map<string, number>();
  const metrics = new Set<string>();
  for (const row of grid.rows) {
    const { [long.metric]: name = '', [long.value]: value = '' } = row.fields;
    const unit = (long.unit && row.fields[long.unit]) ?? '';
    const isTime = unitIn(`a_${unit}`) !== undefined && !unit.includes('/');
    const metric =
      isTime || !/[/%]|^k|bps/i.test(unit) || /per|[/_]s(ec)?$|ps$/i.test(name) ? name : `${name} (${unit})`;
    const key = JSON.stringify(keys.map((heading) => row.fields[heading]));
    const trial = (repeats.get(key + metric) ?? 0) + 1;
    repeats.set(key + metric, trial);
    metrics.add(metric);
    const run = runs.get(key + trial) ?? row;
    runs.set(key + trial, {
      ...run,
      fields: { ...run.fields, [metric]: isTime && value ? `${value} ${unit}` : value },
      place: (column) => (column === metric ? row.place(long.value) : run.place(column)),
    });
  }
  return { ...grid, headings: [...new Set([...others, ...metrics])], rows: [...runs.values()] };
}
