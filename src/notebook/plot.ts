import { UserError, unknownName } from '../common/errors.js';
import type { Spec } from '../figures/parts/figure.js';
import { isMissing } from '../frames/values.js';
import { renderSpec } from '../render/render.js';
import type { Drawing } from './drawing.js';
import { type DrawnRows, drawnRows } from './drawn-rows.js';
import { distinctValues, encodeColour, encodePosition, vegaName, ZERO_BASED_MARKS } from './encoding.js';
import { AGGREGATES, channelOptions, facetsOf, MARKS, type PlotOptions } from './plot-options.js';
import { type Columns, type DataRow, type RowOfTable, type TableLike, tableColumns } from './rows.js';
import { emptyPlot, throwVegaError } from './vega-lite.js';

/** The gap in px below the title of each panel in a faceted plot. Our style puts the title of the y axis above a panel, into this gap. */
const FACET_LABEL_PADDING_PX = 18;

/**
 * Draws rows, or a danfojs DataFrame or Series, in the style of the figures. `show` displays the drawing, or says that there are no values.
 *
 * @throws UserError if a column does not exist, or if `table` is not a table
 * @example plot(runs, { mark: 'bar', x: { aggregate: 'count' }, y: 'scenario' })
 */
export async function plot<T extends TableLike>(
  table: T | Promise<T>,
  options: PlotOptions<RowOfTable<T>>,
): Promise<Drawing> {
  const columns = tableColumns(await table);
  const { title = '', width = 'full' } = options;
  const untyped = options as PlotOptions<DataRow>;
  if ([...columns.values()].every(({ length }) => length === 0)) return emptyPlot(title);
  validateOptions(untyped, columns);
  for (const name of ['x', 'y', 'color'] as const) {
    const { field, scale, aggregate } = channelOptions(untyped[name] ?? {});
    if (field === undefined) continue;
    const column = columns.get(field)!;
    if (name !== 'color' && column.every(isMissing)) return emptyPlot(title, `no value in ${field}`);
    if (scale === 'log' && !aggregate) requireLogValues(field, column);
  }
  const rows = await drawnRows(columns, untyped);
  for (const channel of [rows.x, rows.y, rows.color]) {
    if (channel?.scale !== 'log' || !channel.aggregate) continue;
    const aggregates = rows.values.map((row) => row[channel.field]);
    requireLogValues(channel.field, aggregates);
  }
  refuseLogStacks(untyped, rows);
  const vegaRows = rows.values.map((row) =>
    Object.fromEntries(Object.entries(row).map(([name, value]) => [vegaName(name), value])),
  );
  const spec = { ...specOf(untyped, rows), data: { values: vegaRows } } as unknown as Spec;
  const rendered = await renderSpec(spec, { width, title }).catch(throwVegaError);
  return { name: 'plot', title, caption: rendered.note, ...rendered };
}

function specOf(
  { mark, facet, height, columns = 3 }: PlotOptions<DataRow>,
  { values, x, y, color }: DrawnRows,
): object {
  const unit = {
    mark: {
      type: mark,
      point: mark === 'line' || undefined,
      // bars run along the aggregated axis. With numbers on both axes, Vega-Lite cannot infer this
      orient:
        x.aggregate && !y.aggregate && !['point', 'tick', 'rect'].includes(mark) ? 'horizontal' : undefined,
    },
    height,
    encoding: {
      ...encodePosition('x', x, mark, values),
      ...encodePosition('y', y, mark, values),
      ...(color ? encodeColour(color, mark, values) : {}),
    },
  };
  if (!facet) return unit;
  const facetBy = (field: string) => {
    return { field: vegaName(field), title: field, type: 'nominal', sort: distinctValues(field, values) };
  };
  const header = { labelPadding: FACET_LABEL_PADDING_PX };
  if (typeof facet === 'string') return { facet: { ...facetBy(facet), header }, columns, spec: unit };
  const { row, column } = facet;
  const grid = { row: row && facetBy(row), column: column && { ...facetBy(column), header } };
  return { facet: grid, spec: unit };
}

/** Checks the options at run time, because types do not cover the columns of a danfojs frame, or options from JSON. */
function validateOptions(options: PlotOptions<DataRow>, columns: Columns): void {
  const { mark, x, y, color } = options;
  const names = [...columns.keys()];
  const checkName = (name: string) => {
    if (!columns.has(name)) throw unknownName('column', name, names);
  };
  if (!MARKS.includes(mark)) throw unknownName('mark', String(mark), MARKS);
  for (const [channelName, channel] of Object.entries({ x, y, color })) {
    if (channel === undefined && channelName === 'color') continue;
    if (typeof channel !== 'string' && (typeof channel !== 'object' || channel === null))
      throw new UserError(
        `${channelName} is ${JSON.stringify(channel) ?? 'missing'}\nExpected: the name of a column, or { field: … }`,
      );
    const { field, aggregate } = channelOptions(channel);
    if (aggregate !== undefined && !AGGREGATES.includes(aggregate))
      throw unknownName('aggregate', aggregate, AGGREGATES);
    if (field !== undefined) checkName(field);
    else if (aggregate !== 'count')
      throw new UserError(`${channelName} has no column\nThere are: ${names.join(', ')}`);
  }
  for (const field of facetsOf(options)) checkName(field);
}

function requireLogValues(field: string, column: readonly unknown[]): void {
  const isInvalid = (value: unknown) => typeof value === 'number' && (value <= 0 || value === Infinity);
  const invalidCount = column.filter(isInvalid).length;
  if (invalidCount === 0) return;
  throw new UserError(
    `${field} is 0, negative or infinite in ${invalidCount} of ${column.length} rows\nA logarithmic scale cannot show these rows: leave them out, or use scale: 'linear'`,
  );
}

/** @throws UserError if bars or areas would be stacked on a logarithmic axis, where their lengths have no meaning */
function refuseLogStacks(options: PlotOptions<DataRow>, { values, x, y }: DrawnRows): void {
  if (!ZERO_BASED_MARKS.includes(options.mark)) return;
  for (const channel of [x, y]) {
    if (channel.scale !== 'log' || channel.bins) continue;
    const keyFields = [(channel === x ? y : x).field, ...facetsOf(options)];
    const positions = new Set(values.map((row) => JSON.stringify(keyFields.map((name) => row[name])))).size;
    if (positions < values.length)
      throw new UserError(
        `${values.length} values at ${positions} positions: ${options.mark}s cannot be stacked on a logarithmic axis\nUse mark: 'point', or an aggregate such as 'mean'. If you set color, try facet instead`,
      );
  }
}
