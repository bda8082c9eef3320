import type { Figure, FigureOptions, Spec } from '../parts/figure.js';
import { withNote } from '../parts/text/notes.js';
import { refuseUnknownFields } from '../render/fields.js';
import { PAGE_HEIGHT_PX, pagesOfSpec } from '../render/fixed-layout.js';
import { type Rendered, type RenderOptions, renderAtWidth } from '../render/render.js';
import { svgSize } from '../render/svg.js';
import { type Width, widthInPx } from '../render/width.js';

/** Returns a picture for each page that the figure needs. */
export async function renderParts(
  figure: Figure,
  result: unknown,
  options: RenderOptions & FigureOptions,
): Promise<Rendered[]> {
  const { width = 'column', withoutNotes } = options;
  const parts: Rendered[] = [];
  let partCount = 1;

  const specs = new Map<number, Spec>();
  const wholeSpec = (layoutPx: number): Spec => {
    const spec = figure.spec(result, layoutPx);
    refuseUnknownFields(spec, figure.name);
    return spec;
  };

  // For a larger font, `renderAtWidth` asks for a narrower layout. Only its last call gives the true count.
  const nextPartSpec = (layoutPx: number): Spec => {
    const spec = specs.getOrInsertComputed(layoutPx, wholeSpec);
    const pages = pagesOfSpec(spec, pageHeight(width, layoutPx));
    partCount = pages.length;
    const note = partCount > 1 && !withoutNotes ? `Part: ${parts.length + 1} of ${partCount}` : undefined;
    return withNote(pages[parts.length] ?? spec, note, layoutPx);
  };

  while (parts.length < partCount) parts.push(await renderAtWidth(nextPartSpec, options));
  return parts;
}

/** Returns the height of a page in the px of a layout, which is later scaled from `layoutPx` to `width`. */
function pageHeight(width: Width | number, layoutPx: number): number {
  if (width === 'slide') return Infinity;
  return (PAGE_HEIGHT_PX * layoutPx) / widthInPx(width);
}

/** Returns `overview` for the first part, `overview-part2` for the second, and so on. */
export function partStem(stem: string, index: number): string {
  return index === 0 ? stem : `${stem}-part${index + 1}`;
}

/** Joins the renderer's warnings with those about the height. Returns undefined if there are none. */
export function formatWarnings(
  figure: Figure,
  parts: readonly Rendered[],
  stem: string,
  width: Width | number,
): string | undefined {
  const warnings = new Set(parts.flatMap((part) => part.note ?? heightWarning(part.svg, width) ?? []));
  if (parts.length > 1) {
    const laterStems = parts.map((_, index) => partStem(stem, index)).slice(1);
    const flags = figure.offer ? '--faults, --kind or --database' : '--database';
    warnings.add(`too high for a page, so it continues in ${laterStems.join(', ')}; ${flags} narrows it`);
  }
  return [...warnings].join('; ') || undefined;
}

function heightWarning(svg: string, width: Width | number): string | undefined {
  const [, height] = svgSize(svg);
  const isWiderThanPage = widthInPx(width) > widthInPx('full');
  if (height <= PAGE_HEIGHT_PX || isWiderThanPage) return undefined;

  const problem = `${Math.round(height)} px high, but a page has room for ${PAGE_HEIGHT_PX} px`;
  const flag = width === 'full' ? '--database' : '--width full';
  return `${problem}. Try ${flag}, or draw a dataset with fewer runs: npm run dataset -- subset`;
}
