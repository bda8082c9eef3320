import { counted } from '../../common/counted.js';
import type { Queryable } from '../../results/core/query.js';
import { disagreementsByRun } from '../../results/derived/disagreements.js';
import type { SystemRuns } from '../../results/derived/system-runs.js';

/** Tells the runs in which one final read missed a write that another found. */
export async function disagreementNotes(data: Queryable, { runs }: SystemRuns): Promise<string[]> {
  const byRun = await disagreementsByRun(data);
  return runs
    .flatMap(({ run_id }) => byRun.get(run_id) ?? [])
    .map(({ run_id, keys, missed_last }) => {
      const outcome =
        missed_last === 0
          ? 'A replica was late, and then had them all.'
          : `A replica still lacked ${missed_last} in the end; those that were acknowledged count as lost.`;
      return `In ${run_id}, the final reads disagreed on ${counted(keys, 'write')}. ${outcome}`;
    });
}
