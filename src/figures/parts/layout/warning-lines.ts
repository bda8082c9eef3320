import { capitalize } from '../../../common/capitalize.js';
import { formatNoTrials, formatRowWarnings } from '../../../format/failed-runs.js';
import { configurationLabel } from '../../../format/labels.js';
import { countExcluded } from '../../../results/performance/excluded-runs.js';
import { failedFraction } from '../../../results/performance/harm.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { NOTES, SHARED_DISK_CLAUSE } from '../../../vocabulary/notes.js';
import { paragraphs, type Strip } from './layout.js';

const MAX_WARNINGS = 4;

/**
 * Names the points of curves at which runs or requests failed, or the leader was replaced. They have no row for that.
 * @param drawn all points. One line stands for those that were measured on a shared disk
 */
export function warningLines(means: readonly ConfigurationSummary[], width: number, drawn = means): Strip[] {
  const worstFirst = means.toSorted(
    (a, b) =>
      countExcluded(b, 'system') - countExcluded(a, 'system') || failedFraction(b) - failedFraction(a),
  );
  const warnings = worstFirst.flatMap((mean) => {
    const notes = mean.notes.filter((note) => note !== NOTES.sharedDisk);
    const warning = isMeasured(mean) ? formatRowWarnings({ ...mean, notes }) : formatNoTrials(mean);
    return warning ? `${configurationLabel(mean)}, ${mean.kind}s: ${warning}` : [];
  });
  const shown = warnings.slice(0, MAX_WARNINGS);
  if (shown.length < warnings.length) shown.push(`and ${warnings.length - shown.length} more`);
  if (drawn.some(({ notes }) => notes.includes(NOTES.sharedDisk)))
    shown.push(`${capitalize(SHARED_DISK_CLAUSE)}.`);
  return paragraphs(shown, width);
}
