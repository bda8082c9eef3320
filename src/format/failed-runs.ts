import { counted } from '../common/counted.js';
import { countExcluded } from '../results/performance/excluded-runs.js';
import { failedFraction, MAX_UNREPORTED_FAILURES } from '../results/performance/harm.js';
import type { ConfigurationSummary } from '../results/performance/summaries.js';
import { ADVICE_ON_GAIN, NOTES } from '../vocabulary/notes.js';
import { joinWithCommas } from './phrases.js';

/** `rows` has an entry for each run that counts. */
type Runs = Pick<ConfigurationSummary, 'excluded'> & { rows: readonly unknown[] };

/** Returns `7 runs failed` or `2 of 7 runs failed`. Empty if the system under test never failed. */
export function formatSystemFailures(runs: Runs): string {
  const failed = countExcluded(runs, 'system');
  const attempted = runs.rows.length + runs.excluded.length;
  if (failed === 0) return '';
  return `${failed < attempted ? `${failed} of ` : ''}${counted(attempted, 'run')} failed`;
}

/** Returns `85% failed`. Empty if too few requests failed to report them. */
export function formatFailedRequests(summary: Pick<ConfigurationSummary, 'rows'>): string {
  const percent = formatFailedPercent(summary);
  return percent && `${percent} failed`;
}

/** Returns `85%`, `1.2%` or `99.6%`, or likewise nothing. */
export function formatFailedPercent(summary: Pick<ConfigurationSummary, 'rows'>): string {
  const fraction = failedFraction(summary);
  if (fraction <= MAX_UNREPORTED_FAILURES) return '';
  if (fraction === 1) return '100%';
  const percent = Math.min(100 * fraction, 99.9);
  const decimals = percent < 10 || percent > 99 ? 1 : 0;
  return `${Number(percent.toFixed(decimals))}%`;
}

/** Stands in place of the values of a configuration whose runs are all excluded. */
export function formatNoTrials(runs: Runs): string {
  const otherCause = countExcluded(runs, 'unconfirmed') > 0 ? 'fault not confirmed' : 'toolkit failed';
  return formatSystemFailures(runs) || otherCause;
}

function sharingWarning(notes: readonly string[]): string {
  if (notes.includes(NOTES.sharedDisk)) return 'not independent';
  return notes.some((note) => ADVICE_ON_GAIN.has(note)) ? 'nodes share a machine' : '';
}

/** What changes how a bar reads, and so stands beside it: `2 of 7 runs failed`, `85% failed` or `new leader in 3 of 5`. */
export function formatRowWarnings(runs: Pick<ConfigurationSummary, 'rows' | 'excluded' | 'notes'>): string {
  const trials = runs.rows.length;
  const countWith = (text: string) => runs.rows.filter(({ note }) => note?.includes(text)).length;
  const replaced = countWith(NOTES.leaderReplaced);
  const noFlush = countWith(NOTES.noFlush);
  const belowLimit = countWith(NOTES.belowLimit);
  return joinWithCommas(
    formatSystemFailures(runs),
    formatFailedRequests(runs),
    replaced > 0 && `new leader in ${replaced} of ${trials}`,
    runs.notes.includes(NOTES.injector) && 'includes injector',
    countWith(NOTES.cpusShared) + countWith(NOTES.cpusSharedWithDisks) > 0 && 'CPUs full: set nodes.cpus',
    sharingWarning(runs.notes),
    noFlush > 0 && `no flush${noFlush < trials ? ` in ${noFlush} of ${trials}` : ''}`,
    belowLimit > 0 && `limit not reached${belowLimit < trials ? ` in ${belowLimit} of ${trials}` : ''}`,
  );
}
