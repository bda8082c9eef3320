/** The option `shade` of a plot. */
import { UserError } from '../../common/errors.js';
import { convertInstants, toUnixMs } from '../../common/instants.js';
import type { Columns, DataRow } from '../data/rows.js';
import type { DrawnRows } from './drawn-rows.js';
import { numberOf, numbersOn, typeOf } from './encoding.js';
import { equalIn } from './notes.js';
import { facetsOf, type PlotOptions } from './options.js';

const [FROM, TO] = ['(shade from)', '(shade to)'];

/** Stores each shaded range in one row of its panel, so that it is drawn once. A row without a start, as of a healthy run, has none. */
export function withShadeEnds(rows: DrawnRows, columns: Columns, options: PlotOptions<DataRow>): DrawnRows {
  const { shade } = options;
  if (!shade) return rows;
  if (typeOf(rows.x, rows.values) === 'nominal')
    throw new UserError(`"shade" is a range of x, but ${rows.x.field} has names\nExpected: numbers or times`);
  const last = numbersOn(rows.x, rows.values).reduce((a, b) => Math.max(a, b), -Infinity);
  const endOf = (end: number | string | undefined, group: readonly number[] = []) => {
    const given = typeof end === 'string' ? group.map((row) => columns.get(end)?.[row]) : [end];
    const ends = rows.x.scale === 'time' ? convertInstants(given, toUnixMs) : given;
    return ends.map(numberOf).find(Number.isFinite);
  };
  const values = rows.values.map((row, i): DataRow => {
    const from = endOf(shade.from, rows.groups[i]);
    if (from === undefined) return { ...row };
    return { ...row, [FROM]: from, [TO]: endOf(shade.to, rows.groups[i]) ?? Math.max(from, last) };
  });
  for (const [, ...repeats] of equalIn(values, [...facetsOf(options), FROM, TO]))
    for (const row of repeats) Object.assign(row, { [FROM]: undefined, [TO]: undefined });
  return { ...rows, values };
}

/** `x` is the encoding of the axis. */
export function shadeLayers({ shade }: PlotOptions<DataRow>, x: object) {
  if (!shade) return [];
  const transform = [{ filter: `isValid(datum['${FROM}'])` }];
  const start = { x: { ...x, field: FROM } };
  const range = {
    transform,
    mark: { type: 'rect', color: '$window', opacity: 0.7 },
    encoding: { ...start, x2: { field: TO } },
  };
  if (!shade.label) return [range];
  const text = { type: 'text', text: shade.label, color: '$muted', align: 'left', baseline: 'top', dx: 3 };
  return [range, { transform, mark: text, encoding: { ...start, y: { value: 3 } } }];
}
