// What the statistics of groups leave out, for `summarize` and `plot`.

import { capitalize } from '../../common/capitalize.js';
import { sumOf } from '../../results/core/interval.js';
import { NOTES, SHARED_DISK_CLAUSE } from '../../vocabulary/notes.js';
import { leavesOutTrials } from './blocks.js';
import { type Grouping, hasInfinity, isUnbounded, sampleOf, valuesOf } from './group-summaries.js';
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
    const known = valuesOf(columns, field, rows).length;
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

/** Passes on the note of `performance`, if a group with a ratio has it. */
export function sharedDiskNotes({ columns, groups, baselines }: Grouping): string[] {
  const rows = groups.filter((_, index) => baselines[index] !== undefined).flat();
  const isShared = rows.some((row) => String(columns.get('note')?.[row]).includes(NOTES.sharedDisk));
  return isShared ? [`${capitalize(SHARED_DISK_CLAUSE)}.`] : [];
}

export function pairingNotes({ columns, field, groups, baselines }: Grouping): string[] {
  if (baselines.length === 0) return [];
  const samples = groups.map((group) => sampleOf(columns, field, group));
  const isPartial = samples.some((own, index) => leavesOutTrials(own, samples[baselines[index] ?? -1] ?? []));
  return isPartial ? ['Ratios use only the blocks that the baseline has too.'] : [];
}
