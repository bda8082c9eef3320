import { valuesAt } from '../../frames/positions.js';
import type { Columns, DataRow } from '../data/rows.js';
import { outOf } from './notes.js';
import { channelOptions, type PlotOptions } from './options.js';

/** Leaves out the rows beyond the `domain` of an axis with bins. Otherwise one outlier would make a bin wider than the axis. */
export function withinBinnedDomains(
  columns: Columns,
  options: PlotOptions<DataRow>,
): { columns: Columns; notes: string[] } {
  const limits = [options.x, options.y]
    .map(channelOptions)
    .flatMap(({ field = '', bin, domain }) =>
      bin && domain ? { values: columns.get(field) ?? [], domain } : [],
    );
  const isBeyond = (row: number) =>
    limits.some(({ values, domain: [low, high] }) => {
      const value = values[row];
      return typeof value === 'number' && (value < low || value > high);
    });
  const rows = [...(limits[0]?.values.keys() ?? [])];
  const kept = rows.filter((row) => !isBeyond(row));
  if (kept.length === rows.length) return { columns, notes: [] };
  return {
    columns: new Map([...columns].map(([name, values]) => [name, valuesAt(values, kept)])),
    notes: [`Beyond the axes: ${outOf(rows.length - kept.length, rows.length)} rows.`],
  };
}
