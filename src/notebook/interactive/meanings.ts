/** Plots and figures draw some marks at other numbers than their values. Tooltips must show the values. */

import type { DataRow } from '../data/rows.js';
import type { DrawnRows } from '../plot/drawn-rows.js';
import { spreadFields, vegaName } from '../plot/encoding.js';
import { SPREAD_NAMES } from '../plot/group-summaries.js';
import type { PlotOptions } from '../plot/options.js';
import type { Meaning, Tooltips } from './tooltips.js';

export function plotTooltips(rows: DrawnRows, options: PlotOptions<DataRow>): Tooltips {
  const { interval, labels, order, spread = 'ci' } = options;
  const meaningOf = (drawn: string, [axis]: string): Meaning | undefined => {
    if (axis !== 'x' && axis !== 'y') return undefined;
    const { aggregate, bins, interval: intervalColumns } = rows[axis];
    const field = vegaName(rows[axis].field);
    const { low, high, singles } = spreadFields(field);
    if (drawn === singles) return { fields: [singles], remark: 'single value' };
    if (interval && (aggregate || intervalColumns) && [field, low].includes(drawn))
      return { fields: [field], interval: { low, high, name: SPREAD_NAMES[spread] } };
    const isMovedAside = ['(from)', '(middle)', '(to)'].includes(drawn);
    if (isMovedAside) return { fields: [field], remark: bins && 'middle of the bin' };
    return undefined;
  };
  const columns = [labels, order].filter((name) => typeof name === 'string');
  return { meaningOf, details: Object.fromEntries(columns.map((name) => [name, vegaName(name)])) };
}

/** The five plots and their relatives. Other figures draw marks at numbers that only serve their layout. */
const WITH_TOOLTIPS = /^(overview|baseline|load-curve|(leader|follower)-(throughput|latency)|.*-levels)$/;

export function figureTooltips(name: string): Tooltips | undefined {
  if (!WITH_TOOLTIPS.test(name)) return undefined;
  const meaningOf = (drawn: string): Meaning | undefined => {
    if (drawn === 'to') return { fields: ['value'], interval: { low: 'low', high: 'high' } };
    if (drawn === 'x' || drawn === 'y')
      return { fields: [drawn], interval: { low: `${drawn}_low`, high: `${drawn}_high` } };
    return { fields: [] };
  };
  return { meaningOf, details: { title: 'label', Load: 'load' }, requiredField: 'label' };
}
