import { lengthOf, statedErrorS, type Truth } from './truths.js';

export const LIMIT_S = 6;

export const wasHealthy = ({ defect }: Truth): boolean =>
  defect !== 'sick before' && defect !== 'never worked';

export const isBack = ({ defect }: Truth): boolean =>
  defect !== 'never back' && defect !== 'fails at the very end' && defect !== 'a shard stays dead';

const isFlawless = ({ defect }: Truth) => defect === undefined || defect === 'late and kept';

/** A run is neither if its length is within the stated error of the limit. */
export function classOf(one: Truth): 'good' | 'bad' | undefined {
  if (!isFlawless(one) || lengthOf(one) > LIMIT_S + statedErrorS(one)) return 'bad';
  return lengthOf(one) < LIMIT_S - statedErrorS(one) ? 'good' : undefined;
}

export type Verdict = 'passes' | 'inconclusive' | 'fails';

/** Reads the verdict on a run from the lines of `check`. A time that is only a lower bound of an unclear end is no finding. */
export function verdictOf(lines: readonly string[]): Verdict {
  if (lines.length === 0) return 'passes';
  return lines.every((line) => /inconclusive|recovery unclear/.test(line)) ? 'inconclusive' : 'fails';
}
