/** The options `rename` and `sort` of a plot's axes and colours. */
import { UserError, unknownName } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { meanOf } from '../../results/core/interval.js';
import type { Columns, DataRow } from '../data/rows.js';
import type { DrawnRows } from './drawn-rows.js';
import { distinctValues, numberOf, type PlotChannel, typeOf } from './encoding.js';
import { channelOptions, type PlotOptions } from './options.js';

type Options = PlotOptions<DataRow>;

const CHANNELS = ['x', 'y', 'color'] as const;

/** Renames values in the table and in the options, so that `sort` and `baseline` take a name in its old or its new form. */
export function renamed(table: Columns, asked: Options): { columns: Columns; options: Options } {
  const columns = new Map(table);
  const options = { ...asked };
  for (const name of CHANNELS) {
    const channel = channelOptions(asked[name]);
    const { field = '', rename, sort, aggregate, bin, scale = 'nominal' } = channel;
    const column = table.get(field);
    const shared = field === 'setting' && column && !aggregate ? sharedEnding(column) : '';
    if (!rename && !sort && !shared) continue;
    if (!column || aggregate || bin || scale !== 'nominal')
      throw new UserError(
        `${name} has no names: give "sort" and "rename" to the axis or colour that has them`,
      );
    const ownNames = new Map(Object.entries(rename ?? {}));
    const shortNames = new Map(
      shared ? [...new Set(column.map(String))].map((one) => [one, one.slice(0, -`, ${shared}`.length)]) : [],
    );
    requireNames([...ownNames.keys()], [...shortNames.values()].concat(column.map(String)), `${name}.rename`);
    const newNames = new Map([...shortNames].map(([long, short]) => [long, ownNames.get(short) ?? short]));
    for (const [old, own] of ownNames) newNames.set(old, own);
    const newName = <T>(value: T) => newNames.get(String(value)) ?? value;
    // x and the colour may show the same column
    if (rename || columns.get(field) === column) columns.set(field, column.map(newName));
    options[name] = {
      ...(shared && { title: shared }),
      ...channel,
      scale,
      sort: typeof sort === 'object' ? sort.map(newName) : sort,
    };
    options.baseline = newName(options.baseline);
  }
  return { columns, options };
}

/** Returns the last part of the names of settings, such as `9 workers`, if all have the same. It then stands once, as their title. */
function sharedEnding(column: readonly unknown[]): string {
  const names = [...new Set(column.map(String))];
  const [, ending = ''] = /.*, (.+)/.exec(names[0] ?? '') ?? [];
  return names.length > 1 && names.every((one) => one.endsWith(`, ${ending}`)) ? ending : '';
}

export function sorted(rows: DrawnRows, options: Options): DrawnRows {
  const withNames = (name: (typeof CHANNELS)[number], channel: PlotChannel): PlotChannel => {
    const { sort } = channelOptions(options[name]);
    if (!sort) return channel;
    const names = distinctValues(channel.field, rows.values);
    if (typeof sort === 'object') {
      requireNames(sort.map(String), names, `${name}.sort`);
      const first = sort.flatMap((listed) => names.filter((one) => String(one) === String(listed)));
      return { ...channel, names: [...new Set([...first, ...names])] };
    }
    const isAlphabetic = sort === 'ascending' || sort === 'descending';
    const compare = isAlphabetic ? byName : byValue(rows, channel, sort.endsWith('x') ? 'x' : 'y');
    const sign = sort === 'descending' || sort.startsWith('-') ? -1 : 1;
    return { ...channel, names: names.sort((a, b) => sign * compare(a, b)) };
  };
  const color = rows.color && withNames('color', rows.color);
  return { ...rows, x: withNames('x', rows.x), y: withNames('y', rows.y), color };
}

function byName(a: unknown, b: unknown): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b;
  return String(a).localeCompare(String(b), 'en', { numeric: true });
}

/** Compares names by the mean of their marks on an axis. */
function byValue(rows: DrawnRows, { field }: PlotChannel, axis: 'x' | 'y') {
  if (typeOf(rows[axis], rows.values) === 'nominal')
    throw new UserError(
      `${axis} has no numbers to sort by\nExpected: the other axis, ascending, descending, or a list of names`,
    );
  const means = new Map<unknown, number>();
  for (const [name, marks] of groupBy(rows.values, (row) => row[field]))
    means.set(name, meanOf(marks.map((row) => numberOf(row[rows[axis].field])).filter(Number.isFinite)));
  return (a: unknown, b: unknown) => (means.get(a) || 0) - (means.get(b) || 0);
}

function requireNames(names: readonly string[], values: readonly unknown[], option: string): void {
  const known = new Set(values.map(String));
  const unknown = names.find((name) => !known.has(name));
  if (unknown !== undefined) throw unknownName(`name in ${option}`, unknown, [...known]);
}
