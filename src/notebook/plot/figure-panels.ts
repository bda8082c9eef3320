// Panels among which is a figure. A figure has a fixed layout, so each panel is laid out alone for its share of
// the width, and the finished specs are joined.

import type { Spec } from '../../figures/parts/figure.js';
import { type FixedLayout, fixedLayoutOf } from '../../figures/render/fixed-layout.js';
import { type Rendered, type RenderOptions, renderSpec } from '../../figures/render/render.js';
import { widthInPx } from '../../figures/render/width.js';
import { type Drawing, renderedDrawing } from '../display/drawing.js';
import type { Layout } from '../display/save.js';
import { gridOf, named } from './grid.js';

const OWN_SCALES = [
  'x',
  'y',
  'xOffset',
  'yOffset',
  'color',
  'fill',
  'stroke',
  'strokeDash',
  'shape',
  'size',
  'opacity',
];
const GAP_PX = 8;

export async function drawFigurePanels(
  layouts: readonly Layout[],
  columns: number,
  caption: string,
): Promise<Drawing> {
  const options: RenderOptions = { width: columns > 1 ? 'full' : undefined };
  const render = (style: RenderOptions) => renderPanels(layouts, columns, style);
  const rendered = await render({ width: 'full' });
  return renderedDrawing({ name: 'plot', title: '', caption }, rendered, { options, render });
}

async function renderPanels(
  layouts: readonly Layout[],
  columns: number,
  style: RenderOptions,
): Promise<Rendered> {
  const across = Math.min(columns, layouts.length);
  const width = Math.floor(widthInPx(style.width ?? 'column') / across);
  const specs: Spec[] = [];
  for (const layout of layouts)
    specs.push((await layout.render({ ...layout.options, ...style, width })).spec);

  const panels = specs.map(({ $schema, config, usermeta, ...panel }, i) =>
    named(panel, `panel${i}`, OWN_SCALES),
  );
  const figureSpec = specs.find(fixedLayoutOf) ?? specs[0];
  // without a width of its own, the layout is scaled from the width that it takes
  const fixedLayout: FixedLayout = { width: 0, heights: [] };
  const grid = gridOf(panels, columns, OWN_SCALES, { spacing: GAP_PX });
  const spec = { ...grid, config: figureSpec?.config, usermeta: { fixedLayout } } as unknown as Spec;
  return renderSpec(spec, { ...style, fontSize: undefined });
}
