import { counted } from '../common/counted.js';
import { textTable } from '../common/table.js';
import type { Dataset } from '../dataset/open.js';
import { faultOnRole, number, outageWords } from '../figures/parts/words.js';
import { publishedRows } from '../figures/published.js';
import { cellText, filledColumns } from '../findings/table.js';
import { FINDINGS_TABLES } from '../findings/tables.js';
import { orEmpty } from '../results/core/query.js';
import { ratioEstimates } from '../results/derived/estimates.js';
import { causesLeaderLoss, leaderLosses } from '../results/derived/leader-losses.js';
import { loadCurve } from '../results/derived/load-curve.js';
import { comparePublished } from '../results/derived/published.js';

/** Returns up to four sentences: the peak throughput, the worst fault on the leader and on a follower, and an outage. */
export async function summarise(data: Dataset): Promise<string> {
  const reads = (await ratioEstimates(data)).filter(({ kind }) => kind === 'read');
  const describeWorstFault = (role: string) => {
    const [worst] = reads
      .filter(({ target_role }) => target_role === role)
      .flatMap((one) => (one.estimates.answered ? [{ ...one, ratio: one.estimates.answered.value }] : []))
      .sort((a, b) => a.ratio - b.ratio);
    if (!worst) return undefined;
    return `${faultOnRole(worst)} for ${number(worst.to_s - worst.from_s)} s: ${number(worst.ratio)} times as many reads as without a fault.`;
  };
  const [peak] = (await orEmpty(loadCurve(data).then(({ points }) => points)))
    .filter(({ kind }) => kind === 'read')
    .sort((a, b) => b.throughput.value - a.throughput.value);
  const outage = (await orEmpty(leaderLosses(data))).find(causesLeaderLoss);
  const sentences = [
    peak &&
      `Without a fault, throughput peaks at ${counted(peak.workers, 'worker')}: ${number(peak.throughput.value)} reads per second.`,
    describeWorstFault('leader'),
    describeWorstFault('follower'),
    outage && `${faultOnRole(outage)}: no answer for ${outageWords(outage)}.`,
  ];
  return sentences.filter(Boolean).join('\n');
}

/** Puts the values published in 2022 beside those of a dataset. */
export async function publishedTable(data: Dataset): Promise<string> {
  const valueColumns = ['figure', 'label', 'unit', 'published', 'measured'] as const;
  const ratioColumns = [
    'published_ratio',
    'measured_ratio',
    'measured_ratio_low',
    'measured_ratio_high',
  ] as const;
  const comparisons = (await comparePublished(data)).filter(({ ours }) => ours);
  return textTable([...valueColumns, ...ratioColumns, 'trials'], publishedRows(comparisons), 2);
}

export async function faultCostsTable(data: Dataset): Promise<string> {
  const rows = await orEmpty(FINDINGS_TABLES.faults.rows(data));
  const cells = rows.map((row) =>
    Object.fromEntries(Object.entries(row).map(([name, cell]) => [name, cellText(cell)])),
  );
  return textTable(filledColumns(rows), cells);
}
