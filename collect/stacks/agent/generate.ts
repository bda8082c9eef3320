import { createRandom } from '../../../src/common/random.js';
import type { LoadConfig, OpenLoop } from './config.js';
import { valueTexts } from './values.js';
import { WrittenKeys } from './written-keys.js';

export interface Operation {
  readonly key: number;
  /** What a write writes. No two writes have the same value. */
  readonly write?: { readonly value: number; readonly text: string; readonly slot: number };
}

/** Makes operations like collect/client/generate.go, and remembers where the writes went. */
export class Generator {
  /** Only filled for final reads. */
  readonly written = new WrittenKeys();
  /** With fresh keys: has the key of the last acknowledged write of each slot, which is the register that was chosen. */
  private readonly latest = new Map<number, number>();
  private readonly random: () => number;
  private readonly chooseSlot: (random: number) => number;
  private readonly textOf: ReturnType<typeof valueTexts>;
  private readonly writeShare: number;
  private lastValue = 0;
  private nextFreshKey: number;

  constructor(private readonly config: LoadConfig) {
    const { read = 0, write = 0, ...others } = config.mix;
    const unsupported = Object.keys(others).filter((kind) => others[kind]! > 0);
    if (unsupported.length > 0)
      throw new Error(`mix: a stack can only read and write, received ${unsupported.join(', ')}`);
    this.writeShare = write / (read + write);
    this.random = createRandom(config.seed);
    this.chooseSlot = slotChooser(config.keys);
    this.textOf = valueTexts(config);
    this.nextFreshKey = 2 * config.keys.count;
  }

  next(isWrite = this.random() < this.writeShare): Operation {
    const slot = this.chooseSlot(this.random());
    if (!isWrite) return { key: this.latest.get(slot) ?? slot };
    const { min, max } = this.config.value_bytes;
    const value = ++this.lastValue;
    const text = this.textOf(value, min + Math.floor(this.random() * (max - min + 1)));
    return { key: this.config.keys.fresh ? this.nextFreshKey++ : slot, write: { value, text, slot } };
  }

  /** Takes note of an operation that was sent, and again if it is acknowledged late. */
  update({ key, write }: Operation, isOk: boolean): void {
    if (!write) return;
    if (isOk && this.config.keys.fresh) this.latest.set(write.slot, key);
    if (this.config.final_reads) this.written.update(key, write.value, isOk);
  }
}

function slotChooser({ count, distribution, exponent = 1 }: LoadConfig['keys']): (random: number) => number {
  if (distribution === 'uniform') return (random) => Math.floor(random * count);
  let sum = 0;
  const cumulativeWeights = Float64Array.from({ length: count }, (_, i) => (sum += (i + 1) ** -exponent));
  return (random) => {
    let [low, high] = [0, count - 1];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (cumulativeWeights[middle]! > random * sum) high = middle;
      else low = middle + 1;
    }
    return low;
  };
}

/** Returns a function that gives the time of the next operation, in ms since the start. The schedule has its own random numbers. */
export function schedule({ rate_per_s, spacing }: OpenLoop, seed: number): () => number {
  const random = createRandom(~seed);
  let gaps = spacing === 'poisson' ? 0 : -1;
  return () => {
    gaps += spacing === 'poisson' ? -Math.log(random()) : 1;
    return (1000 * gaps) / rate_per_s;
  };
}
