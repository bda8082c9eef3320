import { sharesMachine } from './runtimes.js';

interface WithNodes {
  runtime: string;
  node_settings: string | null;
}

/** How long a flush took on a run's emulated disks. Undefined if its flushes went to a real disk. */
export function flushMsOf({ node_settings }: Pick<WithNodes, 'node_settings'>): number | undefined {
  return JSON.parse(node_settings ?? '{}').flush_ms;
}

/** Whether all nodes of a run are known to have flushed to the same disk. */
export function sharesDisk(run: WithNodes): boolean {
  return sharesMachine(run) && flushMsOf(run) === undefined;
}

export function diskTypeOf(run: WithNodes): 'shared' | 'emulated' | 'separate' {
  if (sharesDisk(run)) return 'shared';
  return flushMsOf(run) === undefined ? 'separate' : 'emulated';
}

export function formatDisks(flushMs: number | undefined, isOnHosts: boolean): string {
  if (flushMs !== undefined) return `independent, emulated with ${flushMs} ms per flush`;
  return isOnHosts ? 'real, one on each host' : 'one real disk for all nodes';
}

/** Undefined unless the toolkit started the nodes. */
export function disksOfRun(run: WithNodes & { source: string | null }): string | undefined {
  if (run.source !== 'measured') return undefined;
  const isOnHosts = run.runtime === 'hosts';
  return isOnHosts || sharesMachine(run) ? formatDisks(flushMsOf(run), isOnHosts) : undefined;
}
