import { MECHANICS } from '../faults/index.js';
import type { PlannedRun } from '../model/planned-run.js';
import type { Capability, Runtime } from '../model/runtime.js';
import { systemOf } from '../model/system.js';
import { obstaclesOf } from './obstacles.js';

/** Returns why this runtime cannot make some of the runs on this machine: one line for each reason. */
export async function runtimeObstacles(runs: readonly PlannedRun[], runtime: Runtime): Promise<string[]> {
  const lines = new Set(runs.flatMap(obstaclesOf).map((reason) => `  ${reason}`));
  const reasons = new Map<Capability, string | undefined>();
  for (const [feature, capability] of runs.flatMap((run) => [...neededCapabilities(run)])) {
    if (!reasons.has(capability)) reasons.set(capability, await runtime.whyUnavailable(capability));
    const reason = reasons.get(capability);
    const remedy = feature === 'flush_ms' ? '. Without disk-delay, nodes.flush_ms: real needs none' : '';
    if (reason) lines.add(`  "${feature}" needs ${capability}: ${reason}${remedy}`);
  }
  for (const run of runs) {
    const { scenario, calibrates } = run;
    const count = systemOf(run).nodes.length;
    const reason = calibrates ? undefined : runtime.whyTooManyNodes?.(count);
    if (reason) lines.add(`  "${scenario}" needs ${count} nodes: ${reason}`);
  }
  return [...lines];
}

/** Yields each fault or setting of a run that needs a capability of the runtime, together with that capability. */
export function* neededCapabilities({
  faults,
  nodeSettings,
  client,
}: PlannedRun): Generator<[string, Capability]> {
  for (const { kind } of faults) {
    for (const capability of MECHANICS[kind].needs) yield [kind, capability];
  }
  if (nodeSettings?.cpus) yield ['nodes.cpus', 'cpu-limit'];
  if (nodeSettings?.volume_MB) yield ['volume_MB', 'volumes'];
  if (nodeSettings?.flush_ms !== undefined) yield ['flush_ms', 'fuse'];
  if (nodeSettings?.tcp_retries2 || client?.tcp_retries2) yield ['tcp_retries2', 'tcp-settings'];
  // with this setting, a node's IP address disappears when the node exits, so nodes cannot share one address
  if (nodeSettings?.address === 'goes') yield ['address: goes', 'own-address'];
}
