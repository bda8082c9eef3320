import type { Columns, DataRow } from '../data/rows.js';
import { channelOptions, type PlotOptions } from './options.js';

/** More bars than this are easier to read against round numbers. */
const MAX_TICKS = 8;

/** Labels a few upright bars on an axis of numbers with their own positions. Round ticks below bars read as their names. */
export function withTicksAtBars(columns: Columns, options: PlotOptions<DataRow>): PlotOptions<DataRow> {
  const [x, y] = [channelOptions(options.x), channelOptions(options.y)];
  const numbersIn = (field = '') => columns.get(field)?.filter((value) => typeof value === 'number') ?? [];
  const isPlainAxis = !x.scale && !x.ticks && !x.bin && !x.aggregate && !x.sort && !x.rename && !x.interval;
  const hasValuesOnY = !y.scale || y.scale === 'log' || y.scale === 'linear';
  const isUpright = y.aggregate || (hasValuesOnY && !y.bin && numbersIn(y.field).length > 0);
  if (options.mark !== 'bar' || !isPlainAxis || !isUpright) return options;
  const ticks = [...new Set(numbersIn(x.field).filter(Number.isFinite))].sort((a, b) => a - b);
  return ticks.length > 0 && ticks.length <= MAX_TICKS ? { ...options, x: { ...x, ticks } } : options;
}
