import { formatNoTrials, formatRowWarnings } from '../../../format/failed-runs.js';
import { configurationLabel } from '../../../format/labels.js';
import { countExcluded } from '../../../results/performance/excluded-runs.js';
import { failedFraction } from '../../../results/performance/harm.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { paragraphs, type Strip } from './layout.js';

const MAX_WARNINGS = 4;

/** Names the points of curves at which runs or requests failed, or the leader was replaced. They have no row for that. */
export function warningLines(means: readonly ConfigurationSummary[], width: number): Strip[] {
  const worstFirst = means.toSorted(
    (a, b) =>
      countExcluded(b, 'system') - countExcluded(a, 'system') || failedFraction(b) - failedFraction(a),
  );
  const warnings = worstFirst.flatMap((mean) => {
    const warning = isMeasured(mean) ? formatRowWarnings(mean) : formatNoTrials(mean);
    return warning ? `${configurationLabel(mean)}, ${mean.kind}s: ${warning}` : [];
  });
  const shown = warnings.slice(0, MAX_WARNINGS);
  if (shown.length < warnings.length) shown.push(`and ${warnings.length - shown.length} more`);
  return paragraphs(shown, width);
}
