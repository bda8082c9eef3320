const MAX_USE = 0.9;
/** The servers and loop devices of emulated disks need CPU time too. docs/reference/study.md has a study of etcd at 70%. */
const MAX_USE_BESIDE_EMULATED_DISKS = 0.6;

/** The cores that each node of a run could use. Undefined if there was no limit. */
export function cpuBudgetOf({ node_settings }: { node_settings: string | null }): number | undefined {
  return JSON.parse(node_settings ?? '{}').cpus;
}

/** The fraction of a machine's CPUs above which its nodes and load generator compete for them. */
export function maxCpuUse(writesToEmulatedDisks: boolean): number {
  return writesToEmulatedDisks ? MAX_USE_BESIDE_EMULATED_DISKS : MAX_USE;
}
