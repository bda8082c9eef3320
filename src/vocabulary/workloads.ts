interface WorkloadDescription {
  readonly about: string;
  readonly label: string;
  /** The program that makes the load: a target of `collect/image/Dockerfile`. */
  readonly program: 'kvreadwrite' | 'write100-then-read' | 'client';
  /** Whether the program must be built. Otherwise it comes with Debian's packages. */
  readonly needsBuild: boolean;
  /** The `--workload` of the 2022 benchmark that makes the load. Null if the client makes it. */
  readonly benchmark: string | null;
  /** The share of each kind of operation, unless the scenario has its own. */
  readonly mix?: Readonly<Record<string, number>>;
}

/** The operation mixes that a scenario can choose by name. */
export const MIXES = {
  'read-mostly': { read: 0.95, write: 0.05 },
  mixed: { read: 0.5, write: 0.5 },
  'write-mostly': { read: 0.1, write: 0.9 },
};

const CLIENT_WORKLOAD = { program: 'client', needsBuild: true, benchmark: null } as const;

/** The workloads that a campaign can run, in the order in which figures show them. */
export const WORKLOADS = {
  reads: {
    about:
      'the client imitates the load of the 2022 evaluation, from outside of the cluster. The leader answers reads without asking its followers, so a fault on a follower would not show in reads. To reveal such a fault, 1 request in 500 is a write',
    label: 'Reads',
    ...CLIENT_WORKLOAD,
    mix: { read: 0.998, write: 0.002 },
  },
  'write100-then-read': {
    about: 'kvreadwrite as changed for the 2022 evaluation: each worker writes 100 keys, and then only reads',
    label: '2022’s reads',
    program: 'write100-then-read',
    needsBuild: true,
    benchmark: 'kvreadwrite',
  },
  kvreadwrite: {
    about: 'reads and writes half and half',
    label: 'Reads and writes',
    program: 'kvreadwrite',
    needsBuild: false,
    benchmark: 'kvreadwrite',
  },
  registers: {
    about: 'a client outside of the cluster reads registers and writes unique values to them',
    label: 'Registers',
    ...CLIENT_WORKLOAD,
    mix: { read: 0.5, write: 0.5 },
  },
  lists: {
    about: 'a client outside of the cluster appends to lists and reads them whole, partly in transactions',
    label: 'Lists',
    ...CLIENT_WORKLOAD,
    mix: { append: 0.4, 'read-list': 0.4, txn: 0.2 },
  },
} as const satisfies Record<string, WorkloadDescription>;

export type WorkloadName = keyof typeof WORKLOADS;

export const WORKLOAD_NAMES = Object.keys(WORKLOADS) as WorkloadName[];

/** The workload whose writes only fill the store, before it reads. */
export const FILLING_WORKLOAD = 'write100-then-read';

/** The workload of a load tool's file, of a history, and of a stack that brings its load. */
export const OWN_WORKLOAD = 'own' as const;

/** The workload of the runs that `reproduce` lets take turns. */
export const SLICED_WORKLOAD = 'slices' as const;

/** No scenario can choose these. */
const OTHER_WORKLOADS = {
  [SLICED_WORKLOAD]: {
    about:
      'a client outside of the cluster reads or writes preloaded keys, or mixes both. Reads alone run in short slices between those of other runs',
    label: 'Preloaded keys',
    ...CLIENT_WORKLOAD,
  },
  [OWN_WORKLOAD]: { about: 'an external load generator', label: 'Own load' },
  kvwrite: { about: 'only writes, which is the default of dqlite-benchmark', label: 'Writes' },
  unknown: {
    about: 'the workload of an imported run that has no row in the --mapping file',
    label: 'Unknown workload',
  },
} as const;

export const RUN_WORKLOADS = { ...WORKLOADS, ...OTHER_WORKLOADS };

type RunWorkload = keyof typeof RUN_WORKLOADS;

export const RUN_WORKLOAD_NAMES = Object.keys(RUN_WORKLOADS) as RunWorkload[];

/** The workloads that repeat what 2022 measured. Figures that can show only one workload prefer these. */
export const WORKLOADS_OF_2022: readonly RunWorkload[] = ['write100-then-read', 'reads', SLICED_WORKLOAD];

/** Whether the client makes the load. The client records every attempt, and is not a node of the cluster. */
export function isClientWorkload(workload: RunWorkload): boolean {
  const description = RUN_WORKLOADS[workload];
  return 'program' in description && description.program === 'client';
}

/** A scenario without a file. Its runs measure the cluster's capacity, from which rates such as 50% are computed for other runs. */
export const CALIBRATION_SCENARIO = 'calibration';
