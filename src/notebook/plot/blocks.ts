// The blocks by which a plot pairs the trials of a mark with those of its baseline.

import { UserError } from '../../common/errors.js';
import { type BlockValue, pairedBlocks } from '../../results/performance/ratio.js';
import { METRICS } from '../../results/performance/table.js';
import type { Columns } from '../data/rows.js';

/** Rows are in the same block if they have the same key. */
export function blockKey(columns: Columns, row: number): string {
  // every session numbers the `block` of `performance` from 1
  const hasLabels = columns.has('fault_label') || (columns.has('label') && columns.has('setting'));
  const isOfPerformance = hasLabels && METRICS.some((metric) => columns.has(metric));
  const name = columns.has('block_id') || isOfPerformance ? 'block_id' : 'block';
  return String(columns.get(name)?.[row]);
}

/** Whether a ratio is paired, and does not use all trials. */
export function leavesOutTrials(own: readonly BlockValue[], baseline: readonly BlockValue[]): boolean {
  const common = pairedBlocks(own, baseline);
  return common.length > 0 && [...own, ...baseline].some(({ block }) => !common.includes(block));
}

/** @throws UserError if only `block` says which trials belong together, and pairing them would change the ratio */
export function requireSameBlocks(
  columns: Columns,
  own: readonly BlockValue[],
  baseline: readonly BlockValue[],
): void {
  if (columns.has('block_id') || !leavesOutTrials(own, baseline)) return;
  throw new UserError(
    'a group and its baseline have different values of block, so they may be of two experiments\n' +
      'To use all trials unpaired, leave out block. To pair the common blocks, name it block_id',
  );
}
