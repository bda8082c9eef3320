/** What the nodes run in. Each runtime has its file in `collect/runtimes/`. */
interface RuntimeDescription {
  readonly about: string;
  readonly label: string;
  /** The value for `npm run setup -- --for`. */
  readonly purpose: 'collect' | 'process' | 'hosts';
  /** Whether the nodes run on other machines, which --hosts names. */
  readonly isRemote?: boolean;
}

export const RUNTIMES = {
  compose: { about: 'containers', label: 'containers (Docker Compose)', purpose: 'collect' },
  hosts: {
    about: 'containers on several hosts, which --hosts names',
    label: 'containers on several hosts',
    purpose: 'hosts',
    isRemote: true,
  },
  process: { about: 'processes, without Docker', label: 'processes of one host', purpose: 'process' },
} as const satisfies Record<string, RuntimeDescription>;

export type RuntimeName = keyof typeof RUNTIMES;

/** Whether a dead node's IP address stayed reachable or vanished, by runtime. Used for old captures and campaigns, which do not say. */
export const LEGACY_NODE_ADDRESS: Partial<Record<string, 'stays' | 'goes'>> = {
  compose: 'goes',
  hosts: 'stays',
  process: 'stays',
};

export const RUNTIME_NAMES = Object.keys(RUNTIMES) as RuntimeName[];

/** The runtime of campaigns that name none. If a dataset has several runtimes, figures show this one. */
export const DEFAULT_RUNTIME: RuntimeName = 'compose';
