import { usesCpu } from './faults.js';
import { SLICED_WORKLOAD } from './workloads.js';

/** A run is flagged if its `load_lag_ms` is larger. */
export const MAX_LOAD_LAG_MS = 100;

/** Reasons to doubt a run. A flagged run still counts in the results. */
export const FLAGS = {
  other_cpu:
    'other programs used more than 5 % of the host’s CPU time; more than 12 % with a study’s CPU limit on the leader, or with disks on FUSE; more than 50 % if the tool of the fault uses CPU itself',
  writes_disagree: 'the number of rows after the run does not fit the number of writes',
  clock_error: 'the clock of a node’s host was measured with an error of more than 10 ms',
  clock_stepped_back:
    'the clock was set back by up to a second during the run (after a larger step, the run gets the status “partial” instead)',
  load_behind: `the load fell behind its schedule: 1 in 100 requests was issued more than ${MAX_LOAD_LAG_MS} ms late, which counts as latency`,
  whole_seconds: 'the log of the load has times in whole seconds, so gaps may be wrong by a second',
  no_latency: 'the log of the load has no latencies, so they are stored as 0',
  series_incomplete: 'its file has columns that its time series lacks, which may show failures or latencies',
  not_mapped:
    'the run was imported without a row in the --mapping file, so its fault and settings are unknown',
} as const;

export type Flag = keyof typeof FLAGS;

export function hasFlag({ run_flags }: { readonly run_flags: string | null }, flag: Flag): boolean {
  return run_flags?.split(';').includes(flag) ?? false;
}

/** A run is flagged if other programs used a larger share of the host's CPU time. */
export const MAX_OTHER_CPU_FRACTION = 0.05;
/** The same for a fault whose tool uses CPU, which looks like another program. A tool can fill one core, and a host has at least two. */
const MAX_OTHER_CPU_FRACTION_WITH_TOOL = 0.5;

/** The host's CPU time is sampled at each tick, and a study's CPU limit has a period as short. That is off by up to 7 points either way. */
const MAX_OTHER_CPU_FRACTION_WITH_SHORT_PERIOD = 0.12;

/** The server behind disks on FUSE looks like another program. It used up to 7% of two cores, even without a delay. */
const MAX_OTHER_CPU_FRACTION_WITH_FUSE = 0.12;

/** The limit for other programs, unless a run's fault has one of its own. */
export function usualCpuLimit({ file_system }: { file_system?: string | null }): number {
  return file_system === 'ext4-on-fuse' ? MAX_OTHER_CPU_FRACTION_WITH_FUSE : MAX_OTHER_CPU_FRACTION;
}

/** Whether other programs used too much CPU during a run. */
export function isDisturbed(run: {
  fault: string;
  other_cpu_fraction: number | null;
  workload?: string;
  target_role?: string;
  file_system?: string | null;
}): boolean {
  if (run.workload === SLICED_WORKLOAD && run.fault === 'cpu-limit' && run.target_role !== 'follower')
    return (run.other_cpu_fraction ?? 0) > MAX_OTHER_CPU_FRACTION_WITH_SHORT_PERIOD;
  const limit = usesCpu(run.fault) ? MAX_OTHER_CPU_FRACTION_WITH_TOOL : usualCpuLimit(run);
  return (run.other_cpu_fraction ?? 0) > limit;
}
