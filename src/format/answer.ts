// The main result of a dataset, with which every page and the terminal begin.

import { groupBy } from '../common/group.js';
import { orEmpty, type Queryable } from '../results/core/query.js';
import { isTokenDelay } from '../results/derived/baseline.js';
import { type Impact, impacts, leaderOutages, worstFirst } from '../results/derived/impacts.js';
import { isBelowLimit } from '../results/performance/configurations.js';
import { ROLES, roleOf } from '../results/performance/order.js';
import type { RatioEstimate } from '../results/performance/ratio.js';
import { type ConfigurationSummary, measuredSummaries } from '../results/performance/summaries.js';
import { NO_FAULT } from '../vocabulary/faults.js';
import { formatMeanOutcome, formatMeanTrials, formatSomeLost, formatTrials } from './impact.js';
import { shortDatabaseLabels } from './labels.js';
import { asOutage, formatMeanOutage } from './outage.js';
import { capitalize, faultOnRole, formatFault, number, onTargets } from './phrases.js';
import { formatRatioValue, type RatioUnit } from './ratio.js';
import { listAll } from './setup/values.js';
import { isAboutSpeed } from './subject.js';
import { hasRatios } from './tables/performance.js';

/** Empty if the dataset has only one system. */
type SystemNamer = (system: Parameters<typeof shortDatabaseLabels>[0][number]) => string;

/** In the order in which they may lead a sentence. */
const METRICS = ['throughput_per_s', 'p99_ms', 'p50_ms', 'mean_ms'] as const;
const LATENCY_NAMES = { p99_ms: 'p99', p50_ms: 'median', mean_ms: 'mean' };
type Metric = (typeof METRICS)[number];
/** Latency leads if throughput fell by less than this factor, and latency rose by more. */
const MIN_HARM = 1.1;
/** More systems share one range. */
const MAX_NAMED_SYSTEMS = 4;

/** Says what faults cost on the leader and on a follower, and how long the loss of the leader takes. A study of outages leads with that. */
export async function answerOf(data: Queryable): Promise<string> {
  const summaries = await measuredSummaries(data);
  // a limit that was never reached, or the injector alone, shows nothing about its fault
  const faults = summaries.filter(
    (summary) => hasRatios(summary) && !summary.trials.every(isBelowLimit) && !isTokenDelay(summary),
  );
  const ofLeader = await orEmpty(leaderOutages(data));
  const lacksAnswer = ofLeader.length === 0 && faults.length === 0;
  const others = lacksAnswer ? (await orEmpty(impacts(data))).filter(({ fault }) => fault !== NO_FAULT) : [];
  const outages = [...ofLeader, ...others].toSorted(worstFirst);
  const labelOf = shortDatabaseLabels([...summaries, ...outages]);
  const hasSeveralSystems = new Set([...summaries, ...outages].map(labelOf)).size > 1;
  // in a list, a comma would split a name
  const systemOf: SystemNamer = (system) =>
    hasSeveralSystems ? labelOf(system).replace(/, (.*)/, ' ($1)') : '';
  const byRole = groupBy(faults, roleOf);
  const slowdowns = ROLES.map((role) => slowdownSentence(byRole.get(role) ?? [], systemOf));
  const outage = outageSentence(outages, systemOf);
  const sentences = (await isAboutSpeed(data)) ? [...slowdowns, outage] : [outage, ...slowdowns];
  return sentences.filter(Boolean).join(' ') || baselineSentence(summaries, systemOf);
}

function slowdownSentence(faults: readonly ConfigurationSummary[], systemOf: SystemNamer): string {
  const ratiosOf = (some: readonly ConfigurationSummary[], name: Metric) =>
    some.flatMap(({ ratios }) => ratios[name] ?? []);
  const isHarmed = (name: Metric) =>
    ratiosOf(faults, name).some(({ value }) => (name === 'throughput_per_s' ? 1 / value : value) >= MIN_HARM);
  const metric = METRICS.find(isHarmed) ?? METRICS.find((name) => ratiosOf(faults, name).length > 0);
  const measured = metric ? faults.filter(({ ratios }) => ratios[metric]) : [];
  const [first] = measured;
  if (!metric || !first) return '';

  const isThroughput = metric === 'throughput_per_s';
  const bySystem = groupBy(inOrder(measured, systemOf), systemOf);
  const groups =
    bySystem.size > MAX_NAMED_SYSTEMS ? [[`${bySystem.size} systems`, measured] as const] : bySystem;
  const ranges = [...groups].map(([system, own], i) => {
    const range = formatRange(ratiosOf(own, metric), isThroughput ? '%' : '×');
    const ofWhat = isThroughput ? ' of the throughput' : ' as long';
    return `${range}${i === 0 ? ofWhat : ''}${system && ` in ${system}`}`;
  });
  const isOneFault = measured.every(({ fault }) => fault === first.fault);
  const cause = `${isOneFault ? capitalize(formatFault(first.fault)) : 'Faults'} ${onTargets(measured)}`;
  const [verb, object] = isThroughput ? ['leave', ''] : ['make', `the ${LATENCY_NAMES[metric]} latency `];
  return `${cause.trim()} ${verb}${isOneFault ? 's' : ''} ${object}${listAll(ranges)}.`;
}

function inOrder<T extends Parameters<SystemNamer>[0]>(all: readonly T[], systemOf: SystemNamer): T[] {
  return all.toSorted((a, b) => systemOf(a).localeCompare(systemOf(b), 'en'));
}

/** Returns `5.5 to 97%`. */
function formatRange(ratios: readonly RatioEstimate[], unit: RatioUnit): string {
  const sorted = ratios.toSorted((a, b) => a.value - b.value).map((ratio) => formatRatioValue(ratio, unit));
  const [lowest = '', highest = ''] = [sorted[0], sorted.at(-1)];
  if (lowest === highest) return lowest;
  return `${lowest.at(-1) === highest.at(-1) ? lowest.slice(0, -1) : lowest} to ${highest}`;
}

/** Gives the outage of each system if they all had the same fault and recovered, and otherwise the worst outcome. */
function outageSentence(outages: readonly Impact[], systemOf: SystemNamer): string {
  const [worst] = outages;
  if (!worst) return '';
  const inSystem = (outage: Impact) => systemOf(outage) && ` in ${systemOf(outage)}`;
  const lengths = inOrder(outages, systemOf).flatMap((outage) => {
    const [, length] =
      /^outage of ([\d.]+ s)$/.exec(formatMeanOutage(outage, { wording: asOutage }) ?? '') ?? [];
    const isPlain = length && !formatSomeLost(outage.runs) && faultOnRole(outage) === faultOnRole(worst);
    return isPlain ? `${length}${inSystem(outage)}` : [];
  });
  const hasOneEach = new Set(outages.map(systemOf)).size === outages.length;
  if (hasOneEach && lengths.length === outages.length && lengths.length <= MAX_NAMED_SYSTEMS)
    return `${faultOnRole(worst)} causes an outage of ${listAll(lengths)}.`;
  const outcome = formatMeanOutcome(worst);
  const rank = outages.length > 1 ? `, the worst of ${outages.length} configurations` : '';
  return outcome && `${faultOnRole(worst)}${inSystem(worst)}${rank}: ${outcome}${formatMeanTrials([worst])}.`;
}

function baselineSentence(summaries: readonly ConfigurationSummary[], systemOf: SystemNamer): string {
  // the throughput of an open loop only repeats its rate
  const baselines = summaries.filter(({ fault, arrivals }) => fault === NO_FAULT && arrivals !== 'open');
  const rateOf = ({ means }: ConfigurationSummary): number => means.throughput_per_s?.value ?? 0;
  const [peak] = baselines.toSorted((a, b) => rateOf(b) - rateOf(a));
  if (!peak || rateOf(peak) === 0) return '';
  const subject = systemOf(peak) ? `${systemOf(peak)} is fastest, and` : 'the system';
  return `Without a fault, ${subject} serves up to ${number(rateOf(peak))} ${peak.kind}s/s (${formatTrials(peak.rows.length)}).`;
}
