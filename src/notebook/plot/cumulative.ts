import { UserError } from '../../common/errors.js';
import { groupEqualRows, isMissing } from '../../frames/values.js';
import { type Columns, type DataRow, toVegaRow } from '../data/rows.js';
import { columnTitle } from './column-titles.js';
import type { DrawnRows } from './drawn-rows.js';
import { channelOptions, type PlotOptions, splitsOf } from './options.js';

/** A column of the saved CSV file. */
const SHARE = 'Cumulative share';

/** A step may combine this share of all rows, and this share of the rows in the nearer tail. More steps would bloat the notebook file. */
const MAX_STEP = 0.004;
const MAX_STEP_OF_TAIL = 0.05;

/** Returns the steps of the mark `ecdf`: in each colour and panel, the share of the rows whose x is at most so large. */
export function cumulativeRows(columns: Columns, options: PlotOptions<DataRow>): DrawnRows {
  const [x, y, color] = [channelOptions(options.x), channelOptions(options.y), channelOptions(options.color)];
  const { field = '' } = x;
  const column = columns.get(field) ?? [];
  if (y.scale === 'log')
    throw new UserError('an ecdf has no logarithmic y\nTo see its tail, write y: { domain: [0.9, 1] }');
  if (y.field || [x, y, color].some((one) => one.aggregate || one.bin))
    throw new UserError(
      'an ecdf takes its values from x, without "bin" or "aggregate"\nIts y may have: title, domain, reference, ticks, format',
    );
  if (column.some((value) => !isMissing(value) && typeof value !== 'number'))
    throw new UserError(`an ecdf needs numbers, but ${field} has other values`);
  const keys = [...columns].filter(([name]) => name === color.field || splitsOf(options).includes(name));
  const curves = keys.length > 0 ? groupEqualRows(keys.map(([, values]) => values)) : [[...column.keys()]];
  const steps = curves.flatMap((rows) => {
    const ascending = rows
      .filter((row) => !isMissing(column[row]))
      .sort((a, b) => Number(column[a]) - Number(column[b]));
    return stepsOf(ascending, column);
  });
  const shown = [...keys, [field, column] as const];
  const cellsOf = (row: number) => Object.fromEntries(shown.map(([name, values]) => [name, values[row]]));
  return {
    values: steps.map(({ row, share }) => toVegaRow({ ...cellsOf(row), [SHARE]: share })),
    groups: steps.map(({ row }) => [row]),
    x: { title: columnTitle(field) ?? field, ...x, field },
    y: { title: 'CDF', ...y, field: SHARE, ratioUnit: '%' },
    color: color.field
      ? { title: columnTitle(color.field) ?? color.field, scale: 'nominal', ...color, field: color.field }
      : undefined,
  };
}

function stepsOf(ascending: readonly number[], column: readonly unknown[]): { row: number; share: number }[] {
  const steps = ascending.slice(0, 1).map((row) => ({ row, share: 0 }));
  let reached = 0;
  for (const [i, row] of ascending.entries()) {
    if (column[row] === column[ascending[i + 1] ?? -1]) continue;
    const share = (i + 1) / ascending.length;
    if (share - reached < Math.min(MAX_STEP, MAX_STEP_OF_TAIL * Math.min(share, 1 - share))) continue;
    steps.push({ row, share });
    reached = share;
  }
  return steps;
}
