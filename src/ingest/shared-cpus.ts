// Finds the baselines of a study whose nodes competed for CPU time. A node that a fault slows then leaves its
// CPU time to the others, which hides the cost of the fault.

import { cpuBudgetOf, maxCpuUse } from '../vocabulary/cpu-use.js';
import { flushMsOf } from '../vocabulary/disks.js';
import { NO_FAULT } from '../vocabulary/faults.js';
import { NOTES } from '../vocabulary/notes.js';
import { sharesMachine } from '../vocabulary/runtimes.js';
import type { RunToIngest } from './run.js';

interface CpuUse {
  nodeCount: number;
  isWriting: boolean;
  /** The mean over the slices, as is `serverCores`. */
  loadCores: number;
  serverCores: number;
}

export function notesOnCpus(run: RunToIngest, use: CpuUse): string[] {
  const { nodeCount, isWriting, loadCores, serverCores } = use;
  const { row } = run;
  const cpuCount = countCpus(run);
  if (row.fault !== NO_FAULT || !sharesMachine(row) || cpuCount === null) return [];
  const budget = cpuBudgetOf(row);
  if (budget !== undefined && nodeCount * budget + loadCores <= cpuCount) return [];
  const usedFraction = (loadCores + serverCores) / cpuCount;
  if (usedFraction > maxCpuUse(false)) return [NOTES.cpusShared];
  const usesEmulatedDisks = isWriting && flushMsOf(row) !== undefined;
  return usedFraction > maxCpuUse(usesEmulatedDisks) ? [NOTES.cpusSharedWithDisks] : [];
}

/** The first event of a confined run lists its CPUs, as in `CPUs 0,2`. */
function countCpus({ row, events }: RunToIngest): number | null {
  const start = events.find(({ event }) => event === 'workload_started');
  const cpuList = /^CPUs (.+)/.exec(start?.detail ?? '')?.[1];
  return cpuList ? cpuList.split(',').length : row.host_cpus;
}
