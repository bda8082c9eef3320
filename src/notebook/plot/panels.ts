import { UserError } from '../../common/errors.js';
import type { Spec } from '../../figures/parts/figure.js';
import { plotHeading } from '../../figures/parts/layout/axis.js';
import { invalidOption } from '../../figures/parts/options.js';
import type { Theme } from '../../figures/render/theme.js';
import { type Drawing, layouts, type PendingDrawing, pendingDrawing } from '../display/drawing.js';
import type { Layout } from '../display/save.js';
import { drawPlotSpec } from '../display/vega-lite.js';
import type { Tooltips } from '../interactive/tooltips.js';
import { drawFigurePanels } from './figure-panels.js';
import { gridOf, named } from './grid.js';
import { notesTitle } from './notes.js';
import { channelOptions } from './options.js';
import { type PlotSource, plotSources } from './plot.js';

/**
 * Puts plots and figures into one picture, each with its own title and axes. If all are plots with the same `color`, they share a legend.
 *
 * @param options `columns` tells how many stand side by side. Default: all
 * @throws UserError for anything but a drawing
 * @example panels([throughput, latency], { columns: 1 })
 */
export function panels(
  plots: readonly (Drawing | Promise<Drawing>)[],
  options: { columns?: number } = {},
): PendingDrawing {
  return pendingDrawing(drawPanels(plots, options));
}

async function drawPanels(
  plots: readonly (Drawing | Promise<Drawing>)[],
  options: { columns?: number },
): Promise<Drawing> {
  if (!Array.isArray(plots) || plots.length === 0)
    throw new UserError('panels needs a list of plots\nExpected: panels([plot(…), plot(…)])');
  const drawings: Drawing[] = await Promise.all(plots);
  const { columns = drawings.length } = options;
  if (!Number.isInteger(columns) || columns < 1)
    throw invalidOption('columns', columns, 'a whole number above 0');
  const empty = drawings.find((one) => 'missing' in Object(one));
  if (empty) return empty;
  const sources = drawings.flatMap((drawing) => plotSources.get(drawing) ?? []);
  if (sources.length < drawings.length) {
    const captions = drawings.flatMap((drawing) => ('svg' in drawing && drawing.caption) || []);
    return drawFigurePanels(drawings.map(layoutOf), columns, captions.join(' '));
  }
  const tooltips: Tooltips = {
    meaningOf: (field, channel) => sources.map((one) => one.tooltips.meaningOf(field, channel)).find(Boolean),
    details: Object.assign({}, ...sources.map((one) => one.tooltips.details)),
  };
  const specFor = (theme?: Theme) => gridSpec(sources, columns, theme);
  return drawPlotSpec(specFor, { width: columns > 1 ? 'full' : undefined }, { tooltips, zooms: false });
}

function layoutOf(drawing: Drawing, index: number): Layout {
  const layout = layouts.get(drawing);
  if (layout) return layout;
  throw new UserError(
    `panel ${index + 1} is no drawing\nExpected: the result of plot(…), data.figure(…) or vegaLite(…)`,
  );
}

function gridSpec(sources: readonly PlotSource[], columns: number, theme?: Theme): Spec {
  const legends = sources.flatMap(({ options: { color, dash, palette, legend } }) =>
    color || dash ? JSON.stringify([channelOptions(color), dash, palette, legend]) : [],
  );
  const ownScales = ['x', 'y', 'xOffset', 'yOffset'];
  if (new Set(legends).size > 1) ownScales.push('color', 'stroke', 'strokeDash', 'shape');
  const plots = sources.map(({ specFor, options: { title } }, i) => ({
    ...named(specFor(theme), `panel${i}`, ownScales),
    ...(title && { title: { ...plotHeading(title), frame: 'group' } }),
  }));
  const notes = [...new Set(sources.flatMap((one) => one.notes))];
  return {
    ...gridOf(plots, columns, ownScales),
    ...(notes.length > 0 && { title: notesTitle(notes) }),
  } as Spec;
}
