// The worst slowdown of each role, and why a role has none.

import { groupBy } from '../../common/group.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import type { Queryable } from '../core/query.js';
import { hasOutage } from '../performance/notes.js';
import { ROLES, type Role, roleOf } from '../performance/order.js';
import { type ConfigurationSummary, configurationSummaries } from '../performance/summaries.js';
import { effectsOf, factorOf, isInjected, isRate, LATENCIES, objectionTo, showsHarm } from './effects.js';
import { performanceFigures } from './figures.js';
import type { Effect, Finding, Slowdown } from './finding.js';
import { faultOf, peersOf, systemOf } from './subjects.js';

/** Latency is stated beside a loss of throughput if it suffers this many times more. */
const MIN_FURTHER_FACTOR = 2;
/** The p99 is the usual statistic. Another takes its place if that suffers this many times more. */
const MIN_OTHER_STATISTIC_FACTOR = 5;

/** What is known about the steady faults on one role. */
export interface RoleResult {
  role: Role;
  faults: ConfigurationSummary[];
  /** Their usable ratios, the most harmful first. */
  effects: Effect[];
  /** The most harmful ratio to a baseline that was not healthy. */
  unreliable: Effect | undefined;
  /** The worst harm that was measured on a shared disk. */
  dependent: Effect | undefined;
  /** Those whose ratios are no evidence, by the reason. */
  objections: Map<ReturnType<typeof objectionTo>, ConfigurationSummary[]>;
  finding: (Finding & Slowdown) | undefined;
}

export async function roleResults(data: Queryable): Promise<RoleResult[]> {
  const allEffects = await effectsOf(data);
  const controls = allEffects.filter(({ configuration }) => roleOf(configuration) === 'control');
  const steady = (await configurationSummaries(data)).filter(
    (summary) => summary.fault !== NO_FAULT && isInjected(summary) && !hasOutage(summary),
  );
  return ROLES.map((role) => {
    const faults = steady.filter((summary) => roleOf(summary) === role);
    const ofRole = new Set(faults);
    const all = allEffects.filter(({ configuration }) => ofRole.has(configuration));
    const effects = all.filter(({ configuration }) => !objectionTo(configuration));
    const unreliable = all.find((effect) => objectionTo(effect.configuration) === 'unhealthy baseline');
    const harmful = effects.filter((effect) => showsHarm(effect, controls));
    const finding = worstSlowdown(role, harmful, effects, faults);
    const onSharedDisk = all.filter(
      (effect) => objectionTo(effect.configuration) === 'shared disk' && showsHarm(effect, controls),
    );
    const dependent = onSharedDisk.find(isRate) ?? worstLatency(onSharedDisk);
    const objections = groupBy(faults, objectionTo);
    return { role, faults, effects, unreliable, dependent, objections, finding };
  });
}

function worstSlowdown(
  role: Role,
  harmful: Effect[],
  all: Effect[],
  faults: readonly ConfigurationSummary[],
): RoleResult['finding'] {
  const rate = harmful.find(isRate);
  const minFactor = rate ? MIN_FURTHER_FACTOR * factorOf(rate) : 0;
  const latency = worstLatency(harmful.filter((effect) => factorOf(effect) > minFactor));
  const worst = rate ?? latency;
  if (!worst) return undefined;

  const { configuration, metric, peaks } = worst;
  const alike = all.filter(
    (other) =>
      other.metric === metric && other.configuration.kind === configuration.kind && !other.peaks === !peaks,
  );
  // the overview has a fault at only one of its loads and settings
  const hasOtherSetups = faults.some(
    (other) =>
      other.setting !== configuration.setting &&
      systemOf(other) === systemOf(configuration) &&
      faultOf(other) === faultOf(configuration),
  );
  const keyOf = (summary: ConfigurationSummary) => `${systemOf(summary)}\n${faultOf(summary)}`;
  const rated = new Set(all.map((effect) => keyOf(effect.configuration)));
  const unrated = faults.filter((summary) => !rated.has(keyOf(summary)) && !objectionTo(summary));
  const plots = performanceFigures(configuration, rate && !peaks ? 'throughput' : 'latency');
  return {
    type: 'slowdown',
    configuration,
    figures: hasOtherSetups ? plots : ['overview', ...plots],
    role,
    worst,
    peers: peersOf(worst, alike),
    further: rate && latency,
    among: new Set(all.map((effect) => faultOf(effect.configuration))).size,
    unrated: [...groupBy(unrated, keyOf).values()].flatMap((same) => same.slice(0, 1)),
  };
}

function worstLatency(harmful: readonly Effect[]): Effect | undefined {
  const worstOfEach = LATENCIES.flatMap((name) => harmful.find(({ metric }) => metric === name) ?? []);
  const largest = Math.max(...worstOfEach.map(factorOf));
  return worstOfEach.find((effect) => MIN_OTHER_STATISTIC_FACTOR * factorOf(effect) > largest);
}
