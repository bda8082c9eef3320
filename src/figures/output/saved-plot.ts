// A Vega-Lite spec in a file, such as a plot that a notebook saved, as a figure of a paper.

import { z } from '../../common/bundled/zod.js';
import { UserError } from '../../common/errors.js';
import { readInput } from '../../common/inputs.js';
import { parseJson } from '../../common/parse-json.js';
import type { Figure, Spec } from '../parts/figure.js';
import { refuseUnknownFields } from '../render/fields.js';
import { fixedLayoutOf } from '../render/fixed-layout.js';
import { type RenderOptions, renderSpec } from '../render/render.js';
import { withoutWidths } from '../render/spec.js';
import { smallestFontPx, svgSize } from '../render/svg.js';
import { MIN_FONT_PX, restoreColourNames } from '../render/theme.js';
import { PX_PER_UNIT } from '../render/width.js';

/** Reads a spec without its font and with the names of its colours, so that it can get another style. */
export function readSpec(file: string): Spec {
  const json = parseJson(readInput(file), file, z.looseObject({ config: z.looseObject({}).optional() }));
  const { font, ...config } = json.config ?? {};
  const spec = { ...json, config } as unknown as Spec;
  refuseUnknownFields(spec, file);
  return restoreColourNames(spec);
}

export function savedPlot(name: string, file: string, caption: string): Figure {
  const saved = readSpec(file);
  const spec = fixedLayoutOf(saved) ? saved : withoutWidths(saved);
  return {
    name,
    order: 0,
    title: name,
    question: '',
    hasOwnData: true,
    hasFinalCaptions: true,
    query: async () => ({}),
    spec: () => spec,
    caption: () => caption,
  };
}

/** How far the letters of a scaled picture may be from their size. */
const MAX_FONT_ERROR = 0.15;

/** A spec with a built-in figure can only be scaled. @throws UserError if that gives its letters another size */
export async function requireFontSize(spec: Spec, options: RenderOptions): Promise<void> {
  if (!fixedLayoutOf(spec) || options.width === 'slide') return;
  const { svg } = await renderSpec(spec, options);
  const scale = svgSize(svg)[0] / Number(/viewBox="0 0 ([\d.]+)/.exec(svg)?.[1]);
  const sizePt = (scale * smallestFontPx(svg)) / PX_PER_UNIT.bp;
  const wantedPt = options.fontSize ?? MIN_FONT_PX / PX_PER_UNIT.bp;
  if (Math.abs(sizePt / wantedPt - 1) > MAX_FONT_ERROR)
    throw new UserError(
      `this plot has a built-in figure, whose layout is fixed, so its letters would have ${sizePt.toFixed(1)} pt\nSave it with the same width and fontSize as here`,
    );
}
