import { meanDisruptionWords } from '../../answers/disruption-words.js';
import { meanTrialsWords } from '../../answers/impact-words.js';
import { NOT_MEASURED } from '../../answers/measures.js';
import { number, roleAndFaultWords, severityWords } from '../../answers/words.js';
import { counted } from '../../common/counted.js';
import { textTable } from '../../common/table.js';
import type { Dataset } from '../../dataset/open.js';
import type { Ratio } from '../../results/core/interval.js';
import { orEmpty } from '../../results/core/query.js';
import { repeats2022 } from '../../results/core/setting.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { ratioEstimates } from '../../results/derived/estimates.js';
import { impacts } from '../../results/derived/impacts.js';
import { causesLeaderLoss } from '../../results/derived/leader-losses.js';
import { loadCurve } from '../../results/derived/load-curve.js';
import { matchesFaultAndRole, matchesPublished, published } from '../../results/derived/published.js';
import { faultDescription, NO_FAULT, severityRank } from '../../vocabulary/faults.js';

/** Returns a line for each fault, with 2022's ratio if the load was that of 2022, and a line about the load curve. */
export async function summarise(data: Dataset): Promise<string> {
  const ratios = (await ratioEstimates(data)).flatMap((one) => {
    const ratio = one.kind === 'read' && one.fault !== NO_FAULT && one.estimates.answered;
    return ratio ? [{ ...one, here: ratioWords(ratio) }] : [];
  });
  const losses = (await impacts(data)).filter(causesLeaderLoss).map((one) => ({
    ...one,
    here: `${meanDisruptionWords(one) ?? NOT_MEASURED}${meanTrialsWords([one])}`,
  }));
  const all = [...ratios, ...losses];
  const has2022 = all.some(repeats2022);
  const rows = all
    .filter((one) => !has2022 || repeats2022(one))
    .sort(byRoleAndFault)
    .map((one) => ({
      fault: roleAndFaultWords(one),
      'in 2022': publishedRatioWords(one),
      here: one.here,
      trials: one.trials.length,
    }));
  const columns = ['fault', ...(has2022 ? (['in 2022'] as const) : []), 'here', 'trials'] as const;
  const heading = 'Read throughput under each fault, as a ratio to that without a fault (95 % interval):\n';
  return `${rows.length > 0 ? heading + textTable(columns, rows) : ''}${await describeLoadCurve(data)}`;
}

function byRoleAndFault(a: Configuration, b: Configuration): number {
  return (
    b.target_role.localeCompare(a.target_role, 'en') ||
    a.fault.localeCompare(b.fault, 'en') ||
    severityRank(a.fault, a.severity) - severityRank(b.fault, b.severity)
  );
}

export function ratioWords({ value, low, high }: Pick<Ratio, 'value' | 'low' | 'high'>): string {
  if (low === null || high === null) return `${value.toFixed(2)} (too few trials for an interval)`;
  const words = `${value.toFixed(2)} (${low.toFixed(2)} to ${high.toFixed(2)})`;
  return low <= 1 && 1 <= high ? `${words}, no clear effect` : words;
}

/** If 2022 had the fault only at other severities, returns the ratio of its hardest, and names that severity. */
function publishedRatioWords(one: Configuration): string {
  const values = published()
    .filter((value) => value.measure === 'reads_per_s' && matchesFaultAndRole(one, value))
    .sort((a, b) => severityRank(b.fault, b.severity) - severityRank(a.fault, a.severity));
  const same = values.find((value) => matchesPublished(one, value));
  if (same) return same.ratio.toFixed(2);
  const [hardest] = values;
  if (!hardest) return 'not measured';
  const severity = severityWords({ ...hardest, severity_unit: faultDescription(one.fault)!.unit });
  return `${hardest.ratio.toFixed(2)} at ${severity}`;
}

async function describeLoadCurve(data: Dataset): Promise<string> {
  const [peak] = (await orEmpty(loadCurve(data).then(({ points }) => points)))
    .filter(({ kind }) => kind === 'read')
    .sort((a, b) => b.throughput.value - a.throughput.value);
  if (!peak) return '';
  const { value, low, high } = peak.throughput;
  const interval = low === null || high === null ? '' : ` (${number(low)} to ${number(high)})`;
  return `Without a fault: up to ${number(value)} reads a second${interval}, with ${counted(peak.workers!, 'worker')}.\n`;
}
