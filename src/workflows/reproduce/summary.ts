import { meanDisruptionWords } from '../../answers/disruption-words.js';
import { meanTrialsWords } from '../../answers/impact-words.js';
import { NOT_MEASURED } from '../../answers/measures.js';
import { byRoleAndFault, hasShares, shareAndInterval } from '../../answers/tables/performance.js';
import { footnotes } from '../../answers/tables/performance-text.js';
import {
  commaList,
  isUnclear,
  number,
  roleAndFaultWords,
  severityWords,
  shareWords,
} from '../../answers/words.js';
import { counted } from '../../common/counted.js';
import { textTable } from '../../common/table.js';
import type { Dataset } from '../../dataset/open.js';
import type { Estimate } from '../../results/core/interval.js';
import { repeats2022 } from '../../results/core/setting.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { impacts } from '../../results/derived/impacts.js';
import { matchesFaultAndRole, matchesPublished, published } from '../../results/derived/published.js';
import { type Mean, performanceMeans } from '../../results/performance/means.js';
import { hasOutage } from '../../results/performance/notes.js';
import { faultDescription, NO_FAULT, severityRank } from '../../vocabulary/faults.js';

/** Returns a line for each fault, with 2022's share if the load was that of 2022, and a line about the load curve. */
export async function summarise(data: Dataset): Promise<string> {
  const reads = (await performanceMeans(data)).filter(({ kind }) => kind === 'read');
  const shares = reads.filter(hasShares).map((one) => {
    const share = one.shares.throughput_per_s;
    return { ...one, here: share ? effectWords(share) : NOT_MEASURED };
  });
  const losses = (await impacts(data)).filter(hasOutage).map((one) => ({
    ...one,
    notes: [],
    here: `${meanDisruptionWords(one) ?? NOT_MEASURED}${meanTrialsWords([one])}`,
  }));
  const all = [...shares, ...losses];
  const has2022 = all.some(repeats2022);
  const told = all.filter((one) => !has2022 || repeats2022(one)).sort(byRoleAndFault);
  const { marksOf, lines } = footnotes(told);
  const rows = told.map((one) => ({
    fault: roleAndFaultWords(one),
    'in 2022': publishedShareWords(one),
    here: `${one.here} ${marksOf(one)}`.trim(),
    trials: one.trials.length,
  }));
  const columns = ['fault', ...(has2022 ? (['in 2022'] as const) : []), 'here', 'trials'] as const;
  const heading = 'Read throughput under each fault, as a share of that without a fault (95 % interval):\n';
  return `${rows.length > 0 ? heading + textTable(columns, rows) : ''}${lines}${describePeak(reads)}`;
}

export function effectWords(share: Omit<Estimate, 'trials'>): string {
  if (share.low === null) return `${shareWords(share.value)} (too few trials for an interval)`;
  return commaList(shareAndInterval(share), isUnclear(share) && 'no clear effect');
}

/** If 2022 had the fault only at other severities, returns the share of its hardest, and names that severity. */
function publishedShareWords(one: Configuration): string {
  const values = published()
    .filter((value) => value.measure === 'reads_per_s' && matchesFaultAndRole(one, value))
    .sort((a, b) => severityRank(b.fault, b.severity) - severityRank(a.fault, a.severity));
  const same = values.find((value) => matchesPublished(one, value));
  if (same) return shareWords(same.ratio);
  const [hardest] = values;
  if (!hardest) return 'not measured';
  const severity = severityWords({ ...hardest, severity_unit: faultDescription(one.fault)!.unit });
  return `${shareWords(hardest.ratio)} at ${severity}`;
}

function describePeak(reads: readonly Mean[]): string {
  const [peak] = reads
    .flatMap(({ fault, workers, means: { throughput_per_s: rate } }) =>
      fault === NO_FAULT && rate ? { ...rate, workers } : [],
    )
    .sort((a, b) => b.value - a.value);
  if (!peak) return '';
  const { value, low, high } = peak;
  const interval = low === null || high === null ? '' : ` (${number(Math.max(0, low))} to ${number(high)})`;
  return `Without a fault: up to ${number(value)} reads a second${interval}, with ${counted(peak.workers!, 'worker')}.\n`;
}
