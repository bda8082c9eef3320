export type Width = 'column' | 'full' | 'slide';

/** Widths in px of 1/96 inch: one column of a page (3.33 in), and the whole page (7 in). */
const WIDTHS_PX = { column: 320, full: 672 } as const;

/** The size of a slide in px: 10 in by 5.625 in. */
export const SLIDE = { width: 960, height: 540 } as const;

const PX_PER_UNIT: Readonly<Record<string, number>> = {
  px: 1,
  // `pt` is LaTeX's point, in which it prints the width of a column. `bp` is the point of PDF
  pt: 96 / 72.27,
  bp: 96 / 72,
  mm: 96 / 25.4,
  cm: 96 / 2.54,
  in: 96,
};
/** The width of a large poster. */
const MAX_WIDTH_PX = 48 * 96;
const LENGTH = /^(\d+(?:\.\d+)?) *(px|pt|bp|mm|cm|in)$/;

/** Parses a named width such as `column`, or converts a length such as `84mm` to px. Undefined for other text, or above `MAX_WIDTH_PX`. */
export function parseWidth(input: string): Width | number | undefined {
  const text = input.trim().toLowerCase();
  if (text === 'column' || text === 'full' || text === 'slide') return text;
  const [, number, unit] = LENGTH.exec(text) ?? [];
  if (number === undefined || unit === undefined) return undefined;
  const px = Number((Number(number) * PX_PER_UNIT[unit]!).toFixed(2));
  return px <= MAX_WIDTH_PX ? px : undefined;
}

/** Returns a width in px. A slide is drawn smaller and then enlarged, so that people can read it from a distance. */
export function widthInPx(width: Width | number): number {
  if (typeof width === 'number') return width;
  return width === 'slide' ? SLIDE.width / 1.6 : WIDTHS_PX[width];
}
