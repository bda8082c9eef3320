import { UserError } from '../../common/errors.js';
import type { Spec } from '../../figures/parts/figure.js';
import { noteBelow } from '../../figures/parts/layout/axis.js';
import type { Theme } from '../../figures/render/theme.js';
import { isMissing } from '../../frames/values.js';
import {
  type Columns,
  columnsByAnyName,
  type DataRow,
  type RowOfTable,
  type TableLike,
} from '../data/rows.js';
import { type Drawing, type PendingDrawing, pendingDrawing } from '../display/drawing.js';
import { drawPlotSpec, emptyPlot } from '../display/vega-lite.js';
import { plotTooltips } from '../interactive/meanings.js';
import type { Tooltips } from '../interactive/tooltips.js';
import { withinBinnedDomains } from './binned-domain.js';
import { checkColumns, checkOptions } from './checks.js';
import { plotCsv } from './csv.js';
import { cumulativeRows } from './cumulative.js';
import { type DrawnRows, drawnRows } from './drawn-rows.js';
import { numberOf, vegaName } from './encoding.js';
import { withFacets, withIndependentAxes } from './facets.js';
import { impliedIntervals, intervalNotes, withIntervalColumns } from './intervals.js';
import { widthForCellLabels } from './labels.js';
import { impliedMean, meanNotes, withSpread } from './means.js';
import { renamed, sorted } from './names.js';
import { cutOffNotes, missingNotes } from './notes.js';
import { channelOptions, type PlotOptions, plotWidth } from './options.js';
import { panelOf, valueAxisOf } from './panel.js';
import { withRoleColours } from './roles.js';
import { withShadeEnds } from './shade.js';
import { withPairedSources } from './sources.js';
import { withTrialsAsCategories } from './trials.js';

/** What `panels` needs to draw a plot again. */
export interface PlotSource {
  options: PlotOptions<DataRow>;
  /** The spec has neither the title nor the notes. */
  specFor(theme?: Theme): object;
  notes: string[];
  tooltips: Tooltips;
}

export const plotSources = new WeakMap<Drawing, PlotSource>();

/**
 * Draws rows, or a danfojs DataFrame or Series, in the style of the figures. `show` displays the drawing, or says that there are no values.
 * A note in the picture tells of values that cannot be seen.
 *
 * @throws UserError if a column or an option does not exist, or if `table` is not a table
 * @example plot(runs, { mark: 'bar', x: { aggregate: 'count' }, y: 'scenario' })
 */
export function plot<T extends TableLike>(
  table: T | Promise<T>,
  options: PlotOptions<RowOfTable<T>>,
): PendingDrawing {
  return pendingDrawing(drawPlot(table, options));
}

async function drawPlot<T extends TableLike>(
  table: T | Promise<T>,
  options: PlotOptions<RowOfTable<T>>,
): Promise<Drawing> {
  const given = columnsByAnyName(await table);
  const asked = options as PlotOptions<DataRow>;
  checkOptions(asked);
  const { title = '' } = options;
  if ([...given.values()].every(({ length }) => length === 0)) return emptyPlot(title);
  const paired = withPairedSources(given, asked);
  checkColumns(asked, paired);
  const within = withinBinnedDomains(paired, asked);
  const { columns, options: named } = renamed(within.columns, withTrialsAsCategories(paired, asked));
  const implied = await impliedMean(columns, impliedIntervals(columns, named));
  for (const name of ['x', 'y', 'color'] as const) {
    const { field, scale, aggregate } = channelOptions(implied[name]);
    const column = field === undefined ? undefined : columns.get(field);
    if (field === undefined || !column) continue;
    if (name !== 'color' && column.every(isMissing)) return emptyPlot(title, `no value in ${field}`);
    if (scale === 'log' && (!aggregate || implied.points)) requireLogValues(field, column);
  }
  const { rows, options: untyped } = withRoleColours(await rowsToDraw(columns, implied), implied);
  const shaded = withShadeEnds(rows, columns, untyped);
  const inColour = panelOf(untyped, shaded, false);
  const specFor = (theme?: Theme) => {
    const { panel, values } = theme === 'grey' ? panelOf(untyped, shaded, true) : inColour;
    const vegaRows = values.map((row) =>
      Object.fromEntries(Object.entries(row).map(([name, value]) => [vegaName(name), value])),
    );
    return { ...withFacets(panel, untyped, { ...rows, values }), data: { values: vegaRows } };
  };
  const allNotes = [
    ...missingNotes(columns, untyped, rows),
    ...meanNotes(rows, columns, untyped),
    ...intervalNotes(rows),
    ...within.notes,
    ...cutOffNotes(rows, untyped),
    ...inColour.notes,
  ];
  const notes = options.withoutNotes ? [] : allNotes;
  const tooltips = plotTooltips(rows, untyped);
  const drawing = await drawPlotSpec(
    (theme) => ({ ...specFor(theme), ...(notes.length > 0 && { title: noteBelow(notes) }) }) as Spec,
    { width: plotWidth(asked) ?? widthForCellLabels(untyped, rows), title },
    { tooltips, zooms: !rows.x.isIndependent },
    () => plotCsv(rows),
  );
  plotSources.set(drawing, { options: untyped, specFor, notes, tooltips });
  return drawing;
}

async function rowsToDraw(columns: Columns, options: PlotOptions<DataRow>): Promise<DrawnRows> {
  const combined =
    options.mark === 'ecdf' ? cumulativeRows(columns, options) : await drawnRows(columns, options);
  const withIntervals = withIntervalColumns(withSpread(combined, columns, options), columns, options);
  const rows = sorted(withIntervals, options);
  for (const channel of [rows.x, rows.y, rows.color]) {
    if (channel?.scale !== 'log' || !channel.aggregate) continue;
    const aggregates = rows.values.map((row) => row[channel.field]);
    requireLogValues(channel.field, aggregates);
  }
  return withIndependentAxes(rows, options, valueAxisOf(rows));
}

function requireLogValues(field: string, column: readonly unknown[]): void {
  const isInvalid = (value: unknown) => numberOf(value ?? null) <= 0 || value === Infinity;
  const invalidCount = column.filter(isInvalid).length;
  if (invalidCount === 0) return;
  throw new UserError(
    `${field} is 0, negative or infinite in ${invalidCount} of ${column.length} rows\nA logarithmic scale cannot show these rows: leave them out, or use scale: 'linear'`,
  );
}
