import { z } from '../../common/bundled/zod.js';
import { unknownName } from '../../common/errors.js';
import { readInput } from '../../common/inputs.js';
import { parseJson } from '../../common/parse-json.js';
import { COLOUR_NAMES, type Palette } from './theme.js';

const COLOUR = z.string().regex(/^#[\da-f]{6}$/i, {
  error: ({ input }) => `expected a colour such as #7fb3d9, received ${JSON.stringify(input)}`,
});
const PALETTE = z.record(z.string(), COLOUR, {
  error: 'expected an object of names and colours, such as { "measured": "#7fb3d9" }',
});

/** Reads the user's colours from a file such as `{ "measured": "#7fb3d9" }`. All other colours are those of the theme. */
export function readPalette(file: string): Palette {
  const palette = parseJson(readInput(file), `--palette: ${file}`, PALETTE);
  for (const name of Object.keys(palette))
    if (!COLOUR_NAMES.includes(name)) throw unknownName('colour', name, COLOUR_NAMES);
  return palette;
}
