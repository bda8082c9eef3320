import type { DataRow } from '../data/rows.js';
import { namesTime } from '../interactive/zoom.js';
import type { DrawnRows } from './drawn-rows.js';
import { numberOf, typeOf } from './encoding.js';
import { equalIn } from './notes.js';
import { type PlotOptions, splitsOf } from './options.js';

/** Points are evenly spaced if this share of their distances is about the usual one. */
const MIN_EVEN = 0.75;
const JITTER = 0.2;

/** Adds a row without a value wherever evenly spaced times lack one, as the seconds of an outage do. Vega-Lite breaks a line there. */
export function withGaps(options: PlotOptions<DataRow>, rows: DrawnRows, placeAxis: 'x' | 'y'): DataRow[] {
  const { values, color, [placeAxis]: place } = rows;
  const runsAlongAxis = ['line', 'area'].includes(options.mark) && options.order === undefined;
  const isLinear = typeOf(place, values) !== 'nominal' && place.scale !== 'log';
  // other numbers, such as those of workers, were chosen, so none is missing
  const isTime = typeOf(place, values) === 'temporal' || namesTime(place.field, place.title);
  if (options.connect || !runsAlongAxis || !isLinear || !isTime) return values;
  const keys = [...splitsOf(options), ...(color ? [color.field] : [])];
  const valueField = rows[placeAxis === 'x' ? 'y' : 'x'].field;
  const bin = place.bins?.at(0);
  const gaps = equalIn(values, keys).flatMap((line) => {
    const places = [...new Set(line.map((row) => numberOf(row[place.field])))].filter(Number.isFinite);
    places.sort((a, b) => a - b);
    const distances = places.slice(1).map((next, i) => next - places[i]!);
    const step = bin ? bin.to - bin.from : evenStep(distances);
    if (step === undefined) return [];
    const names = Object.fromEntries(keys.map((key) => [key, line[0]?.[key]]));
    const beforeGaps = places.filter((_, i) => (distances[i] ?? 0) > (2 - JITTER) * step);
    return beforeGaps.map((last) => ({ ...names, [place.field]: last + step, [valueField]: null }));
  });
  return [...values, ...gaps];
}

function evenStep(distances: readonly number[]): number | undefined {
  const median = distances.toSorted((a, b) => a - b)[Math.floor(distances.length / 2)];
  if (median === undefined) return undefined;
  const even = distances.filter((one) => Math.abs(one / median - 1) <= JITTER);
  return even.length >= MIN_EVEN * distances.length ? median : undefined;
}
