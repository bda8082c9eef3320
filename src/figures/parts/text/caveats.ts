// Which notes of `performance_summary` concern a figure, and how its caption words them.

import { isUnclear } from '../../../format/phrases.js';
import { fewRequestsNote } from '../../../results/performance/percentile-notes.js';
import type { ConfigurationSummary } from '../../../results/performance/summaries.js';
import { LATENCY_STATISTICS, METRICS } from '../../../results/performance/table.js';
import { NOTES, SHARED_DISK_CLAUSE } from '../../../vocabulary/notes.js';
import { PERCENTILE_COLUMNS } from '../../../vocabulary/percentiles.js';
import { type DrawnStatistic, formatStatistic, THROUGHPUT } from '../statistic.js';

/** Any other note concerns every statistic. */
const CONCERNED_STATISTICS = new Map<string, readonly DrawnStatistic[]>([
  [NOTES.queued, LATENCY_STATISTICS],
  ...PERCENTILE_COLUMNS.map((column) => [fewRequestsNote(column), [column]] as const),
  [NOTES.late, [THROUGHPUT]],
  [NOTES.withdrawn, [THROUGHPUT]],
  ...METRICS.map((metric) => [`no ${metric}`, [metric]] as const),
]);

export function concernsAny(
  note: string,
  mean: ConfigurationSummary,
  statistics: readonly DrawnStatistic[],
): boolean {
  if (note === NOTES.controlDiffers)
    return statistics.flatMap((statistic) => mean.ratios[statistic] ?? []).some((ratio) => !isUnclear(ratio));
  return (CONCERNED_STATISTICS.get(note) ?? METRICS).some((statistic) => statistics.includes(statistic));
}

/** Whether the divisor of a drawn ratio is more than a tenth from the mean that the figure shows for the baseline. */
export function hasOtherDivisor(
  { baseline, baselineMeans }: ConfigurationSummary,
  statistics: readonly DrawnStatistic[],
): boolean {
  return statistics.some((statistic) => {
    const [divisor, shown] = [baselineMeans[statistic], baseline?.means[statistic]?.value];
    return divisor !== null && shown !== undefined && Math.abs(divisor - shown) > 0.1 * shown;
  });
}

/** Datasets store their notes, which are written to stand in a row of a table. */
const CAPTION_WORDS = new Map<string, string>([
  [NOTES.belowLimit, 'the node stayed below its resource limit'],
  [NOTES.idle, 'under reads alone, a follower has nothing to replicate'],
  [NOTES.outage, 'the mean includes an outage, so it depends on the run length'],
  [NOTES.late, 'over 5% of the successful requests took more than 1 s'],
  [NOTES.withdrawn, 'throughput is omitted for runs that counted responses after the fault ended'],
  [NOTES.disturbed, 'other programs competed for the CPU'],
  [NOTES.behind, 'the load generator fell behind its schedule'],
  [NOTES.loadIsLimit, 'the load generator was the bottleneck'],
  [NOTES.otherSession, 'the baseline was measured in a separate session'],
  ...PERCENTILE_COLUMNS.map(fewRequestsNote).map(
    (note) => [note, note.replace('is of', 'is estimated from')] as const,
  ),
  ...METRICS.map((metric) => [`no ${metric}`, `no ${formatStatistic(metric)} was recorded`] as const),
]);

export const formatCaveat = (note: string): string => CAPTION_WORDS.get(note) ?? note;

/** With one of these, a value is not what its axis says. Other notes only add noise or context. */
const INVALIDATING = [
  NOTES.outage,
  NOTES.late,
  NOTES.withdrawn,
  NOTES.behind,
  NOTES.loadIsLimit,
  NOTES.generatorWaits,
  NOTES.noWindow,
  NOTES.otherMachine,
  NOTES.baselineFailed,
  NOTES.queued,
  NOTES.longRequests,
  NOTES.missingRows,
  NOTES.controlDiffers,
  NOTES.cpusShared,
  NOTES.cpusSharedWithDisks,
  SHARED_DISK_CLAUSE,
  NOTES.machineShared,
  NOTES.onlyCpusShared,
].map(formatCaveat);

export function invalidatesValue(sentence: string): boolean {
  return INVALIDATING.some((words) => sentence.includes(words.slice(1)));
}
