import { hash } from 'node:crypto';

/** The columns of `runs` that describe a machine. */
export interface HostColumns {
  host: string | null;
  kernel: string | null;
  cgroup_version: number | null;
  host_cpus: number | null;
  host_cpu_model: string | null;
  host_memory_bytes: number | null;
  host_swap_bytes: number | null;
}

/** An item of the JSON array in `runs.machines`. */
export interface RecordedMachine extends HostColumns {
  /** Its name in the hosts file, or that of Docker's virtual machine. */
  name: string;
  /** What ran on it: nodes, and `client` for the load generator. */
  nodes: string[];
  is_docker_vm?: true | undefined;
  /** The CPUs to which the containers were confined, such as `0,2`. Default: all. */
  cpuset?: string | undefined;
}

const ALIAS = /^host-[0-9a-f]{8}$/;

/** The name of a host in a package, by which machines are also compared. Several names may be joined by +. */
export function hostAlias(hosts: string): string {
  const aliases = hosts
    .split('+')
    .map((host) => (ALIAS.test(host) ? host : `host-${hash('sha256', host).slice(0, 8)}`));
  return aliases.join('+');
}
