import { counted } from '../../common/counted.js';
import { groupBy } from '../../common/group.js';
import { sumOf } from '../../results/core/interval.js';
import { isOwnLoad } from '../../results/core/run-filters.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { isClientWorkload, MIXES, RUN_WORKLOADS, SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { joinWithCommas } from '../phrases.js';
import { distinct, listNumbers, NOT_RECORDED, type Run } from './values.js';

interface ClientSettings {
  rate?: number | string;
  mix?: keyof typeof MIXES | Record<string, number>;
  keys?: number;
  fresh_keys?: boolean;
  preload?: false;
  zipf?: number;
  value_bytes?: number;
  padding?: string;
}

const OPERATION_NAMES: Record<string, string> = {
  cas: 'compare-and-set',
  'read-list': 'list reads',
  txn: 'transactions',
};

const MAX_LISTED_FAULTS = 3;
export const MEASURED_SEPARATELY = 'reads and writes measured separately';

/** The distinct workloads of all campaigns, beginning with the one that has the most runs. */
function distinctWorkloads(runs: readonly Run[], describe: (runs: readonly Run[]) => string) {
  const groups = [
    ...groupBy(runs, (run) => [run.campaign, loopOf(run), requestsOf(run)].join('\n')).values(),
  ];
  return [...groupBy(groups, describe)]
    .map(([text, sameGroups]) => ({ text, workloadRuns: sameGroups.flat() }))
    .sort((a, b) => b.workloadRuns.length - a.workloadRuns.length);
}

export function workloadSentence(runs: readonly Run[]): string {
  const workloads = distinctWorkloads(runs, workloadPhrase);
  if (workloads.length <= 1) return `The workload was ${workloads[0]?.text ?? NOT_RECORDED}.`;
  const clauses = workloads.map(
    ({ text, workloadRuns }) => `${counted(workloadRuns.length, 'run')} used ${text}`,
  );
  return `The workloads differed: ${clauses.join('; ')}.`;
}

/** Returns `a closed loop with 9 workers (95% reads, 5% writes; 500 keys, uniform distribution; 100-byte values)`. */
function workloadPhrase(runs: readonly Run[]): string {
  const isRecorded = (fact: string): boolean => !fact.endsWith(NOT_RECORDED);
  const loop = distinct(runs.map(loopOf)).join(' or ');
  const workers = isRecorded(workersOf(runs)) ? ` with ${workersOf(runs)}` : '';
  const rates = ratesOf(runs) && ` at ${ratesOf(runs)}`;
  const requests = distinct(runs.map(requestsOf)).flatMap((text) => text.split('; ').filter(isRecorded));
  const details = requests.length > 0 ? ` (${requests.join('; ')})` : '';
  return `${/^[aeiou]/.test(loop) ? 'an' : 'a'} ${loop}${workers}${rates}${details}`;
}

export function describeWorkloads(runs: readonly Run[]): Record<string, string> {
  const workloads = distinctWorkloads(runs, workloadOf);
  if (workloads.length <= 1) return { Workload: workloads[0]?.text ?? NOT_RECORDED };
  const hasSeveralCampaigns = distinct(runs.map((run) => run.campaign)).length > 1;
  return Object.fromEntries(
    workloads.map(({ text, workloadRuns }, i) => [
      `Workload ${i + 1}`,
      `${scopeOf(workloadRuns, hasSeveralCampaigns)}: ${text}`,
    ]),
  );
}

function scopeOf(runs: readonly Run[], namesCampaigns: boolean): string {
  const campaigns = namesCampaigns ? ` of ${distinct(runs.map((run) => run.campaign)).join(', ')}` : '';
  const faults = distinct(runs.map(faultOf));
  const scenarios = counted(distinct(runs.map((run) => run.scenario)).length, 'scenario');
  return `${counted(runs.length, 'run')}${campaigns} (${faults.length > MAX_LISTED_FAULTS ? scenarios : faults.join(', ')})`;
}

function faultOf({ fault, target_role: role }: Run): string {
  if (fault === NO_FAULT) return 'no fault';
  return role === 'leader' || role === 'follower' ? `${role} ${fault}` : fault;
}

function workersOf(runs: readonly Run[]): string {
  const workers = listNumbers(runs.flatMap((run) => run.workers ?? []));
  const workerNoun = workers === '1' ? 'worker' : 'workers';
  return workers ? `${workers} ${workerNoun}` : `workers ${NOT_RECORDED}`;
}

function workloadOf(runs: readonly Run[]): string {
  const load = joinWithCommas(...distinct(runs.map(loopOf)), workersOf(runs), ratesOf(runs));
  return [load, ...distinct(runs.map(requestsOf))].join('; ');
}

const settingsOf = (run: Run): ClientSettings => JSON.parse(run.client_settings ?? '{}');

function loopOf(run: Run): string {
  // an import guesses the loop type from its file
  if (isOwnLoad(run)) return 'external load generator';
  return `${run.arrivals ?? 'closed'} loop`;
}

function ratesOf(runs: readonly Run[]): string {
  const percentages: number[] = [];
  const rates: number[] = [];
  for (const run of runs.filter(({ arrivals }) => arrivals === 'open')) {
    const { rate } = settingsOf(run);
    if (typeof rate === 'string' && rate.endsWith('%')) percentages.push(Number.parseFloat(rate));
    else if (run.offered_per_s !== null) rates.push(run.offered_per_s);
  }
  return [
    rates.length > 0 && `${listNumbers(rates)} requests/s`,
    percentages.length > 0 && `${listNumbers(percentages)}% of capacity`,
  ]
    .filter(Boolean)
    .join(' or ');
}

function requestsOf(run: Run): string {
  if (isOwnLoad(run) || run.workload === 'unknown')
    return `operation mix, keys and value size ${NOT_RECORDED}`;
  if (!isClientWorkload(run.workload))
    return `${RUN_WORKLOADS[run.workload].about}; value size ${NOT_RECORDED}`;
  const settings = settingsOf(run);
  return [mixOf(run, settings), keysOf(settings), valuesOf(settings)].join('; ');
}

function mixOf({ workload }: Run, { mix }: ClientSettings): string {
  if (workload === SLICED_WORKLOAD && !mix) return MEASURED_SEPARATELY;
  const description = RUN_WORKLOADS[workload];
  const defaultMix = 'mix' in description ? description.mix : {};
  const weights: Record<string, number> = typeof mix === 'string' ? MIXES[mix] : (mix ?? defaultMix);
  const total = sumOf(Object.values(weights));
  return Object.entries(weights)
    .filter(([, weight]) => weight > 0)
    .map(
      ([operation, weight]) =>
        `${Number(((100 * weight) / total).toPrecision(4))}% ${OPERATION_NAMES[operation] ?? `${operation}s`}`,
    )
    .join(', ');
}

function keysOf({ keys, zipf, fresh_keys, preload }: ClientSettings): string {
  if (keys === undefined) return `keys ${NOT_RECORDED}`;
  const count = fresh_keys
    ? `a new key for each write, reads from ${counted(keys, 'recent key')}`
    : `${counted(keys, 'key')}${preload === false ? ' (not preloaded)' : ''}`;
  return `${count}, ${zipf ? `Zipfian distribution (exponent ${zipf})` : 'uniform distribution'}`;
}

function valuesOf({ value_bytes: bytes, padding }: ClientSettings): string {
  if (bytes === undefined) return `value size ${NOT_RECORDED}`;
  return bytes > 0
    ? `${bytes.toLocaleString('en-US')}-byte ${padding === 'random' ? 'random ' : ''}values`
    : 'integer values without padding';
}
