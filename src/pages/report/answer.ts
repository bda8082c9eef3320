import { capitalize } from '../../common/capitalize.js';
import { groupBy } from '../../common/group.js';
import { formatMeanOutcome, formatMeanTrials, formatTrials } from '../../format/impact.js';
import { systemLabels } from '../../format/labels.js';
import { faultOnRole, number, onRole } from '../../format/phrases.js';
import { formatRatio, ratioUnitOf } from '../../format/ratio.js';
import { hasRatios } from '../../format/tables/performance.js';
import { orEmpty, type Queryable } from '../../results/core/query.js';
import { leaderOutages, worstFirst } from '../../results/derived/impacts.js';
import { isBelowLimit } from '../../results/performance/configurations.js';
import { ROLES, roleOf } from '../../results/performance/order.js';
import { pValue, type RatioEstimate } from '../../results/performance/ratio.js';
import { type ConfigurationSummary, measuredSummaries } from '../../results/performance/summaries.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { isAboutSpeed } from '../subject.js';

type SystemNamer = (system: Parameters<typeof systemLabels>[0][number]) => string;

interface Effect {
  summary: ConfigurationSummary;
  metric: keyof typeof METRIC_NAMES;
  ratio: RatioEstimate;
  /** How many times worse than the baseline. */
  harm: number;
}

/** In the order in which they may lead a sentence. */
const METRIC_NAMES = { throughput_per_s: 'throughput', p99_ms: 'p99 latency', mean_ms: 'mean latency' };
const METRICS = ['throughput_per_s', 'p99_ms', 'mean_ms'] as const;
const SIGNIFICANCE_LEVEL = 0.05;
const MIN_HARM = 1.1;

/** The main result, in two sentences if the data allows: what faults cost on the leader and on a follower. A study of outages leads with the worst. */
export async function answerOf(data: Queryable): Promise<string> {
  const summaries = await measuredSummaries(data);
  const labelOf = systemLabels(summaries);
  const hasSeveralSystems = new Set(summaries.map(labelOf)).size > 1;
  const forSystem: SystemNamer = (system) => (hasSeveralSystems ? ` for ${labelOf(system)}` : '');
  // a limit that was never reached shows nothing about its fault
  const faults = summaries.filter((summary) => hasRatios(summary) && !summary.trials.every(isBelowLimit));
  const byRole = groupBy(faults, roleOf);
  const sentences = ROLES.map((role) => slowdownSentence(role, byRole.get(role) ?? [], forSystem));

  const [outage] = (await orEmpty(leaderOutages(data))).toSorted(worstFirst);
  const outcome = outage && formatMeanOutcome(outage);
  if (outcome) {
    const sentence = `${faultOnRole(outage)}${forSystem(outage)}: ${outcome}${formatMeanTrials([outage])}.`;
    if (await isAboutSpeed(data)) sentences.push(sentence);
    else sentences.unshift(sentence);
  }
  const baselines = summaries.filter(({ fault }) => fault === NO_FAULT);
  for (const ofType of groupBy(baselines, ({ kind }) => kind).values())
    sentences.push(baselineSentence(ofType, forSystem));
  return sentences.filter(Boolean).slice(0, 2).join(' ');
}

function slowdownSentence(role: string, faults: ConfigurationSummary[], forSystem: SystemNamer): string {
  const effects = faults.flatMap(effectsOf);
  if (effects.length === 0) return '';
  const [lead] = effects.filter((effect) => isClear(effect, effects.length)).sort(bestLeadFirst);
  if (!lead) {
    const caveat = faults.every(({ rows }) => rows.length === 1) ? ' (one run each)' : '';
    return `No measured fault ${onRole(role)} caused a clear slowdown${caveat}.`;
  }
  const { summary, metric, ratio } = lead;
  const measure = `${operationOf(summary)}${METRIC_NAMES[metric]}${forSystem(summary)}`;
  const value = formatRatio(ratio, ratioUnitOf(metric));
  const relation = value.includes('%') ? 'of the baseline' : 'the baseline';
  return `${faultOnRole(summary)}: ${measure} was ${value} ${relation} (${formatTrials(ratio.trials)}).`;
}

function effectsOf(summary: ConfigurationSummary): Effect[] {
  return METRICS.flatMap((metric) => {
    const ratio = summary.ratios[metric];
    if (!ratio) return [];
    return { summary, metric, ratio, harm: metric === 'throughput_per_s' ? 1 / ratio.value : ratio.value };
  });
}

/** The worst of many ratios is partly chance, so the tests share one significance level. A single run cannot be tested. */
function isClear({ ratio, harm }: Effect, tests: number): boolean {
  const isChance = (pValue(ratio, 1) ?? 0) >= SIGNIFICANCE_LEVEL / tests;
  return harm >= MIN_HARM && !isChance;
}

/** The cost of a network delay follows from the setup, so it comes last. */
function bestLeadFirst(a: Effect, b: Effect): number {
  const faultRank = ({ summary: { fault } }: Effect): number =>
    fault === 'cpu-limit' ? -1 : Number(fault.includes('network-delay'));
  const metricOrder = METRICS.indexOf(a.metric) - METRICS.indexOf(b.metric);
  return metricOrder || faultRank(a) - faultRank(b) || b.harm - a.harm;
}

function baselineSentence(baselines: readonly ConfigurationSummary[], forSystem: SystemNamer): string {
  const rateOf = ({ means }: ConfigurationSummary): number => means.throughput_per_s?.value ?? 0;
  const [peak] = baselines.toSorted((a, b) => rateOf(b) - rateOf(a));
  if (!peak || rateOf(peak) === 0) return '';
  const measure = capitalize(`${operationOf(peak)}throughput${forSystem(peak)}`);
  return `${measure} reached ${number(rateOf(peak))}/s without a fault (${formatTrials(peak.rows.length)}).`;
}

function operationOf({ kind }: ConfigurationSummary): string {
  return kind === 'request' ? '' : `${kind} `;
}
