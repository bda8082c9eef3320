/** What the nodes run in. Each runtime has its file in `collect/runtimes/`. */
interface RuntimeDescription {
  readonly label: string;
  /** The value for `npm run setup -- --for`; null if it needs nothing. */
  readonly purpose: 'collect' | 'process' | 'hosts' | null;
}

export const RUNTIMES = {
  attached: { label: 'a cluster that its owner runs', purpose: null },
  compose: { label: 'containers (Docker Compose)', purpose: 'collect' },
  hosts: { label: 'containers on several hosts', purpose: 'hosts' },
  process: { label: 'processes of one host', purpose: 'process' },
} as const satisfies Record<string, RuntimeDescription>;

export type RuntimeName = keyof typeof RUNTIMES;

/** Whether all nodes of a run are known to have run on one machine. */
export const sharesMachine = ({ runtime }: { runtime: string }): boolean =>
  runtime === 'compose' || runtime === 'process';

/** Whether a dead node's IP address stayed reachable or vanished, by runtime. Used for old captures and campaigns that lack this fact. */
export const LEGACY_NODE_ADDRESS: Partial<Record<string, 'stays' | 'goes'>> = {
  compose: 'goes',
  hosts: 'stays',
  process: 'stays',
};

export const RUNTIME_NAMES = Object.keys(RUNTIMES) as RuntimeName[];

/** The runtimes that start their nodes, and so can be chosen for any campaign. */
export type StartingRuntime = Exclude<RuntimeName, 'attached'>;
export const STARTING_RUNTIMES = RUNTIME_NAMES.filter((name) => name !== 'attached');

/** The runtime of campaigns that name none. If a dataset has several runtimes, figures show this one. */
export const DEFAULT_RUNTIME: StartingRuntime = 'compose';
