// The notebook's `plot`: from a table and options to the rows to draw, a Vega-Lite spec, and a drawing.

import type { Spec } from '../../figures/parts/figure.js';
import type { Theme } from '../../figures/render/theme.js';
import { isMissing } from '../../frames/values.js';
import {
  type Columns,
  columnsByAnyName,
  type DataRow,
  type RowOfTable,
  type TableLike,
} from '../data/rows.js';
import {
  type Drawing,
  type PendingDrawing,
  pendingDrawing,
  type RenderedDrawing,
} from '../display/drawing.js';
import { drawPlotSpec, emptyPlot } from '../display/vega-lite.js';
import { plotTooltips } from '../interactive/meanings.js';
import type { Tooltips } from '../interactive/tooltips.js';
import { withTicksAtBars } from './bar-ticks.js';
import { withinBinnedDomains } from './binned-domain.js';
import { checkColumns, checkOptions } from './checks.js';
import { plotCsv } from './csv.js';
import { cumulativeRows } from './cumulative.js';
import { type DrawnRows, drawnRows } from './drawn-rows.js';
import { vegaName } from './encoding.js';
import { withFacets, withIndependentAxes } from './facets.js';
import { impliedIntervals, intervalNotes, withIntervalColumns } from './intervals.js';
import { widthForCellLabels } from './labels.js';
import { requireLogAggregates, requireLogValues } from './log-scale.js';
import { fewRequestsNotes, impliedMean, meanNotes, withSummaries } from './means.js';
import { renamed, sorted } from './names.js';
import { caveatNotes, cutOffNotes, missingNotes, notesTitle } from './notes.js';
import { channelOptions, type PlotOptions, plotWidth } from './options.js';
import { withPaletteInOrder } from './palette.js';
import { panelOf, valueAxisOf } from './panel.js';
import { withRoleColours } from './roles.js';
import { withShadeEnds } from './shade.js';
import { withPairedSources } from './sources.js';
import { withTrialsAsCategories } from './trials.js';

type Options = PlotOptions<DataRow>;

/** The user's table and options, checked and with the defaults that depend on the data. */
interface PlotInput {
  columns: Columns;
  options: Options;
  /** Says how many rows were dropped because they lie beyond an axis with bins. */
  droppedRowNotes: string[];
}

/** What `panels` needs to draw a plot again. */
export interface PlotSource {
  options: Options;
  /** The spec has neither the title nor the notes. */
  specFor(theme?: Theme): object;
  notes: string[];
  tooltips: Tooltips;
}

export const plotSources = new WeakMap<Drawing, PlotSource>();

/**
 * Draws rows, or a danfojs DataFrame or Series, in the style of the figures. `show` displays the drawing, or
 * says that there are no values. A note in the picture reports values that cannot be seen.
 *
 * @throws UserError if a column or an option does not exist, or if `table` is not a table
 * @example plot(runs, { mark: 'bar', x: { aggregate: 'count' }, y: 'scenario' })
 */
export function plot<T extends TableLike>(
  table: T | Promise<T>,
  options: PlotOptions<RowOfTable<T>>,
): PendingDrawing {
  return pendingDrawing(drawPlot(table, options as Options));
}

async function drawPlot(table: TableLike | Promise<TableLike>, userOptions: Options): Promise<Drawing> {
  const built = await buildPlot(await table, userOptions);
  const { title = '' } = userOptions;
  if ('missing' in built) return emptyPlot(title, built.missing);
  const drawing = await renderPlot(built.source, built.rows, title);
  plotSources.set(drawing, built.source);
  return drawing;
}

/** All of `plot` but the rendering. `missing` says what the table lacks. */
export async function buildPlot(
  table: TableLike,
  userOptions: Options,
): Promise<{ source: PlotSource; rows: DrawnRows } | { missing: string }> {
  const columns = columnsByAnyName(table);
  checkOptions(userOptions);
  if (!hasRows(columns)) return { missing: 'no rows for it' };

  const input = await prepareInput(columns, userOptions);
  const { emptyField } = checkValues(input);
  if (emptyField !== undefined) return { missing: `no value in ${emptyField}` };

  const coloured = withPaletteInOrder(await rowsToDraw(input), input.options);
  const { rows, options } = withRoleColours(coloured.rows, coloured.options);
  return { source: buildSource(rows, { ...input, options }), rows };
}

function hasRows(columns: Columns): boolean {
  return [...columns.values()].some((column) => column.length > 0);
}

async function prepareInput(userColumns: Columns, userOptions: Options): Promise<PlotInput> {
  const pairedColumns = withPairedSources(userColumns, userOptions);
  checkColumns(userOptions, pairedColumns);
  const withinAxes = withinBinnedDomains(pairedColumns, userOptions);
  const optionsWithCategories = withTicksAtBars(
    pairedColumns,
    withTrialsAsCategories(pairedColumns, userOptions),
  );
  const { columns, options: renamedOptions } = renamed(withinAxes.columns, optionsWithCategories);
  const optionsWithIntervals = impliedIntervals(columns, renamedOptions);
  const options = await impliedMean(columns, optionsWithIntervals);
  return { columns, options, droppedRowNotes: withinAxes.notes };
}

/**
 * Checks the column of each channel. It stops at the first axis that has no values, and returns its field.
 * @throws UserError if a logarithmic scale cannot show a value
 */
function checkValues({ columns, options }: PlotInput): { emptyField?: string } {
  for (const channel of ['x', 'y', 'color'] as const) {
    const { field, scale, aggregate } = channelOptions(options[channel]);
    if (field === undefined) continue;
    const column = columns.get(field);
    if (!column) continue;

    if (channel !== 'color' && column.every(isMissing)) return { emptyField: field };
    const drawsSingleValues = !aggregate || options.points;
    if (scale === 'log' && drawsSingleValues) requireLogValues(field, column);
  }
  return {};
}

/** Aggregates the table, adds the error bars, and sorts the result. */
async function rowsToDraw({ columns, options }: PlotInput): Promise<DrawnRows> {
  let rows: DrawnRows =
    options.mark === 'ecdf' ? cumulativeRows(columns, options) : await drawnRows(columns, options);
  rows = withSummaries(rows, columns, options);
  rows = withIntervalColumns(rows, columns, options);
  rows = sorted(rows, options);
  requireLogAggregates(rows);
  return withIndependentAxes(rows, options, valueAxisOf(rows));
}

function buildSource(rows: DrawnRows, input: PlotInput): PlotSource {
  const { columns, options } = input;
  const shadedRows = withShadeEnds(rows, columns, options);
  const colourPanel = panelOf(options, shadedRows, false);
  const notes = notesOnData(rows, input).concat(colourPanel.notes);

  function specFor(theme?: Theme): object {
    const isGrey = theme === 'grey';
    const { panel, values } = isGrey ? panelOf(options, shadedRows, isGrey) : colourPanel;
    const layout = withFacets(panel, options, { ...rows, values });
    return { ...layout, data: { values: values.map(withVegaNames) } };
  }

  return {
    options,
    specFor,
    notes: options.withoutNotes ? [] : notes,
    tooltips: plotTooltips(rows, options),
  };
}

function notesOnData(rows: DrawnRows, { columns, options, droppedRowNotes }: PlotInput): string[] {
  return [
    ...missingNotes(columns, options, rows),
    ...meanNotes(rows, columns, options),
    ...fewRequestsNotes(columns, options),
    ...caveatNotes(columns, options),
    ...intervalNotes(rows),
    ...droppedRowNotes,
    ...cutOffNotes(rows, options),
  ];
}

function withVegaNames(row: DataRow): DataRow {
  const entries = Object.entries(row).map(([name, value]) => [vegaName(name), value]);
  return Object.fromEntries(entries);
}

export function renderPlot(source: PlotSource, rows: DrawnRows, title: string): Promise<RenderedDrawing> {
  const width = plotWidth(source.options) ?? widthForCellLabels(source.options, rows);
  return drawPlotSpec(
    (theme) => specWithNotes(source, theme),
    { width, title },
    { tooltips: source.tooltips, zooms: !rows.x.isIndependent },
    () => plotCsv(rows),
  );
}

export function specWithNotes({ specFor, notes }: PlotSource, theme?: Theme): Spec {
  const spec = specFor(theme);
  if (notes.length === 0) return spec as Spec;
  return { ...spec, title: notesTitle(notes) } as Spec;
}
