import { UserError } from '../../common/errors.js';
import { convertInstants, toUnixMs } from '../../common/instants.js';
import { groupOperation } from '../../frames/grouping.js';
import { valuesAt } from '../../frames/positions.js';
import { groupEqualRows, isMissing } from '../../frames/values.js';
import { type Columns, type DataRow, toVegaRow } from '../data/rows.js';
import { type Bins, binsOf, edgeFields } from './bins.js';
import { columnTitle, severityTitle } from './column-titles.js';
import type { PlotChannel } from './encoding.js';
import { type Channel, channelOptions, type PlotOptions, splitsOf } from './options.js';

/** Maps names of Vega-Lite aggregates to the names that `groupOperation` knows. Names that are equal are left out. */
const OPERATION_NAMES: Readonly<Record<string, string>> = { q1: 'p25', q3: 'p75', stdev: 'std' };

export interface DrawnRows {
  values: DataRow[];
  /** For each of `values`, the numbers of the table's rows that it stands for. */
  groups: readonly (readonly number[])[];
  x: PlotChannel;
  y: PlotChannel;
  color?: PlotChannel | undefined;
}

/** A frame keeps Unix times in ns as text, because a number lacks the digits. */
const hasTimesAsText = (field = '', column: readonly unknown[]) =>
  field.endsWith('_ns') &&
  column.every((one) => isMissing(one) || (typeof one === 'string' && /^\d{19}$/.test(one)));

/** Bins and aggregates the columns, and returns only the values that the plot shows. Other values would bloat the notebook file. */
export async function drawnRows(columns: Columns, options: PlotOptions<DataRow>): Promise<DrawnRows> {
  const [first = []] = columns.values();
  /** The columns by which rows are grouped. */
  const keys = new Map(splitsOf(options).map((field) => [field, columns.get(field)!]));
  const aggregates = new Map<string, (rows: readonly number[]) => unknown>();
  const binsByField = new Map<string, Bins>();

  const prepare = async (channel?: Channel<DataRow>): Promise<PlotChannel> => {
    const given = channelOptions(channel);
    const { field, aggregate, bin, title, zero, domain, reference, ticks, format } = given;
    const rawColumn = columns.get(field ?? '') ?? first;
    const scale = given.scale ?? (!aggregate && hasTimesAsText(field, rawColumn) ? 'time' : undefined);
    // the default title, such as `mean of latency_ms`, is also the name of an aggregate's column
    const prefix = aggregate ? `${aggregate} of ` : '';
    const defaultTitle = field === undefined ? 'Number of rows' : `${prefix}${field.replace(/\s+/g, ' ')}`;
    const usualTitle =
      field === 'label' && !aggregate
        ? null
        : (severityTitle(aggregate ? undefined : field, columns) ??
          columnTitle(field, aggregate) ??
          defaultTitle);
    const settings = {
      title: title === undefined ? usualTitle : title,
      scale,
      zero,
      aggregate,
      domain,
      reference,
      ticks,
      format,
    };
    const column = scale === 'time' && field ? convertInstants(rawColumn, toUnixMs) : rawColumn;
    if (aggregate || field === undefined) {
      const name = aggregate ?? 'count';
      const combine = groupOperation(OPERATION_NAMES[name] ?? name);
      aggregates.set(defaultTitle, (rows) =>
        field === undefined ? rows.length : combine(valuesAt(column, rows), `the column ${field}`),
      );
      return { ...settings, field: defaultTitle };
    }
    // bins get a column of their own if a facet or an earlier channel shows the same field
    const key = bin && keys.has(field) ? `${field} (bins ${keys.size})` : field;
    if (!binsByField.has(key)) keys.set(key, column);
    if (!bin) return { ...settings, field };
    if (column.some((value) => !isMissing(value) && typeof value !== 'number'))
      throw new UserError(
        `"bin" needs numbers, but ${field} has other values: leave out "bin", or choose another column`,
      );
    const bins = await binsOf(column, bin === true ? 10 : bin, scale === 'log');
    const indexes = column.map((value) => (isMissing(value) ? null : bins.indexOf(value as number)));
    keys.set(key, indexes);
    binsByField.set(key, bins);
    return { ...settings, field: key, bins };
  };
  const [x, y] = [await prepare(options.x), await prepare(options.y)];
  const color = options.color ? await prepare(options.color) : undefined;
  for (const field of [options.order, options.labels])
    if (typeof field === 'string' && columns.has(field) && !keys.has(field))
      keys.set(field, columns.get(field)!);

  const equalRows = () => (keys.size > 0 ? groupEqualRows([...keys.values()]) : [[...first.keys()]]);
  const groups = aggregates.size > 0 ? equalRows() : first.map((_, row) => [row]);
  const values = groups.map((rows) => {
    const row: DataRow = {};
    for (const [field, column] of keys) row[field] = column[rows[0]!];
    for (const [field, combine] of aggregates) row[field] = combine(rows);
    for (const [field, bins] of binsByField) {
      if (isMissing(row[field])) continue;
      const { from, middle, to } = bins.at(row[field] as number);
      const edges = edgeFields(field);
      row[field] = middle;
      // rows need the edges of their bin only on a logarithmic scale. On other scales, Vega-Lite computes the edges
      if (!bins.vegaLiteOption) Object.assign(row, { [edges.from]: from, [edges.to]: to });
    }
    return toVegaRow(row);
  });
  return { values, groups, x, y, color };
}
