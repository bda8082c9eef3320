import { UserError } from '../../common/errors.js';
import type { DataRow } from '../data/rows.js';
import type { DrawnRows } from './drawn-rows.js';
import { distinctValues, typeOf } from './encoding.js';
import { channelOptions, type PlotOptions } from './options.js';

type Options = PlotOptions<DataRow>;

/** Turns a palette by name into a list in the order of the legend. @throws UserError unless each name has a colour of its own */
export function withPaletteInOrder(rows: DrawnRows, options: Options): { rows: DrawnRows; options: Options } {
  const { palette } = options;
  const { color, values } = rows;
  if (!palette) return { rows, options };
  if (!color || typeOf(color, values) !== 'nominal') {
    if (Array.isArray(palette)) return { rows, options };
    throw new UserError("a palette by name needs names in color. For numbers, give color scale: 'nominal'");
  }

  const names = color.names ?? distinctValues(color.field, values);
  if (Array.isArray(palette)) {
    if (palette.length >= names.length) return { rows, options };
    throw new UserError(
      `the palette needs a colour for each of ${names.join(', ')}, but has only ${palette.length}`,
    );
  }
  const colours = new Map<string, string | undefined>(Object.entries(palette));
  // a name may be given in its old or its new form
  for (const [old, shown] of Object.entries(channelOptions(options.color).rename ?? {}))
    colours.set(shown, colours.get(shown) ?? colours.get(old));
  const missing = names.filter((name) => !colours.get(String(name)));
  if (missing.length > 0)
    throw new UserError(
      `the palette has no colour for ${missing.join(', ')}\nIt has: ${Object.keys(palette).join(', ')}`,
    );
  const inOrder = names.flatMap((name) => colours.get(String(name)) ?? []);
  return { rows: { ...rows, color: { ...color, names } }, options: { ...options, palette: inOrder } };
}

/** The colour of the marks of a plot without `color`. */
export function singleColour({ palette = [] }: Options): string | undefined {
  return Object.values(palette)[0];
}
