import { severityRank } from '../../src/vocabulary/faults.js';
import { DEFAULT_RUNTIME, type RuntimeName } from '../../src/vocabulary/runtimes.js';
import type { WorkloadName } from '../../src/vocabulary/workloads.js';
import type { ClientSettings } from '../model/client-settings.js';
import { loadScenario, scenarioNames } from '../reading/read-scenario.js';
import type { Scenario, ScenarioFault } from '../reading/scenario.js';
import { planCampaign } from './plan.js';

/** Options that change all scenarios of a campaign, so that a variant of a scenario needs no file of its own. */
export interface Variation {
  readonly workloads?: readonly WorkloadName[];
  /** The rate of every open loop: requests per second, or a percentage of the cluster's highest throughput. Default: the scenario's. */
  readonly rate?: ClientSettings['rate'];
  /** The client's `late_after_s`. Default: the scenario's. */
  readonly lateAfterS?: number;
  /**
   * The duration of each run in seconds. If set, --duration is ignored. If a scenario's `at_least_s` exceeds `withinS`, the times of the
   * scenario's faults are scaled down to fit.
   */
  readonly withinS?: number;
  /** Whether to keep only the hardest of several severities. Default: false. */
  readonly hardest?: boolean;
}

/** Returns one variant of a scenario per workload, with the options applied. Scenarios without a client ignore `workloads` and `rate`. */
export function variantsOf(scenario: Scenario, variation: Variation): Scenario[] {
  const { workloads, rate, lateAfterS, withinS, hardest } = variation;
  const selected = hardest ? { ...scenario, faults: scenario.faults.map(withHardestSeverity) } : scenario;
  const variant = withinS === undefined ? selected : scaleFaultTimes(selected, withinS);
  const { client } = variant;
  if (!client) return [variant];
  const { mix, ...rest } = client;
  return (workloads ?? [variant.workload]).map((workload) => {
    const keepsMix = workload === variant.workload && mix !== undefined;
    const chosen = { ...(rate && { rate }), ...(lateAfterS && { late_after_s: lateAfterS }) };
    return { ...variant, workload, client: { ...rest, ...(keepsMix && { mix }), ...chosen } };
  });
}

/** A scenario with more configurations than this measures a curve, for example over many severities. */
const MAX_CONFIGURATIONS = 4;

/** Lists the scenarios of --every-fault: those with a fault, the workload `registers` and an open loop, unless they measure a curve. */
export function everyFaultScenarios(runtime: RuntimeName = DEFAULT_RUNTIME): string[] {
  const sample = { releases: ['trixie'], trials: 1, durationS: 60, seed: 0 };
  return scenarioNames().filter((name) => {
    if (name.includes('/')) return false; // a scenario in a subfolder belongs to a particular campaign
    const scenario = loadScenario(name);
    const { workload, faults, client } = scenario;
    if (workload !== 'registers') return false;
    if (runtime !== 'hosts' && faults.some(({ kind }) => kind === 'cpu-contention-host')) return false;
    // leave out a scenario with several targets, such as `pause`, because `pause-leader` and `pause-follower` are kept in its place
    if (faults.length === 0 || faults.some(({ target }) => target.length > 1)) return false;
    // leave out closed loops, whose rate cannot be chosen, and scenarios that repeat a fault with another version of the client
    if (client?.arrivals === 'closed' || client?.release !== undefined) return false;
    const runs = planCampaign({ ...sample, scenarios: [scenario] }).filter(({ calibrates }) => !calibrates);
    return runs.length <= MAX_CONFIGURATIONS;
  });
}

function withHardestSeverity({ severity, ...fault }: ScenarioFault): ScenarioFault {
  if (severity === undefined) return fault;
  const rank = (one: number) => severityRank(fault.kind, one);
  return { ...fault, severity: severity.toSorted((a, b) => rank(b) - rank(a)).slice(0, 1) };
}

function scaleFaultTimes(scenario: Scenario, withinS: number): Scenario {
  const { at_least_s: minDurationS, ...rest } = scenario;
  const factor = Math.min(1, withinS / (minDurationS ?? withinS));
  const scale = <T>(at: T) => (typeof at === 'number' ? Math.round(at * factor * 1000) / 1000 : at);
  const faults = scenario.faults.map(({ inject_at, lift_at, ...fault }) => {
    return { ...fault, inject_at: scale(inject_at), lift_at: scale(lift_at) };
  });
  return { ...rest, faults };
}
