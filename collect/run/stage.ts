import { isActive, type RunState } from './state.js';

/** The stage of a run until its load has begun. */
export const STARTING = 'starting';

/** Tells a user in a few words how far a run has come. */
export function stageOf({ phase, plan, faults, remaining }: RunState): string {
  if (phase === 'prepared') return STARTING;
  if (phase === 'workload') {
    if (faults.some(isActive)) return 'fault injected';
    if (faults.every(({ stage }) => stage === 'planned')) return 'ready, load begun';
    return plan.nodeReturn ? 'fault lifted, the node returns' : 'fault lifted';
  }
  const next = phase === 'ending' ? remaining[0]?.do : undefined;
  if (next === 'rescue') return 'fault lifted, rescue if needed';
  if (next === 'start_final_reads' && faults.length > 0) return 'fault lifted, settling';
  if (next === 'await_driver' && plan.hasFinalReads) return 'final reads';
  return next === undefined || next === 'copy' || next === 'count' ? 'cleaning up' : 'load ended';
}
