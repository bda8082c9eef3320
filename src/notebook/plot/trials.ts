import type { Columns, DataRow } from '../data/rows.js';
import { channelOptions, type PlotOptions } from './options.js';

type Options = PlotOptions<DataRow>;

/** More trials than this are easier to read on a scale of numbers. */
const MAX_CATEGORIES = 24;

/** Treats `trial` as a category, unless the options treat it as a number. */
export function withTrialsAsCategories(columns: Columns, options: Options): Options {
  const hasNumbers = (field = '') => columns.get(field)?.some((value) => typeof value === 'number');
  if (!hasNumbers('trial') || new Set(columns.get('trial')).size > MAX_CATEGORIES) return options;
  const hasOtherValueAxis = [options.x, options.y]
    .map(channelOptions)
    .some(({ field, aggregate, bin }) => aggregate || (field !== 'trial' && !bin && hasNumbers(field)));
  const result = { ...options };
  for (const name of ['x', 'y', 'color'] as const) {
    const { field, title, ...otherOptions } = channelOptions(options[name]);
    const isPlainTrial = field === 'trial' && Object.keys(otherOptions).length === 0;
    const needsNumbers = name !== 'color' && (!hasOtherValueAxis || options.shade);
    if (isPlainTrial && !needsNumbers) result[name] = { field, title, scale: 'nominal', sort: 'ascending' };
  }
  return result;
}
