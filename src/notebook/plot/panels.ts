import { UserError } from '../../common/errors.js';
import type { Spec } from '../../figures/parts/figure.js';
import { noteBelow, plotHeading } from '../../figures/parts/layout/axis.js';
import { invalidOption } from '../../figures/parts/options.js';
import type { Theme } from '../../figures/render/theme.js';
import { type Drawing, type PendingDrawing, pendingDrawing } from '../display/drawing.js';
import { drawPlotSpec } from '../display/vega-lite.js';
import type { Tooltips } from '../interactive/tooltips.js';
import { channelOptions } from './options.js';
import { type PlotSource, plotSources } from './plot.js';

/**
 * Puts drawings of `plot` into one picture, each with its own title and axes. If they have the same `color`, they share a legend.
 *
 * @param options `columns` tells how many stand side by side. Default: all
 * @throws UserError for a drawing that `plot` did not make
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
  const sources = drawings.map((drawing, i) => {
    const source = plotSources.get(drawing);
    if (source) return source;
    throw new UserError(
      `panel ${i + 1} is no drawing of plot(…)\nFor specs, use hconcat or vconcat in vegaLite(); for finished figures, subfigures in your paper`,
    );
  });
  const tooltips: Tooltips = {
    meaningOf: (field, channel) => sources.map((one) => one.tooltips.meaningOf(field, channel)).find(Boolean),
    details: Object.assign({}, ...sources.map((one) => one.tooltips.details)),
  };
  const specFor = (theme?: Theme) => gridSpec(sources, columns, theme);
  return drawPlotSpec(specFor, { width: columns > 1 ? 'full' : undefined }, { tooltips, zooms: false });
}

function gridSpec(sources: readonly PlotSource[], columns: number, theme?: Theme): Spec {
  const legends = sources.flatMap(({ options: { color, palette, legend } }) =>
    color ? JSON.stringify([channelOptions(color), palette, legend]) : [],
  );
  const ownScales = ['x', 'y', 'xOffset', 'yOffset'];
  if (new Set(legends).size > 1) ownScales.push('color', 'stroke', 'strokeDash', 'shape');
  const resolve = { scale: Object.fromEntries(ownScales.map((name) => [name, 'independent'])) };
  const plots = sources.map(({ specFor, options: { title } }, i) => ({
    ...named(specFor(theme), `panel${i}`, ownScales),
    ...(title && { title: { ...plotHeading(title), frame: 'group' } }),
  }));
  const vconcat = Array.from({ length: Math.ceil(plots.length / columns) }, (_, row) => ({
    hconcat: plots.slice(row * columns, (row + 1) * columns),
    resolve,
  }));
  const notes = [...new Set(sources.flatMap((one) => one.notes))];
  return { vconcat, resolve, ...(notes.length > 0 && { title: noteBelow(notes) }) } as Spec;
}

/** Vega-Lite puts the name of a plot before those of its own scales, so expressions that read them must follow. */
function named(spec: object, name: string, scales: readonly string[]): object {
  const reading = new RegExp(`\\b(range|bandwidth|scale)\\('(child_[xy]|${scales.join('|')})'`, 'g');
  return { ...JSON.parse(JSON.stringify(spec).replace(reading, `$1('${name}_$2'`)), name };
}
