import assert from 'node:assert/strict';
import type { Scene as Mark, SceneGroup, SceneText } from 'vega';
import type { Figure, Spec } from '../../../src/figures/parts/figure.js';
import { renderAtWidth, renderSpec } from '../../../src/figures/render/render.js';
import { svgSize } from '../../../src/figures/render/svg.js';
import { compileView } from '../../../src/figures/render/view.js';
import { SLIDE, type Width, widthInPx } from '../../../src/figures/render/width.js';

/** A text in a picture, with its edges in px. */
interface TextBox {
  text: string;
  left: number;
  right: number;
  top: number;
  bottom: number;
}

export interface TextLayout {
  width: number;
  height: number;
  texts: TextBox[];
  /** The visible points of the plots, without those of legends. Their `text` is their shape. */
  points?: TextBox[];
}

/** Checks that a figure has the right size, and that no text is cut off or covers another text or a point. */
export async function assertFits(figure: Figure, data: unknown, width: Width): Promise<void> {
  const title = width === 'slide' ? figure.title : undefined;
  const { svg, spec, note } = await renderAtWidth((px) => figure.spec(data, px), { width, title });
  assert.equal(note, undefined);
  const expected = width === 'slide' ? SLIDE.width : widthInPx(width);
  const [actual, height] = svgSize(svg);
  assert.ok(actual <= expected + 1e-6 && actual > expected - 8, `${actual} px wide, not ${expected}`);
  if (width === 'slide') assert.ok(height <= SLIDE.height, `the slide is ${height} px high`);
  const layout = await textLayoutOf(spec);
  assert.ok(layout.texts.length >= 4, 'fewer than four texts');
  assert.deepEqual(textProblems(layout), [], `${figure.name}, ${width}`);
}

/** Draws the spec of a figure, and returns where its texts and points are. */
export async function layoutAt(spec: Spec, width: Width | number = 'column'): Promise<TextLayout> {
  return textLayoutOf((await renderSpec(spec, { width })).spec);
}

export async function textLayoutOf(spec: Spec): Promise<TextLayout & { svg: string }> {
  const { config, ...rest } = spec as Spec & { config: object };
  const { view } = await compileView(rest as Spec, config);
  const svg = await view.toSVG();
  const [, width, height] = /<svg[^>]*? width="([\d.]+)" height="([\d.]+)"/.exec(svg)!.map(Number);
  const origin = /<g fill="none"[^>]*transform="translate\(([-\d.]+),([-\d.]+)\)"/.exec(svg)!.map(Number);
  const texts: TextBox[] = [];
  const points: TextBox[] = [];
  const visit = (mark: Mark, dx: number, dy: number): void => {
    for (const item of mark.items as (SceneGroup & Partial<SceneText>)[]) {
      if (mark.marktype === 'group')
        for (const inner of item.items ?? []) visit(inner, dx + (item.x ?? 0), dy + (item.y ?? 0));
      const { x1, x2, y1, y2 } = item.bounds;
      const box = { left: x1 + dx, right: x2 + dx, top: y1 + dy, bottom: y2 + dy };
      if (mark.marktype === 'symbol' && mark.role === 'mark' && item.opacity !== 0)
        points.push({ text: String((item as { shape?: string }).shape ?? 'circle'), ...box });
      const text = [item.text ?? ''].flat().join(' ').trim();
      // a text with a stroke is skipped, because it is the halo behind a second copy of the text
      if (mark.marktype !== 'text' || text === '' || item.opacity === 0 || item.stroke) continue;
      texts.push({ text, ...box });
    }
  };
  visit((view.scenegraph() as unknown as { root: Mark }).root, origin[1]!, origin[2]!);
  view.finalize();
  return { width: width!, height: height!, texts, points, svg };
}

export function textProblems({ width, height, texts, points = [] }: TextLayout): string[] {
  const cutOff = texts.filter(
    (box) => box.left < 0 || box.top < 0 || box.right > width || box.bottom > height,
  );
  const collisions = texts.flatMap((one, i) =>
    texts
      .slice(i + 1)
      .filter((other) => overlaps(one, other))
      .map((other) => `"${one.text}" lies on "${other.text}"`),
  );
  const covering = texts.filter((one) => points.some((point) => overlaps(one, point)));
  return [
    ...cutOff.map((one) => `"${one.text}" is cut`),
    ...collisions,
    ...covering.map((one) => `"${one.text}" covers a mark`),
  ];
}

/** How many px two boxes may overlap. A box is as high as its whole line, so boxes can overlap although the letters do not. */
const MAX_OVERLAP_PX = 1;

function overlaps(a: TextBox, b: TextBox): boolean {
  const overlapWidth = Math.min(a.right, b.right) - Math.max(a.left, b.left);
  const overlapHeight = Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);
  return overlapWidth > MAX_OVERLAP_PX && overlapHeight > MAX_OVERLAP_PX;
}
