import { capitalize } from '../../common/capitalize.js';
import { groupBy } from '../../common/group.js';
import { formatMeanOutcome, formatMeanTrials, formatTrials } from '../../format/impact.js';
import { systemLabels } from '../../format/labels.js';
import { faultOnRole, number } from '../../format/phrases.js';
import { formatRatio, ratioUnitOf } from '../../format/ratio.js';
import { hasRatios } from '../../format/tables/performance.js';
import { orEmpty, type Queryable } from '../../results/core/query.js';
import { leaderOutages, worstFirst } from '../../results/derived/impacts.js';
import { isBelowLimit } from '../../results/performance/configurations.js';
import { ROLES, roleOf } from '../../results/performance/order.js';
import type { RatioEstimate } from '../../results/performance/ratio.js';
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
/** Latency leads if throughput fell by less than this factor, and latency rose by more. */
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
  const sentences = ROLES.map((role) => slowdownSentence(byRole.get(role) ?? [], forSystem));

  const [outage] = (await orEmpty(leaderOutages(data))).toSorted(worstFirst);
  const outcome = outage && formatMeanOutcome(outage);
  if (outcome) {
    const sentence = `${faultOnRole(outage)}${forSystem(outage)}: ${outcome}${formatMeanTrials([outage])}.`;
    if (await isAboutSpeed(data)) sentences.push(sentence);
    else sentences.unshift(sentence);
  }
  // the throughput of an open loop only repeats its rate
  const baselines = summaries.filter(({ fault, arrivals }) => fault === NO_FAULT && arrivals !== 'open');
  for (const ofType of groupBy(baselines, ({ kind }) => kind).values())
    sentences.push(baselineSentence(ofType, forSystem));
  return sentences.filter(Boolean).slice(0, 2).join(' ');
}

/** Quotes the worst ratio with its confidence interval, and claims no more than that. */
function slowdownSentence(faults: ConfigurationSummary[], forSystem: SystemNamer): string {
  const effects = faults.flatMap(effectsOf).sort((a, b) => b.harm - a.harm);
  const worst = METRICS.flatMap((wanted) => effects.find((effect) => effect.metric === wanted) ?? []);
  const lead = worst.find(({ harm }) => harm >= MIN_HARM) ?? worst[0];
  if (!lead) return '';
  const { summary, metric, ratio } = lead;
  const count = effects.filter((effect) => effect.metric === metric).length;
  const name = faultOnRole(summary) + (count > 1 ? `, the worst of ${count} results` : '');
  const measure = `${operationOf(summary)}${METRIC_NAMES[metric]}${forSystem(summary)}`;
  const value = formatRatio(ratio, ratioUnitOf(metric));
  const relation = value.includes('%') ? 'of the baseline' : 'the baseline';
  return `${name}: ${measure} was ${value} ${relation} (${formatTrials(ratio.trials)}).`;
}

function effectsOf(summary: ConfigurationSummary): Effect[] {
  return METRICS.flatMap((metric) => {
    const ratio = summary.ratios[metric];
    if (!ratio) return [];
    return { summary, metric, ratio, harm: metric === 'throughput_per_s' ? 1 / ratio.value : ratio.value };
  });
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
