import { nextRelease, RELEASES } from '../../src/vocabulary/releases.js';
import { MECHANICS } from '../faults/index.js';
import { nodeNames } from '../load/node-roles.js';
import type { Capability, Runtime } from '../runtimes/parts/runtime.js';
import type { PlannedRun } from './planned-run.js';
import { systemOf } from './system.js';

/** Returns why this runtime cannot make some of the runs on this machine: one line for each reason. */
export async function runtimeObstacles(runs: readonly PlannedRun[], runtime: Runtime): Promise<string[]> {
  const lines = new Set(runs.flatMap((run) => [...obstaclesOf(run)]));
  const reasons = new Map<Capability, string | undefined>();
  for (const [feature, capability] of runs.flatMap((run) => [...neededCapabilities(run)])) {
    if (!reasons.has(capability)) reasons.set(capability, await runtime.whyUnavailable(capability));
    const reason = reasons.get(capability);
    if (reason) lines.add(`  "${feature}" needs ${capability}: ${reason}`);
  }
  for (const { scenario, nodeSettings, calibrates } of runs) {
    const count = nodeNames(nodeSettings).length;
    const reason = calibrates ? undefined : runtime.whyTooManyNodes?.(count);
    if (reason) lines.add(`  "${scenario}" needs ${count} nodes: ${reason}`);
  }
  return [...lines];
}

/** Yields the reasons why a run is impossible on every runtime, such as a fault that its database does not support. */
export function* obstaclesOf(run: PlannedRun): Generator<string> {
  const { release, workload, faults, nodeSettings, client } = run;
  for (const { kind } of faults) {
    // in a run without the client, the nodes run the 2022 benchmark, which does not support every fault
    if (!client && MECHANICS[kind].needsClientWorkload)
      yield `  ${kind} does not work with the workload ${workload}: choose registers, lists or reads`;
  }
  if (faults.some(({ kind }) => kind === 'upgrade') && !nextRelease(release)) {
    const upgradableReleases = RELEASES.filter((one) => nextRelease(one)).join(' or ');
    yield `  upgrade needs a newer release than ${release}, and there is none: choose --releases ${upgradableReleases}`;
  }
  const { label, can } = systemOf(run);
  if (can('dqlite-settings')) return;
  if (!client)
    yield `  the workload ${workload} only works with dqlite, not with ${label}: choose the workload registers or lists`;
  const kinds = faults.map(({ kind }) => kind).filter((kind) => !(MECHANICS[kind].requires ?? []).every(can));
  const settings = Object.keys({ ...nodeSettings, ...client }).filter((name) => DQLITE_SETTINGS.has(name));
  for (const feature of [...kinds, ...settings])
    yield `  ${feature} only works with dqlite, not with ${label}: leave out ${feature} or ${label}`;
}

const DQLITE_SETTINGS: ReadonlySet<string> = new Set([
  'network_latency_ms',
  'snapshot_threshold',
  'snapshot_trailing',
  'busy_timeout_ms',
  'count',
  'voters',
  'standbys',
  'newcomers',
  'release',
  'remember_leader',
  'returning',
  'tcp_user_timeout_s',
]);

/** Yields each fault or setting of a run that needs a capability of the runtime, together with that capability. */
function* neededCapabilities({ faults, nodeSettings, client }: PlannedRun): Generator<[string, Capability]> {
  for (const { kind } of faults) {
    for (const capability of MECHANICS[kind].needs) yield [kind, capability];
  }
  if (nodeSettings?.volume_MB) yield ['volume_MB', 'volumes'];
  if (nodeSettings?.tcp_retries2 || client?.tcp_retries2) yield ['tcp_retries2', 'tcp-settings'];
  // with this setting, a node's IP address disappears when the node exits, so nodes cannot share one address
  if (nodeSettings?.address === 'goes') yield ['address: goes', 'own-address'];
}
