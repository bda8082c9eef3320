import { isDeepStrictEqual } from 'node:util';
import type { View } from 'vega';
import type { Config } from 'vega-lite';
import { UserError } from '../../common/errors.js';
import { assumeUtc } from '../../common/instants.js';
import { viewToPdf, viewToPng } from './canvas.js';
import { fixedLayoutOf } from './fixed-layout.js';
import { type Fonts, glyphWarning } from './fonts.js';
import { mapPlots, type Spec, withoutWidths } from './spec.js';
import { smallestFontPx, svgSize } from './svg.js';
import { MIN_FONT_PX, type Palette, resolveColours, type Theme, themeConfig } from './theme.js';
import { compileView, viewWidth } from './view.js';
import { PX_PER_UNIT, SLIDE, type Width, widthInPx } from './width.js';

/** A narrower plot cannot be read. */
const MIN_PLOT_WIDTH_PX = 30;
/** Figures wrap their texts for Inter. A user's font may be this many times as wide. */
const WIDE_FONT = 1.2;
const SCHEMA = 'https://vega.github.io/schema/vega-lite/v6.json';

export interface RenderOptions {
  /** A named width, or px of 1/96 inch. Default: column. */
  width?: Width | number;
  theme?: Theme;
  /** A title above the figure. Figures in a paper need none, because they have captions. Default: none. */
  title?: string;
  fonts?: Fonts;
  palette?: Palette;
  /** The size of the smallest letters, in pt. All others keep their proportion to them. A slide ignores it. Default: as the spec has them. */
  fontSize?: number;
  /** The dots per inch of a PNG. Default: 300. */
  dpi?: number;
}

export interface Rendered {
  svg: string;
  /** The spec with its data, colours, size and configuration, from which Vega-Lite alone draws the same picture. */
  spec: Spec;
  /** A warning about the picture, for example that two series have the same colour. */
  note: string | undefined;
  pdf(title: string): Promise<Uint8Array>;
  /** A px is 1/96 inch. Default: as the option `dpi` says. */
  png(dotsPerPx?: number): Promise<Uint8Array>;
}

export class TooNarrow extends UserError {}

/** Draws the spec of a figure. @throws TooNarrow if it needs more width */
export function renderSpec(spec: Spec, options: RenderOptions = {}): Promise<Rendered> {
  return renderAtWidth(() => spec, options);
}

/** Like `renderSpec`, for a spec that is laid out for a width in px. Larger letters leave it less of that width. */
export async function renderAtWidth(specAt: (px: number) => Spec, options: RenderOptions): Promise<Rendered> {
  const { width = 'column', fontSize } = options;
  const px = widthInPx(width);
  if (width === 'slide')
    return fitSlide((wider, scale) =>
      drawSpec(specAt(fixedLayoutOf(specAt(px)) ? wider : px), { width: wider, scale }, options),
    );
  const drawAt = (scale: number) => {
    const size = { width: px / scale, scale };
    return drawSpec(specAt(size.width), size, options).catch((error: unknown) => {
      if (!(error instanceof TooNarrow) || !options.fonts) throw error;
      return drawSpec(specAt(size.width / WIDE_FONT), size, options);
    });
  };
  let picture = await drawAt(1);
  // a figure may choose smaller letters for the narrower width, which a second round makes up for
  for (
    let round = 0, smallestPx = 0;
    fontSize && round < 2 && smallestPx !== smallestFontPx(picture.svg);
    round++
  ) {
    smallestPx = smallestFontPx(picture.svg);
    const scale = (fontSize * PX_PER_UNIT.bp) / smallestPx;
    picture = await drawAt(scale);
  }
  return picture;
}

async function drawSpec(spec: Spec, size: Size, options: RenderOptions): Promise<Rendered> {
  const { theme = 'light', palette, fonts } = options;
  const config = themeConfig(theme, palette, fonts);
  // figures use the field `title` of their spec for footnotes. If `options.title` needs that field, the footnotes become the subtitle
  const { text: subtitle } = Object(spec.title);
  const title = {
    text: titleLines(options.title),
    subtitle,
    subtitleFontSize: MIN_FONT_PX,
    subtitleColor: '$muted',
  };
  const titled = options.title ? { ...spec, title } : spec;
  const themed = resolveColours(timesInUtc(titled as Spec), theme, palette);
  const draw = fixedLayoutOf(spec) ? scaleToWidth : fitLegends;
  return withDpi(await draw(themed, size, config, fonts), options);
}

/** A fixed layout is only scaled if it was made for another width, or if a wide font or an edited text sticks out. */
async function scaleToWidth(spec: Spec, size: Size, config: Config, fonts?: Fonts): Promise<Rendered> {
  const { view, fullConfig, warnings } = await compileView(spec, config, fonts);
  const width = Math.max(viewWidth(view), fixedLayoutOf(spec)?.width ?? 0);
  await padRight(view, width - viewWidth(view));
  const pictures = await picturesOf(view, size.scale * (size.width / width), warnings, fonts);
  return { ...pictures, spec: { $schema: SCHEMA, ...spec, config: fullConfig } as Spec };
}

async function padRight(view: View, px: number): Promise<void> {
  const { right = 0, ...padding } = view.padding() as { right?: number };
  if (px > 0) await view.padding({ ...padding, right: right + px }).runAsync();
}

const titleLines = (title?: string) => (title?.includes('\n') ? title.split('\n') : title);

function withDpi(picture: Rendered, { dpi }: RenderOptions): Rendered {
  return dpi ? { ...picture, png: (dotsPerPx = dpi / PX_PER_UNIT.in) => picture.png(dotsPerPx) } : picture;
}

/** Draws a user's spec with the sizes that it states. A single plot without a width gets `options.width`, or else the width of a page. */
export async function renderRaw(spec: Spec, options: RenderOptions = {}): Promise<Rendered> {
  const isSinglePlot = 'mark' in spec || 'layer' in spec;
  const { width = 'full', theme = 'light', palette, fonts } = options;
  if (isSinglePlot && !('width' in spec)) return renderSpec(spec, { ...options, width });
  const themed = resolveColours(timesInUtc(spec), theme, palette);
  const { view, fullConfig, warnings } = await compileView(themed, themeConfig(theme, palette, fonts), fonts);
  const pictures = await picturesOf(view, 1, warnings, fonts);
  return withDpi({ ...pictures, spec: { ...themed, config: fullConfig } as Spec }, options);
}

/** Draws a user's spec for a paper. The widths that it states only hold if `options` has neither a width nor a font size. */
export function renderResized(spec: Spec, options: RenderOptions): Promise<Rendered> {
  if (fixedLayoutOf(spec)) return renderSpec(spec, { width: fixedLayoutOf(spec)?.width, ...options });
  const flexible = withoutWidths(spec);
  const statesWidth = !isDeepStrictEqual(flexible, spec);
  const keepsSize = statesWidth && !options.width && !options.fontSize;
  return keepsSize ? renderRaw(spec, options) : renderSpec(flexible, options);
}

async function picturesOf(
  view: View,
  scale: number,
  warnings: readonly (string | undefined)[],
  fonts?: Fonts,
): Promise<Omit<Rendered, 'spec'>> {
  const svg = await svgOf(view, scale);
  return {
    svg,
    pdf: (title) => viewToPdf(view, title, svgSize(svg), scale),
    png: (dotsPerPx) => viewToPng(view, svgSize(svg), scale, dotsPerPx),
    note: [...warnings, await glyphWarning(svg, fonts)].filter(Boolean).join('; ') || undefined,
  };
}

/** Draws a figure for a slide. If the picture is too tall, it is drawn wider and then scaled down, in up to four tries. */
async function fitSlide(draw: (px: number, scale: number) => Promise<Rendered>) {
  let px = widthInPx('slide');
  for (let tries = 1; ; tries++) {
    const picture = await draw(px, SLIDE.width / px);
    const overflow = svgSize(picture.svg)[1] / SLIDE.height;
    if (overflow <= 1 || tries === 4) return picture;
    px = Math.ceil(px * overflow);
  }
}

/** Draws a spec with fewer and fewer columns in its legends, until it fits the width. A legend with its own `columns` keeps them. */
async function fitLegends(spec: Spec, size: Size, baseConfig: Config, fonts?: Fonts) {
  let firstError: unknown;
  for (const columns of [undefined, 6, 4, 3, 2, 1]) {
    const withColumns = (base: Config) => (columns ? { ...base, legend: { ...base.legend, columns } } : base);
    // if the spec comes from an earlier drawing, its config has the number of columns that was chosen then, so override that too
    const variant = spec.config ? ({ ...spec, config: withColumns(spec.config) } as Spec) : spec;
    try {
      return await fitWidth(variant, size, withColumns(baseConfig), fonts);
    } catch (error) {
      if (!(error instanceof TooNarrow)) throw error;
      firstError ??= error;
    }
  }
  throw firstError;
}

let svgQueue: Promise<unknown> = Promise.resolve();

/** Makes one SVG at a time, and first resets Vega's global counter of ids, so that the same figure always gives the same SVG. */
function svgOf(view: View, scale: number): Promise<string> {
  const result = svgQueue.then(async () => {
    const { resetSVGDefIds } = await import('../../common/bundled/vega.js');
    resetSVGDefIds();
    return view.toSVG(scale);
  });
  svgQueue = result.catch(() => {});
  return result;
}

interface Size {
  width: number;
  scale: number;
}

/** Draws a spec so that the whole picture, with axes and legends, has the requested width. */
async function fitWidth(spec: Spec, size: Size, config: Config, fonts?: Fonts): Promise<Rendered> {
  // a first guess, which counts the facets of a plot as one unless it lists them
  let plotsAcross = countPlotsAcross(spec);
  let width = Math.round((size.width * 0.75) / plotsAcross);
  const sized = withWidth(spec, width) as Spec;
  const { view, widthSignals, fullConfig, warnings } = await compileView(sized, config, fonts);
  // a plot that states its own width keeps it
  const fitted = widthSignals.filter((name) => name === 'width' || view.signal(name) === width);
  for (let tries = 1; ; tries++) {
    await view.runAsync(); // finishes the last layout
    const totalWidth = viewWidth(view);
    const excess = totalWidth - size.width;
    // labels of an axis may appear or vanish with the width, so perhaps no width fits exactly. After 5 tries, a narrower picture will do
    if (excess <= 0 && (excess > -plotsAcross || tries > 5)) {
      await padRight(view, -excess);
      return {
        ...(await picturesOf(view, size.scale, warnings, fonts)),
        spec: { $schema: SCHEMA, ...withWidth(spec, width), config: fullConfig } as Spec,
      };
    }
    const oldWidth = width;
    width -= Math.ceil(excess / plotsAcross);
    // `plotsAcross` is a guess, so the line above may subtract too much. Try the minimum width before giving up
    if (width < MIN_PLOT_WIDTH_PX && oldWidth > MIN_PLOT_WIDTH_PX) width = MIN_PLOT_WIDTH_PX;
    if (tries === 10 || width < MIN_PLOT_WIDTH_PX)
      throw new TooNarrow(
        `it needs more width than ${Math.round(size.width * size.scale)} px (${Math.round((size.width * size.scale) / PX_PER_UNIT.mm)} mm): give a larger width${size.scale > 1 ? ', or a smaller font size' : ''}`,
      );
    for (const name of fitted.length > 0 ? fitted : widthSignals) view.signal(name, width);
    await view.resize().runAsync();
    // corrects the guess: if the picture changed three times as much as each plot, it has three plots across
    if (width !== oldWidth)
      plotsAcross = Math.max(1, Math.round((viewWidth(view) - totalWidth) / (width - oldWidth)));
  }
}

function countPlotsAcross(spec: object): number {
  const { hconcat, vconcat, facet } = spec as {
    hconcat?: object[];
    vconcat?: object[];
    facet?: { column?: { sort?: unknown } };
  };
  if (Array.isArray(facet?.column?.sort)) return Math.max(1, facet.column.sort.length);
  if (hconcat) return hconcat.reduce((sum, child) => sum + countPlotsAcross(child), 0);
  return Math.max(1, ...(vconcat ?? []).map(countPlotsAcross));
}

function withWidth(spec: object, width: number): object {
  return mapPlots(spec, (plot) => ('width' in plot ? plot : { ...plot, width }));
}

/** The fields of a date in a spec, such as `{ "year": 2026, "month": 5 }`. */
const DATE_PARTS = /^(year|quarter|month|date|day|hours|minutes|seconds|milliseconds)$/;

/** Returns a spec that shows its times in UTC, as datasets do. By default, Vega-Lite uses the time zone of the machine. */
function timesInUtc(spec: Spec): Spec {
  const text = JSON.stringify(spec);
  if (!/"(temporal|time|timeUnit)"/.test(text)) return spec;
  const timeFields = new Set(['datum']);
  const withUtcScales = JSON.parse(text, (_, value) => {
    if (Object(value) !== value || Array.isArray(value)) return value;
    const { type, field, timeUnit, scale } = value;
    const isTime = scale?.type === 'time' || (type === 'temporal' && scale !== null && !scale?.type);
    if (field && (isTime || timeUnit || type === 'temporal')) timeFields.add(field);
    return {
      ...value,
      ...(isTime ? { scale: { ...scale, type: 'utc' } } : {}),
      ...(timeUnit ? { timeUnit: unitInUtc(timeUnit) } : {}),
      ...(value.year && Object.keys(value).every((name) => DATE_PARTS.test(name)) ? { utc: true } : {}),
    };
  });
  return JSON.parse(JSON.stringify(withUtcScales), (name, value) =>
    timeFields.has(name) && typeof value === 'string' ? assumeUtc(value) : value,
  );
}

function unitInUtc(unit: string | { unit?: string }): string | object {
  if (typeof unit === 'object') return { ...unit, utc: true };
  return unit.replace(/^(binned)?(utc)?/, '$1utc');
}
