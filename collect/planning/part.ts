import { createHash } from 'node:crypto';
import { UserError } from '../../src/common/errors.js';
import type { PlannedRun } from '../model/planned-run.js';

/** One machine's share of a campaign. Blocks go to the parts in turn: part 3 of 8 has the blocks 3, 11, 19 and so on. */
export interface Part {
  number: number;
  of: number;
  /** A hash of the whole plan, which shows whether parts belong together. */
  plan: string;
  /** The number of blocks in the whole plan. */
  blocks: number;
}

/** Reads `3/8` as the third of eight parts. Returns undefined for a text that names no part, such as `9/8`. */
export function parsePart(text: string): Pick<Part, 'number' | 'of'> | undefined {
  const [, number, of] = /^([1-9]\d{0,5})\/([1-9]\d{0,5})$/.exec(text) ?? [];
  if (number === undefined || Number(number) > Number(of)) return undefined;
  return { number: Number(number), of: Number(of) };
}

export const partName = ({ number, of }: Pick<Part, 'number' | 'of'>) => `${number}/${of}`;

/**
 * Selects the runs of a part. A block is never divided, because its runs are compared with each other.
 * @param identity the campaign's name, seed and runtime. They are hashed with the runs, because all parts must agree on them
 */
export function takePart(
  runs: readonly PlannedRun[],
  { number, of }: Pick<Part, 'number' | 'of'>,
  identity: object,
): { part: Part; runs: PlannedRun[] } {
  const blocks = new Set(runs.map(({ block }) => block)).size;
  if (of > blocks) {
    throw new UserError(
      `--part ${number}/${of}: expected at most ${blocks} parts, because each part needs a whole block: choose fewer parts, or more --trials (each adds a block)`,
    );
  }
  const json = JSON.stringify({ settled: identity, runs }); // renaming the key `settled` would change the hashes that datasets store
  const plan = createHash('sha256').update(json).digest('hex').slice(0, 16);
  return {
    part: { number, of, plan, blocks },
    runs: runs.filter(({ block }) => (block - 1) % of === number - 1),
  };
}
