import { textTable } from '../common/table.js';
import type { Dataset } from '../dataset/open.js';
import { faultOnRole, medianWaitWords, number } from '../figures/parts/words.js';
import { publishedRows } from '../figures/published.js';
import { cellText, filledColumns } from '../findings/table.js';
import { FINDINGS_TABLES } from '../findings/tables.js';
import { orEmpty } from '../results/core/query.js';
import { ratioEstimates } from '../results/derived/estimates.js';
import { loadCurve } from '../results/derived/load-curve.js';
import { causesLeaderLoss, leaderLosses } from '../results/derived/losses.js';
import { comparePublished } from '../results/derived/published.js';

/** Returns up to four sentences: the peak throughput, the worst fault on the leader and on a follower, and an outage. */
export async function summarise(data: Dataset): Promise<string> {
  const reads = (await ratioEstimates(data)).filter(({ kind }) => kind === 'read');
  const describeWorstFault = (role: string) =>
    reads
      .filter(({ target_role }) => target_role === role)
      .flatMap((one) => (one.estimates.answered ? [{ ...one, ratio: one.estimates.answered.value }] : []))
      .sort((a, b) => a.ratio - b.ratio)
      .slice(0, 1)
      .map(
        (one) =>
          `${faultOnRole(one)}: in ${number(one.to_s - one.from_s)} s, ${number(one.ratio)} times as many reads as without a fault.`,
      );
  const peaks = (await orEmpty(loadCurve(data).then(({ points }) => points)))
    .filter(({ kind }) => kind === 'read')
    .toSorted((a, b) => b.served.value - a.served.value)
    .slice(0, 1);
  const outages = (await orEmpty(leaderLosses(data)))
    .filter(causesLeaderLoss)
    .map(
      (one) =>
        `${faultOnRole(one)}: no answer for ${medianWaitWords(one.recovered.map(({ served }) => served))}.`,
    );
  return [
    ...peaks.map(
      ({ load, served }) =>
        `Without a fault, throughput peaks at ${load} workers: ${number(served.value)} reads per second.`,
    ),
    ...describeWorstFault('leader'),
    ...describeWorstFault('follower'),
    ...outages.slice(0, 1),
  ].join('\n');
}

/** Puts the values published in 2022 beside those of a dataset. */
export async function publishedTable(data: Dataset): Promise<string> {
  const columns = [
    ...(['figure', 'label', 'unit', 'published', 'measured', 'published_ratio', 'measured_ratio'] as const),
    ...(['measured_ratio_low', 'measured_ratio_high', 'trials'] as const),
  ];
  const comparisons = (await comparePublished(data)).filter(({ ours }) => ours);
  return textTable(columns, publishedRows(comparisons), 2);
}

export async function faultCostsTable(data: Dataset): Promise<string> {
  const rows = await orEmpty(FINDINGS_TABLES.faults.rows(data));
  const cells = rows.map((row) =>
    Object.fromEntries(Object.entries(row).map(([name, cell]) => [name, cellText(cell)])),
  );
  return textTable(filledColumns(rows), cells);
}
