import { UserError } from '../../common/errors.js';
import type { Spec } from '../../figures/parts/figure.js';
import { wrapPx } from '../../figures/parts/layout/wrap.js';
import { refuseUnknownFields } from '../../figures/render/fields.js';
import { type RenderOptions, renderRaw, renderResized, renderSpec } from '../../figures/render/render.js';
import type { Theme } from '../../figures/render/theme.js';
import { MIN_FONT_PX } from '../../figures/render/theme.js';
import { PX_PER_UNIT, widthInPx } from '../../figures/render/width.js';
import { bigintToNumber, type TableLike, tableRows, toVegaRow } from '../data/rows.js';
import type { Interaction } from '../interactive/output.js';
import {
  type Drawing,
  missingDrawing,
  type PendingDrawing,
  pendingDrawing,
  type RenderedDrawing,
  renderedDrawing,
} from './drawing.js';

/**
 * Draws any Vega-Lite spec in the style of the figures. The spec may override fonts and colours. `show` displays the drawing.
 *
 * @param spec see the documentation of Vega-Lite
 * @param table the rows or the danfojs frame to draw. Default: the data of the spec
 * @throws UserError if the rows lack a field, or if Vega-Lite cannot draw the spec
 * @example vegaLite({ mark: 'bar', encoding: { x: { field: 'op', type: 'nominal' }, y: { aggregate: 'count' } } }, rows)
 */
export function vegaLite(
  spec: object,
  table?: TableLike | Promise<TableLike>,
  options: Pick<RenderOptions, 'width' | 'theme'> = {},
): PendingDrawing {
  return pendingDrawing(drawOwnSpec(spec, table, options));
}

async function drawOwnSpec(
  spec: object,
  table: TableLike | Promise<TableLike> | undefined,
  options: RenderOptions,
): Promise<Drawing> {
  const { title: specTitle } = spec as { title?: string | { text?: string } };
  const title = typeof specTitle === 'string' ? specTitle : (specTitle?.text ?? '');
  const values = table === undefined ? undefined : tableRows(await table).map(toVegaRow);
  if (values?.length === 0) return emptyPlot(title);
  const text = JSON.stringify(spec, (_, value) => bigintToNumber(value));
  if (!values && !/"data":/.test(text))
    throw new UserError('the spec has no data: pass the rows as the second argument, or in its field "data"');
  if (/"(width|height)":"container"/.test(text))
    throw new UserError('the size "container" needs a web page\nExpected: a number of px, or no size');
  const fullSpec = { ...JSON.parse(text), ...(values ? { data: { values } } : {}) } as Spec;
  refuseUnknownFields(fullSpec, 'this spec');
  const rendered = await renderRaw(fullSpec, options).catch(throwVegaError);
  const render = (style: RenderOptions) => renderResized(fullSpec, style);
  if (rendered.note) console.warn(`warning: ${rendered.note}`);
  const interaction = /"(params|tooltip)":/.test(text) ? 'own' : undefined;
  return renderedDrawing({ name: 'plot', title, interaction }, rendered, { options, render });
}

/** Draws the spec that `plot` or `panels` made. */
export async function drawPlotSpec(
  specFor: (theme?: Theme) => Spec,
  options: RenderOptions,
  interaction: Interaction,
  csv?: () => string,
): Promise<RenderedDrawing> {
  const { title = '', width = 'full' } = options;
  const render = (style: RenderOptions) =>
    renderSpec(specFor(style.theme), { ...style, title: wrappedTitle(style) });
  const rendered = await render({ ...options, width }).catch(throwVegaError);
  const about = { name: 'plot', title, caption: rendered.note, interaction };
  return renderedDrawing(about, rendered, { options, render, csv });
}

/** The letters of a title, and the smallest ones of a plot. */
const TITLE_PX = 12;

function wrappedTitle({ title = '', width = 'column', fontSize }: RenderOptions): string {
  const enlargement = fontSize ? (fontSize * PX_PER_UNIT.bp) / MIN_FONT_PX : 1;
  return wrapPx(title, TITLE_PX, (0.95 * widthInPx(width)) / enlargement).join('\n');
}

/** `show` displays this as “This plot: left out, since this dataset has no rows for it.” */
export function emptyPlot(title: string, missing = 'no rows for it'): Drawing {
  return missingDrawing({ name: 'plot', title: title || 'This plot', missing });
}

function throwVegaError(cause: Error): never {
  if (cause instanceof UserError) throw cause;
  throw new UserError(`Vega-Lite cannot draw this: ${cause.message}`, { cause });
}
