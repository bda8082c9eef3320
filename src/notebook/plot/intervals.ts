/** Error bars whose ends are columns of the table, as in `performance_summary`. */

import { UserError } from '../../common/errors.js';
import type { RatioUnit } from '../../format/ratio.js';
import { groupEqualRows, isMissing } from '../../frames/values.js';
import type { Columns, DataRow } from '../data/rows.js';
import type { DrawnRows } from './drawn-rows.js';
import { spreadFields } from './encoding.js';
import { outOf } from './notes.js';
import {
  AXES,
  type Axis,
  channelOptions,
  facetsOf,
  hasIntervalColumns,
  type PlotOptions,
} from './options.js';

type Options = PlotOptions<DataRow>;

const SUMMARY_INTERVALS = new Map<string, readonly [string, string]>([
  ['mean', ['ci_low', 'ci_high']],
  ['ratio', ['ratio_ci_low', 'ratio_ci_high']],
]);

/** Lets `interval: true` use the intervals of `performance_summary`, if each mark is one of its rows. */
export function impliedIntervals(columns: Columns, options: Options): Options {
  if (hasIntervalColumns(options)) return { ...options, interval: options.interval || true };
  if (options.spread) return { ...options, interval: options.interval ?? true };
  if (!options.interval || combinesRows(options)) return options;
  for (const axis of AXES) {
    const channel = channelOptions(options[axis]);
    const interval = SUMMARY_INTERVALS.get(channel.field ?? '');
    if (interval?.every((name) => columns.has(name)) && hasOneRowPerMark(columns, options, axis))
      return { ...options, [axis]: { ...channel, interval } };
  }
  return options;
}

export function combinesRows({ x, y, color, baseline, points, center, spread }: Options): boolean {
  const isGrouped = [x, y, color].map(channelOptions).some(({ aggregate, bin }) => aggregate || bin);
  return isGrouped || baseline !== undefined || Boolean(points || center || spread);
}

function hasOneRowPerMark(columns: Columns, options: Options, valueAxis: Axis): boolean {
  const channels = [valueAxis === 'x' ? options.y : options.x, options.color];
  const fields = [...channels.map((channel) => channelOptions(channel).field), ...facetsOf(options)];
  const keys = [...columns].filter(([name]) => fields.includes(name)).map(([, column]) => column);
  return groupEqualRows(keys).every((group) => group.length === 1);
}

/** Copies the ends of the intervals to the drawn rows, of which there is one for each row of the table. */
export function withIntervalColumns(rows: DrawnRows, columns: Columns, options: Options): DrawnRows {
  const result = { ...rows };
  for (const axis of AXES) {
    const { field = '', interval } = channelOptions(options[axis]);
    if (!interval) continue;
    const [values = [], lows = [], highs = []] = [field, ...interval].map((name) => numbersIn(columns, name));
    const { low, high } = spreadFields(field);
    result.values = result.values.map((row, i) => {
      const isKnown = [values[i], lows[i], highs[i]].every(Number.isFinite);
      return { ...row, [low]: isKnown ? lows[i] : null, [high]: isKnown ? highs[i] : null };
    });
    result[axis] = {
      ...rows[axis],
      interval,
      ratioUnit: field === 'ratio' ? ratioUnitOf(columns) : undefined,
    };
  }
  return result;
}

function numbersIn(columns: Columns, name: string): readonly unknown[] {
  const column = columns.get(name) ?? [];
  if (column.every((value) => isMissing(value) || typeof value === 'number')) return column;
  throw new UserError(`"interval" needs numbers, but ${name} has other values: choose another column`);
}

function ratioUnitOf(columns: Columns): RatioUnit | undefined {
  const metrics = columns.get('metric');
  if (!metrics) return undefined;
  return metrics.every((metric) => metric === 'throughput_per_s') ? '%' : '×';
}

export function intervalNotes({ values, x, y }: DrawnRows): string[] {
  return [x, y].flatMap(({ field, interval }) => {
    if (!interval) return [];
    const drawn = values.filter((row) => row[field] !== null);
    const count = drawn.filter((row) => row[spreadFields(field).low] === null).length;
    return count > 0 ? `No interval: ${outOf(count, drawn.length)} rows lack ${interval.join(' or ')}.` : [];
  });
}
