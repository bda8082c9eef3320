/** The size of a slide in px. It is 10 by 5.625 inches, and an inch has 96 px. */
export const SLIDE = { width: 960, height: 540 } as const;

/** A column is 3.33 inches wide, and a page 7 inches. A slide is drawn smaller and then enlarged, so that it can be read from a distance. */
const WIDTHS_PX = { column: 320, full: 672, slide: SLIDE.width / 1.6 };

export type Width = keyof typeof WIDTHS_PX;

export const PX_PER_UNIT = {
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
  if (!unit) return undefined;
  const px = Number((Number(number) * PX_PER_UNIT[unit as keyof typeof PX_PER_UNIT]).toFixed(2));
  return px <= MAX_WIDTH_PX ? px : undefined;
}

export function widthInPx(width: Width | number): number {
  return typeof width === 'number' ? width : WIDTHS_PX[width];
}

/** Parses `9` or `9pt`. Undefined for other text, and for a size that no paper has. */
export function parseFontSize(input: string): number | undefined {
  const pt = Number(input.replace(/ *pt$/i, ''));
  return pt >= 4 && pt <= 24 ? pt : undefined;
}
