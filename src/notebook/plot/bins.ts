import { loadVega } from '../../figures/render/view.js';

/** Returns the names of the columns that hold the two edges of each bin. */
export const edgeFields = (field: string) => ({ from: `${field} (from)`, to: `${field} (to)` });

/** Bins of numbers that are equally wide on their axis. */
export interface Bins {
  indexOf(value: number): number;
  at(index: number): { from: number; middle: number; to: number };
  /** The option `bin` of Vega-Lite that makes the same bins. Undefined on a logarithmic scale, where Vega-Lite cannot bin. */
  readonly vegaLiteOption?: object;
  readonly areIntegers?: boolean;
}

export async function binsOf(column: readonly unknown[], maxbins: number, isLog: boolean): Promise<Bins> {
  const { bin, extent } = await loadVega();
  const numbers = column.filter((value) => typeof value === 'number' && !Number.isNaN(value)) as number[];
  const [low = 0, high = 0] = extent(numbers);
  if (isLog) return logarithmicBins(Math.log10(low), Math.log10(high), maxbins);
  const areIntegers = numbers.every(Number.isInteger);
  // without `+ 1`, the last bin would hold one more integer than the others
  const domain = areIntegers ? { extent: [low, high + 1], minstep: 1 } : { extent: [low, high] };
  const { start, stop, step } = bin({ maxbins, ...domain });
  return {
    areIntegers,
    vegaLiteOption: { extent: [start, stop], step },
    indexOf: (value) => Math.floor((Math.min(value, stop - step) - start) / step + 1e-14),
    at(index) {
      const from = start + step * index;
      return { from, middle: from + step / 2, to: from + step };
    },
  };
}

/** `low` and `high` are the logarithms (to base 10) of the smallest and the largest number. */
function logarithmicBins(low: number, high: number, maxBins: number): Bins {
  const perDecade = binsPerDecade(low, high, maxBins);
  const last = Math.ceil(high * perDecade) - 1;
  // the last digit of a power differs between releases of Node, and would change the saved outputs of a notebook
  const edge = (index: number) => Number((10 ** (index / perDecade)).toPrecision(12));
  return {
    indexOf: (value) => Math.min(Math.floor(Math.log10(value) * perDecade), last),
    at: (index) => ({ from: edge(index), middle: edge(index + 0.5), to: edge(index + 1) }),
  };
}

/** Returns the number of bins per power of ten, to get at most `maxBins` in all. It is below 1 if a bin covers several powers. */
function binsPerDecade(low: number, high: number, maxBins: number): number {
  const fits = (perDecade: number) => Math.ceil(high * perDecade) - Math.floor(low * perDecade) <= maxBins;
  const finest = [10, 5, 4, 3, 2, 1].find(fits);
  if (finest) return finest;
  let powers = 2;
  while (!fits(1 / powers) && powers < high - low) powers++;
  return 1 / powers;
}
