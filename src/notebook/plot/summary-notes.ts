// What the statistics of groups leave out, for `summarize` and `plot`.

import { sumOf } from '../../results/core/interval.js';
import { pairedBlocks } from '../../results/performance/ratio.js';
import { blockKey, mayPair } from './blocks.js';
import { type Grouping, hasInfinity, isUnbounded, sampleOf } from './group-summaries.js';
import { outOf } from './notes.js';

/**
 * Reports the rows that an aggregate leaves out because they have no value.
 * @param omitsUnbounded whether a percentile that fell on failed requests leaves its whole group without a value
 */
export function gapNotes(
  { columns, field, groups }: Grouping,
  aggregate: string,
  omitsUnbounded: boolean,
): string[] {
  const unbounded = omitsUnbounded ? groups.filter((rows) => isUnbounded(columns, field, rows)) : [];
  const gaps = groups.map((rows) => {
    const known = sampleOf(columns, field, rows).length;
    return known > 0 && !unbounded.includes(rows) ? rows.length - known : 0;
  });
  const lacksMean = aggregate === 'mean' && groups.some((rows) => hasInfinity(columns, field, rows));
  return [
    lacksMean && `No mean where ${field} is infinite in a trial: use the median.`,
    unbounded.length > 0 && `No ${aggregate} where ${field} falls on failed requests in a trial.`,
    sumOf(gaps) > 0 &&
      `Left out of the ${aggregate}: ${outOf(sumOf(gaps), groups.flat().length)} rows without ${field}.`,
  ].filter((note) => note !== false);
}

/** Says why rows of `performance` are not paired with their baseline, or that pairing leaves some out. */
export function pairingNotes({ columns, groups, baselines }: Grouping): string[] {
  const blocksOf = (group: readonly number[]) =>
    group.map((row) => ({ block: blockKey(columns, row), value: 0 }));
  const isOfPerformance = ['setting', 'fault', 'fault_label', 'label'].some((name) => columns.has(name));
  const notes = baselines.flatMap((baselineIndex, index) => {
    const [own = [], baseline] = [groups[index], groups[baselineIndex ?? -1]];
    if (!baseline || own === baseline || own.length < 2) return [];
    if (!columns.has('block_id'))
      return isOfPerformance && !columns.has('block') ? 'Not paired with the baseline: select block_id.' : [];
    if (!mayPair(columns, own, baseline))
      return 'Not paired: these rows may be of two datasets. If not, use block in place of block_id.';
    const common = pairedBlocks(blocksOf(own), blocksOf(baseline));
    const usesAll =
      common.length === 0 || blocksOf([...own, ...baseline]).every(({ block }) => common.includes(block));
    return usesAll ? [] : 'Ratios use only the common blocks. For rows of two datasets, leave out block_id.';
  });
  return [...new Set(notes)];
}
