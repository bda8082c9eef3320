import type { STYLE_OPTIONS, ValuesOf } from '../../figures/parts/options.js';
import { checkOptions } from '../../figures/parts/options.js';
import { readFonts } from '../../figures/render/fonts.js';
import { readPalette } from '../../figures/render/palette.js';
import type { RenderOptions } from '../../figures/render/render.js';
import { parseWidth } from '../../figures/render/width.js';

/** How a drawing looks. `npm run figures` has the same options. */
export type Style = ValuesOf<typeof STYLE_OPTIONS>;

/** Parses the lengths and reads the files of a style. Options that are not set stay absent. */
export async function readStyle({
  width,
  theme,
  font,
  fontSize,
  dpi,
  palette,
}: Style): Promise<RenderOptions> {
  checkOptions({ width, theme, font, fontSize, dpi, palette });
  const options: RenderOptions = {};
  if (width !== undefined) options.width = typeof width === 'string' ? parseWidth(width) : width;
  if (theme) options.theme = theme;
  if (font) options.fonts = await readFonts(typeof font === 'string' ? font.split(/, */) : font);
  if (fontSize) options.fontSize = fontSize;
  if (dpi !== undefined) options.dpi = dpi;
  if (palette) options.palette = typeof palette === 'string' ? readPalette(palette) : palette;
  return options;
}
