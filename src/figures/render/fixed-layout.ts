import type { Spec } from './spec.js';

/** In `usermeta` of a spec whose panels have fixed sizes: its width, and the height of each entry of its `vconcat`, in px. */
export interface FixedLayout {
  width: number;
  heights: number[];
}

/** 230 mm. */
export const PAGE_HEIGHT_PX = 869;
const NOTE_LINE_PX = 12;
/** A strip of no more than this is a heading, which stays with what follows. */
const HEADING_PX = 45;

export const fixedLayoutOf = (spec: Spec) => spec.usermeta?.['fixedLayout'] as FixedLayout | undefined;

/** Splits a figure that is higher than a page. Each part has the notes. */
export function pagesOfSpec(spec: Spec, pageHeight = PAGE_HEIGHT_PX): Spec[] {
  const layout = fixedLayoutOf(spec);
  if (!layout || !('vconcat' in spec)) return [spec];
  const notes = (spec.title as { text: string[] } | undefined)?.text ?? [];
  const room = pageHeight - (notes.length + 2) * NOTE_LINE_PX;
  const starts = [0];
  let used = 0;
  for (const [i, height] of layout.heights.entries()) {
    if (used > HEADING_PX && used + height > room) {
      starts.push(i);
      used = 0;
    }
    used += height;
  }
  return starts.map((start, i) => ({ ...spec, vconcat: spec.vconcat.slice(start, starts[i + 1]) }));
}
