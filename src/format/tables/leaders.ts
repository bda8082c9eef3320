import { naturalOrder } from '../../common/natural-order.js';
import { sumOf } from '../../results/core/interval.js';
import type { Queryable } from '../../results/core/query.js';
import { type LeaderChanges, leaderChanges } from '../../results/findings/leader-changes.js';
import { faultAndRoleLabel, faultLabels } from '../labels.js';
import { secondsRange } from '../phrases.js';
import type { CaptionedTable } from './formats.js';
import type { FindingsRow } from './table.js';

function formatFirstChanges({ replaced, afterS }: LeaderChanges): string {
  if (afterS.length > 0) return secondsRange(afterS);
  return replaced.flat().some(({ time_s }) => time_s !== null) ? 'before the fault' : 'not timed';
}

/** A row for each configuration whose leader was replaced, and one for all others. */
export async function leaderTable(data: Queryable): Promise<CaptionedTable> {
  const all = await leaderChanges(data);
  const labelOf = faultLabels(
    all.map(({ configuration }) => configuration),
    faultAndRoleLabel,
  );
  const changed = all.filter(({ replaced }) => replaced.length > 0);
  const rows = changed.map((changes): FindingsRow => {
    const newLeaders = changes.replaced.flat();
    return {
      configuration: labelOf(changes.configuration),
      runs: `${changes.replaced.length} of ${changes.runs}`,
      changes: newLeaders.length,
      'first after': formatFirstChanges(changes),
      'new leader': [...new Set(newLeaders.map(({ node }) => node))].sort(naturalOrder).join(', '),
    };
  });
  const otherRuns = sumOf(all.filter((changes) => !changed.includes(changes)).map(({ runs }) => runs));
  if (otherRuns > 0)
    rows.push({ configuration: rows.length > 0 ? 'All others' : 'All', runs: `0 of ${otherRuns}` });
  const origin = changed.length > 0 ? ' Times count from the first fault, or else from the start.' : '';
  return { name: 'leaders', caption: `Runs in which the leader was replaced.${origin}`, rows, notes: [] };
}
