import { meanDisruptionWords } from '../../answers/disruption-words.js';
import { meanTrialsWords } from '../../answers/impact-words.js';
import { systemLabels } from '../../answers/labels.js';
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
import { capitalize } from '../../common/capitalize.js';
import { counted } from '../../common/counted.js';
import { textTable } from '../../common/table.js';
import type { Dataset } from '../../dataset/open.js';
import type { Estimate } from '../../results/core/interval.js';
import { repeats2022 } from '../../results/core/setting.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { type Impact, impacts } from '../../results/derived/impacts.js';
import {
  matchesFaultAndRole,
  matchesPublished,
  type PublishedValue,
  published,
} from '../../results/derived/published.js';
import { bySystem, systemKey } from '../../results/derived/systems.js';
import { type Mean, performanceMeans } from '../../results/performance/means.js';
import { hasOutage } from '../../results/performance/notes.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';

/** Returns, for each system, a line for each fault, with 2022's share if the load was that of 2022, and a line about the load curve. */
export async function summarise(data: Dataset): Promise<string> {
  const means = await performanceMeans(data);
  const losses = (await impacts(data)).filter(hasOutage);
  const systems = bySystem(means);
  const labelOf = systemLabels(means);
  const parts = systems.map((ofSystem) => {
    const ownLosses = losses.filter((one) => systemKey(one) === systemKey(ofSystem[0]));
    return `${systems.length > 1 ? `${labelOf(ofSystem[0])}\n` : ''}${summariseSystem(ofSystem, ownLosses)}`;
  });
  return parts.join('\n');
}

const isSliced = ({ workload }: Configuration) => workload === SLICED_WORKLOAD;

function summariseSystem(means: readonly Mean[], losses: readonly Impact[]): string {
  const sliced = means.filter(isSliced);
  const candidates = sliced.length > 0 ? sliced : means;
  // a queue has no reads
  const kind = candidates.some((one) => one.kind === 'read') ? 'read' : 'write';
  const main = candidates.filter((one) => one.kind === kind);
  const writes = kind === 'read' ? sliced.filter((one) => one.kind === 'write') : [];
  const wordsOf = (one: Mean | undefined) => {
    const share = one?.ratios.throughput_per_s;
    return share ? effectWords(share) : NOT_MEASURED;
  };
  const shares = main.filter(hasShares).map((one) => ({
    ...one,
    here: wordsOf(one),
    writes: writes.find(({ setting }) => setting === one.setting),
  }));
  const outages = losses.map((one) => ({
    ...one,
    notes: [],
    here: `${meanDisruptionWords(one) ?? NOT_MEASURED}${meanTrialsWords([one])}`,
    writes: undefined,
  }));
  const all = [...shares, ...outages];
  const has2022 = all.some(repeats2022);
  const told = all.filter((one) => !has2022 || repeats2022(one) || sliced.length > 0).sort(byRoleAndFault);
  const { marksOf, lines } = footnotes([...told, ...told.flatMap((one) => one.writes ?? [])]);
  const here = writes.length > 0 ? 'reads' : 'here';
  const rows = told.map((one) => ({
    fault: `${roleAndFaultWords(one)}${one.fault === 'cpu-contention' ? ' (whole host)' : ''}`,
    'in 2022': publishedShareWords(one),
    [here]: `${one.here} ${marksOf(one)}`.trim(),
    writes: one.writes ? `${wordsOf(one.writes)} ${marksOf(one.writes)}`.trim() : '',
    trials: one.trials.length,
  }));
  const columns = ['fault', has2022 && 'in 2022', here, writes.length > 0 && 'writes', 'trials'].filter(
    (one) => one !== false,
  );
  const subject = writes.length > 0 ? 'Throughput' : `${capitalize(kind)} throughput`;
  const heading = `${subject} under each fault, relative to the baseline (95% confidence interval):\n`;
  return `${rows.length > 0 ? heading + textTable(columns, rows) : ''}${lines}${describePeak(main)}`;
}

export function effectWords(share: Omit<Estimate, 'trials'>): string {
  if (share.low === null) return `${shareWords(share.value)} (too few trials for an interval)`;
  return commaList(shareAndInterval(share), isUnclear(share) && 'no clear effect');
}

/** If 2022 had the fault only at other severities, returns the share of the nearest, and names that severity. */
function publishedShareWords(one: Configuration): string {
  const distance = ({ severity }: PublishedValue) =>
    Math.abs(Math.log((severity ?? 1) / (one.severity ?? 1)));
  const values = published()
    .filter((value) => value.measure === 'reads_per_s' && matchesFaultAndRole(one, value))
    .sort((a, b) => distance(a) - distance(b));
  const same = values.find((value) => matchesPublished(one, value));
  if (same) return shareWords(same.ratio);
  const [nearest] = values;
  if (!nearest) return 'not measured';
  const severity = severityWords({ ...nearest, severity_unit: faultDescription(one.fault)!.unit });
  return `${shareWords(nearest.ratio)} at ${severity}`;
}

function describePeak(means: readonly Mean[]): string {
  const [peak] = means
    .flatMap(({ fault, workers, kind, means: { throughput_per_s: rate } }) =>
      fault === NO_FAULT && rate ? { ...rate, workers, kind } : [],
    )
    .sort((a, b) => b.value - a.value);
  if (!peak) return '';
  const { value, low, high } = peak;
  const interval = low === null || high === null ? '' : ` (${number(Math.max(0, low))} to ${number(high)})`;
  return `Without a fault: up to ${number(value)} ${peak.kind}s/s${interval}, with ${counted(peak.workers!, 'worker')}.\n`;
}
