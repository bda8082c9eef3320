import type { FaultKind } from '../vocabulary/faults.js';

interface FaultOf2022 {
  readonly fault: FaultKind;
  readonly target_role: 'leader' | 'follower';
  /** Null if the node is unknown, or if the name of a run's folder says which node it was. */
  readonly target_node: string | null;
  /** The default, for runs whose folder name contains no severity. */
  readonly severity: number;
  readonly severity_unit: string;
  /** Matches the folder names of the runs with this fault. It can capture the groups `severity` and `node`. */
  readonly folder: RegExp;
}

/** The faults of the 2022 evaluation, by the names that it used. */
export const FAULTS_OF_2022 = {
  'slow-cpu-leader': {
    fault: 'cpu-contention',
    target_role: 'leader',
    target_node: 'raft1',
    severity: 3,
    severity_unit: 'burners', // the stored name for CPU hogs
    folder: /^(?:slow-cpu-leader|cpu_level\/\d_core_(?<severity>\d)_busybox)$/,
  },
  'slow-cpu-follower': {
    fault: 'cpu-limit',
    target_role: 'follower',
    target_node: 'raft2',
    severity: 0.25,
    severity_unit: 'cpus',
    folder: /^slow-cpu-follower$/,
  },
  'memory-leader': {
    fault: 'memory-limit',
    target_role: 'leader',
    target_node: 'raft1',
    severity: 50,
    severity_unit: 'MB',
    folder: /^memory(?:-|-level\/)leader-(?<severity>\d+)mb$/,
  },
  'memory-follower': {
    fault: 'memory-limit',
    target_role: 'follower',
    target_node: null,
    severity: 50,
    severity_unit: 'MB',
    folder: /^memory(?:-|-level\/)follower-(?<severity>\d+)mb$/,
  },
  'crash-follower': {
    fault: 'crash',
    target_role: 'follower',
    target_node: null,
    severity: 1,
    severity_unit: 's_after_start',
    folder: /^crash-follower-(?<node>raft\d)$/,
  },
} as const satisfies Record<string, FaultOf2022>;
