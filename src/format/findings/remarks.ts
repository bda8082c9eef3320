// What follows the findings: their caveats, and why there are no others.

import { orEmpty, type Queryable } from '../../results/core/query.js';
import { hasOutage, impacts, worstFirst } from '../../results/derived/impacts.js';
import { losesLeaderOrPeer } from '../../results/derived/leader-losses.js';
import { isRate, MAX_HARMLESS_CHANGE, showsHarm } from '../../results/findings/effects.js';
import type { Finding } from '../../results/findings/finding.js';
import type { RoleResult } from '../../results/findings/slowdowns.js';
import { type ConfigurationSummary, measuredSummaries } from '../../results/performance/summaries.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { NOTES } from '../../vocabulary/notes.js';
import { formatFailedPercent } from '../failed-runs.js';
import { formatMeanOutcome, formatTrials } from '../impact.js';
import { withThreshold } from '../outage.js';
import { capitalize, number, onTargets } from '../phrases.js';
import type { SubjectWords } from './subjects.js';

/** What changes how the ratios of a slowdown read. */
export function caveatsOn(finding: Finding, words: SubjectWords): string[] {
  if (finding.type !== 'slowdown') return [];
  const shown = [finding.worst, ...finding.peers].map(({ configuration }) => configuration);
  const replaced = shown.filter(({ rows }) => rows.some(({ note }) => note?.includes(NOTES.leaderReplaced)));
  const hasGain = shown.some(({ notes }) => notes.includes(NOTES.machineShared));
  const systems = replaced.map(words.inSystem).join(' and');
  return [
    ...(replaced.length > 0 ? [`The leader was replaced${systems}.`] : []),
    ...(hasGain ? ['A gain may be an artefact, because the nodes share one machine.'] : []),
  ];
}

/** Says which faults on a role could not be judged, and whether the others were harmless. */
export function remarksOnRole(result: RoleResult, words: SubjectWords): string[] {
  const remarks: string[] = [];
  const [unhealthy] = result.objections.get('unhealthy baseline') ?? [];
  if (unhealthy) {
    const failed = `${formatFailedPercent({ rows: unhealthy.baselineRows })} of the ${unhealthy.kind}s failed`;
    remarks.push(`Ratios to a baseline in which ${failed}${words.inSystem(unhealthy)} are left out.`);
  }
  if (result.finding) return remarks;
  if (result.effects.length > 0) return [...remarks, harmlessSentence(result)];

  const [missed] = result.objections.get('no effect') ?? [];
  if (missed && result.objections.size === 1) {
    const fault = words.target(missed) + words.details(missed) + words.inSystem(missed);
    remarks.push(`The ${fault} shows nothing, because ${whyMissed(missed)}.`);
  }
  return remarks;
}

function whyMissed({ rows }: ConfigurationSummary): string {
  const reason = [NOTES.noFlush, NOTES.belowLimit].find((text) => rows[0]?.note?.includes(text));
  return reason ?? 'it was not confirmed';
}

function harmlessSentence({ role, faults, effects }: RoleResult): string {
  const judged = new Set(effects.map(({ configuration }) => configuration));
  const changes = [
    effects.some(isRate) && 'lowers throughput',
    !effects.every(isRate) && 'raises latency',
  ].filter(Boolean);
  const isNoisy = effects.some((effect) => showsHarm(effect, []));
  const limit = isNoisy ? 'the control differs from the baseline' : `${100 * MAX_HARMLESS_CHANGE}%`;
  const scope = judged.size < faults.length ? 'among the usable ratios, ' : '';
  // the loss of the leader has an outage, and no ratio
  const fault = role === 'leader' ? 'steady fault' : 'fault';
  return capitalize(
    `${scope}no ${fault} ${onTargets([...judged])} ${changes.join(' or ')} by more than ${limit}.`,
  );
}

/** For a dataset without an outage. A lost leader is always reported; other runs only if `isOnlyResult`. */
export async function remarksOnOutage(
  data: Queryable,
  words: SubjectWords,
  isOnlyResult: boolean,
): Promise<string[]> {
  const observed = (await orEmpty(impacts(data))).filter(hasOutage);
  const expected = observed.filter(
    (impact) => losesLeaderOrPeer(impact) || (isOnlyResult && impact.fault !== NO_FAULT),
  );
  const [worst] = expected.toSorted(worstFirst);
  const outcome = worst && withThreshold(formatMeanOutcome(worst));
  if (!outcome) return [];
  return [`${capitalize(outcome)}${expected.length > 1 ? ', at worst,' : ''}${words.where(worst)}.`];
}

/** For a dataset that has no other result. */
export async function remarksOnBaseline(data: Queryable, words: SubjectWords): Promise<string[]> {
  const all = await measuredSummaries(data);
  // the throughput of an open loop only repeats its rate
  const baselines = all.filter(({ fault, arrivals }) => fault === NO_FAULT && arrivals !== 'open');
  const rateOf = ({ means }: ConfigurationSummary): number => means.throughput_per_s?.value ?? 0;
  const [peak] = baselines.toSorted((a, b) => rateOf(b) - rateOf(a));
  const remarks: string[] = [];
  if (all.some(({ fault }) => fault !== NO_FAULT)) remarks.push('No fault has a ratio to a baseline.');
  if (peak && rateOf(peak) > 0) {
    const rate = `${number(rateOf(peak))} ${peak.kind}s/s${words.inSystem(peak)} (${formatTrials(peak.rows.length)})`;
    remarks.push(`Without a fault${words.details(peak)}, throughput reaches ${rate}.`);
  }
  return remarks;
}
