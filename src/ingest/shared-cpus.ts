// Finds the baselines of a study whose nodes competed for CPU time. A node that a fault slows then leaves its
// CPU time to the others, which hides the cost of the fault.

import { NO_FAULT } from '../vocabulary/faults.js';
import { sharesMachine } from '../vocabulary/runtimes.js';
import type { RunToIngest } from './run.js';

const MAX_USED_FRACTION = 0.9;

interface CpuUse {
  nodeCount: number;
  /** The mean over the slices, as is `serverCores`. */
  loadCores: number;
  serverCores: number;
}

export function competesForCpus(run: RunToIngest, { nodeCount, loadCores, serverCores }: CpuUse): boolean {
  const { row } = run;
  const cpuCount = countCpus(run);
  if (row.fault !== NO_FAULT || !sharesMachine(row) || cpuCount === null) return false;
  const { cpus: budget }: { cpus?: number } = JSON.parse(row.node_settings ?? '{}');
  const budgetsFit = budget !== undefined && nodeCount * budget + loadCores <= cpuCount;
  return !budgetsFit && loadCores + serverCores > MAX_USED_FRACTION * cpuCount;
}

/** The first event of a confined run lists its CPUs, as in `CPUs 0,2`. */
function countCpus({ row, events }: RunToIngest): number | null {
  const start = events.find(({ event }) => event === 'workload_started');
  const cpuList = /^CPUs (.+)/.exec(start?.detail ?? '')?.[1];
  return cpuList ? cpuList.split(',').length : row.host_cpus;
}
