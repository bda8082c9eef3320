import { inspect } from 'node:util';
import { UserError } from '../common/errors.js';
import { readFonts } from '../figures/render/fonts.js';
import { readPalette } from '../figures/render/palette.js';
import type { RenderOptions } from '../figures/render/render.js';
import type { Palette, Theme } from '../figures/render/theme.js';
import { parseWidth, type Width } from '../figures/render/width.js';

/** How a drawing looks. `npm run figures` has the same options. */
export interface Style {
  /** `column`, `full`, `slide`, a length such as `84mm` or `252pt`, or px of 1/96 inch. */
  width?: Width | number | (string & {});
  theme?: Theme;
  /** A .ttf or .otf file, or two: regular and semibold. */
  font?: string | readonly string[];
  /** The size of the smallest letters in pt, such as 9. The others grow with them. */
  fontSize?: number;
  /** The dots per inch of a PNG. Default: 300. */
  dpi?: number;
  /** Your own colours, such as `{ measured: '#7fb3d9' }`, or a JSON file with them. */
  palette?: Palette | string;
}

/** Parses the lengths and reads the files of a style. Options that are not set stay absent. */
export async function readStyle({
  width,
  theme,
  font,
  fontSize,
  dpi,
  palette,
}: Style): Promise<RenderOptions> {
  const options: RenderOptions = {};
  if (width !== undefined) options.width = typeof width === 'string' ? readWidth(width) : width;
  if (theme) options.theme = theme;
  if (font) options.fonts = await readFonts(typeof font === 'string' ? font.split(',') : font);
  if (fontSize) options.fontSize = fontSize;
  if (dpi !== undefined) options.dpi = checkedDpi(dpi);
  if (palette) options.palette = typeof palette === 'string' ? readPalette(palette) : palette;
  return options;
}

function checkedDpi(dpi: number): number {
  if (dpi >= 30 && dpi <= 1200) return dpi;
  throw invalidOption('dpi', dpi, 'a number from 30 to 1200, such as 600');
}

function readWidth(text: string): Width | number {
  const width = parseWidth(text);
  if (width) return width;
  throw invalidOption('width', text, 'column, full, slide, or a length up to 48in, such as 84mm or 240pt');
}

export function invalidOption(name: string, value: unknown, expected: string): UserError {
  return new UserError(`the option ${name} is ${inspect(value)}\nExpected: ${expected}`);
}
