// What follows the findings: their caveats, and why there are no others.

import { counted } from '../../common/counted.js';
import { orEmpty, type Queryable } from '../../results/core/query.js';
import { hasOutage, impacts, worstFirst } from '../../results/derived/impacts.js';
import { losesLeaderOrPeer } from '../../results/derived/leader-losses.js';
import { isRate, MAX_HARMLESS_CHANGE, showsHarm } from '../../results/findings/effects.js';
import type { Finding } from '../../results/findings/finding.js';
import type { RoleResult } from '../../results/findings/slowdowns.js';
import {
  type ConfigurationSummary,
  isMeasured,
  measuredSummaries,
} from '../../results/performance/summaries.js';
import { outageByRun, type RunOutage } from '../../results/runs/run-outages.js';
import { isFault, NO_FAULT } from '../../vocabulary/faults.js';
import { ADVICE_ON_GAIN, NOTES, SHARED_DISK_CLAUSE } from '../../vocabulary/notes.js';
import { formatFailedPercent } from '../failed-runs.js';
import { formatMeanOutcome, formatTrials } from '../impact.js';
import { withThreshold } from '../outage.js';
import { capitalize, number, onTargets } from '../phrases.js';
import { effectWords } from './slowdown.js';
import type { SubjectWords } from './subjects.js';

/** What changes how the ratios of a slowdown read. */
export function caveatsOn(finding: Finding, words: SubjectWords): string[] {
  if (finding.type !== 'slowdown') return [];
  const shown = [finding.worst, ...finding.peers].map(({ configuration }) => configuration);
  const replaced = shown.filter(({ rows }) => rows.some(({ note }) => note?.includes(NOTES.leaderReplaced)));
  const hasGain = shown.some(({ notes }) => notes.some((note) => ADVICE_ON_GAIN.has(note)));
  const systems = replaced.map(words.inSystem).join(' and');
  return [
    ...remarksOnUnrated(finding.unrated, words),
    ...(replaced.length > 0 ? [`The leader was replaced${systems}.`] : []),
    ...(hasGain ? ['A gain may be an artefact, because the nodes share one machine.'] : []),
  ];
}

function remarksOnUnrated(
  [first, ...others]: readonly ConfigurationSummary[],
  words: SubjectWords,
): string[] {
  if (!first) return [];
  const more =
    others.length > 0
      ? `, and neither ${others.length > 1 ? 'have' : 'has'} ${counted(others.length, 'other')}`
      : '';
  const lack = isMeasured(first) && !first.baseline && !more ? 'baseline' : 'ratio to a baseline';
  return [`A ${nameOf(first, words)} has no ${lack}${more}.`];
}

const nameOf = (summary: ConfigurationSummary, words: SubjectWords): string =>
  words.target(summary) + words.details(summary) + words.inSystem(summary);

/** The ratios to a baseline that fails are no findings, but their harm must not go unmentioned. */
export function remarksOnUnhealthy({ unreliable }: RoleResult, words: SubjectWords): string[] {
  if (!unreliable || !showsHarm(unreliable, [])) return [];
  const { configuration } = unreliable;
  const cause = `A ${words.target(configuration)}${words.details(configuration)}`;
  const failed = `${formatFailedPercent({ rows: configuration.baselineRows })} of the baseline’s ${configuration.kind}s failed`;
  return [
    `${cause} ${effectWords(unreliable)}${words.inSystem(configuration)}, but that is unreliable, because ${failed}.`,
  ];
}

/** Nor are the ratios from a shared disk. */
export function remarksOnSharedDisk({ objections, dependent }: RoleResult, words: SubjectWords): string[] {
  if (!objections.has('shared disk')) return [];
  if (!dependent) return [`${capitalize(SHARED_DISK_CLAUSE)}.`];
  const { configuration } = dependent;
  const cause = `A ${words.target(configuration)}${words.details(configuration)}`;
  const outcome = effectWords(dependent) + words.inSystem(configuration);
  return [`${cause} ${outcome}, but ${SHARED_DISK_CLAUSE}.`];
}

/** Says why a role has no slowdown. */
export function remarksOnRole(result: RoleResult, words: SubjectWords): string[] {
  const { finding, effects, objections } = result;
  const lacksWrites =
    objections.has('shared disk') && !effects.some(({ configuration }) => configuration.kind === 'write');
  if (finding || objections.has('unhealthy baseline') || lacksWrites) return [];
  if (effects.length > 0) {
    const alone = objections.get(undefined)?.find((summary) => isMeasured(summary) && !summary.baseline);
    return [...remarksOnUnrated(alone ? [alone] : [], words), harmlessSentence(result)];
  }
  const [missed] = objections.get('no effect') ?? [];
  return missed && objections.size === 1
    ? [`The ${nameOf(missed, words)} shows nothing, because ${whyMissed(missed)}.`]
    : [];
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
  const series = [...(await outageByRun(data)).values()].filter(({ source }) => source === 'series');
  if (isOnlyResult && observed.length === 0 && series.length > 0) return remarksOnSeries(series);
  const expected = observed.filter(
    (impact) => losesLeaderOrPeer(impact) || (isOnlyResult && isFault(impact.fault)),
  );
  const [worst] = expected.toSorted(worstFirst);
  const outcome = worst && withThreshold(formatMeanOutcome(worst));
  if (!outcome) return [];
  return [`${capitalize(outcome)}${expected.length > 1 ? ', at worst,' : ''}${words.where(worst)}.`];
}

function remarksOnSeries(series: readonly RunOutage[]): string[] {
  const isKnown = series.every(({ seconds, isBound }) => seconds !== null && !isBound);
  const stepS = series.reduce((longest, run) => Math.max(longest, run.stepS ?? 0), 0);
  return isKnown ? [`No outage shows in steps of ${number(stepS)} s.`] : [];
}

/** For a dataset that has no other result. */
export async function remarksOnThroughput(data: Queryable, words: SubjectWords): Promise<string[]> {
  const all = await measuredSummaries(data);
  if (all.some(({ fault }) => isFault(fault))) return ['No fault has a ratio to runs without a fault.'];
  // the throughput of an open loop only repeats its rate
  const closedLoops = all.filter(({ arrivals, fault }) => arrivals !== 'open' && fault === NO_FAULT);
  const rateOf = ({ means }: ConfigurationSummary): number => means.throughput_per_s?.value ?? 0;
  const [peak] = closedLoops.toSorted((a, b) => rateOf(b) - rateOf(a));
  if (!peak || rateOf(peak) === 0) return [];
  const rate = `${number(rateOf(peak))} ${peak.kind}s/s${words.inSystem(peak)} (${formatTrials(peak.rows.length)})`;
  return [`Without a fault${words.details(peak)}, throughput reaches ${rate}.`];
}
