import { containerLog } from '../docker/containers.js';
import type { NodeUsage } from '../model/node.js';
import type { CgroupFolders } from '../observe/cgroup.js';
import { pollUntil } from '../observe/clock.js';
import type { Machine } from './machine.js';

/** How long to wait for a node to exit. In a graceful shutdown, the handover of leadership can already take 10 s. */
export const EXIT_TIMEOUT_MS = 30_000;

export interface Container {
  readonly machine: Machine;
  readonly id: string;
  /** `pid` and `group`, the cgroup of the process, are undefined until the container is started. */
  readonly pid?: number;
  readonly group?: CgroupFolders | undefined;
}

export interface ContainerDetails {
  State: {
    Running: boolean;
    Pid: number;
    ExitCode: number;
    OOMKilled: boolean;
    FinishedAt: string;
    Health?: { Status: string };
  };
  Config: {
    Image: string;
    Cmd: string[];
    Labels: Record<string, string>;
    User: string;
    Env: string[];
    WorkingDir: string;
  };
  Mounts: { Type: string; Name?: string; Source: string; Destination: string; RW: boolean }[];
  HostConfig: Record<string, unknown>;
  NetworkSettings: { Networks: Record<string, { IPAMConfig: object; IPAddress: string }> };
}

interface Named {
  readonly name: string;
}

/** The containers of a cluster, on one machine or on several, by the name of the node, client or service in each. */
export class Containers {
  private readonly byName: Map<string, Container>;
  private pendingUsage: Promise<NodeUsage[]> | undefined;

  constructor(containers: Iterable<readonly [string, Container]>) {
    this.byName = new Map(containers);
  }

  of({ name }: Named): Container {
    return this.byName.get(name)!;
  }

  set({ name }: Named, container: Container): void {
    this.byName.set(name, container);
  }

  get machines(): Machine[] {
    return [...new Set([...this.byName.values()].map(({ machine }) => machine))];
  }

  call<T>(one: Named, method: string, path: string, body?: unknown): Promise<T> {
    const { machine, id } = this.of(one);
    return machine.engine.call<T>(method, `/containers/${id}${path}`, body);
  }

  async post(one: Named, verb: string, body?: unknown): Promise<void> {
    await this.call(one, 'POST', `/${verb}`, body);
  }

  /** Asks the list of containers, which never waits for a health check. */
  async isRunning(node: Named): Promise<boolean> {
    const { machine, id } = this.of(node);
    const filters = encodeURIComponent(JSON.stringify({ id: [id] }));
    const running = await machine.engine.call<unknown[]>('GET', `/containers/json?filters=${filters}`);
    return running.length > 0;
  }

  /** Docker 20.10 does not answer while it starts a process in the container, such as a health check. */
  inspect(one: Named): Promise<ContainerDetails> {
    return this.call(one, 'GET', '/json');
  }

  log(one: Named): Promise<string> {
    const { machine, id } = this.of(one);
    return containerLog(machine.engine, id);
  }

  /** Returns false if the container is still running after that time. */
  async waitForExit(one: Named, forMs = EXIT_TIMEOUT_MS): Promise<boolean> {
    const hasEnded = async () => !(await this.inspect(one)).State.Running;
    return (await pollUntil(hasEnded, { everyMs: 20, forMs })) ?? false;
  }

  /** Resolves to the exit code. With `next-exit`, a container that has not been started yet does not count as ended. */
  async exitOf(one: Named, condition: 'not-running' | 'next-exit' = 'not-running'): Promise<number> {
    return (await this.call<{ StatusCode: number }>(one, 'POST', `/wait?condition=${condition}`)).StatusCode;
  }

  /** Looks up the process of a container that has been started, so that it can be sampled, limited and sent signals. */
  async findProcess(one: Named): Promise<void> {
    const { Pid: pid } = (await this.inspect(one)).State;
    const { machine, id } = this.of(one);
    // the pid of a container that has ended is 0
    this.set(one, { machine, id, pid, group: pid ? await machine.groupOf(pid) : undefined });
  }

  /**
   * Concurrent calls share one reading, so that requests do not pile up on a slow machine.
   * @param ownDisks the device numbers of the nodes that have a disk of their own
   */
  usage(ownDisks: ReadonlyMap<string, string>): Promise<NodeUsage[]> {
    this.pendingUsage ??= this.readUsage(ownDisks).finally(() => {
      this.pendingUsage = undefined;
    });
    return this.pendingUsage;
  }

  private async readUsage(ownDisks: ReadonlyMap<string, string>): Promise<NodeUsage[]> {
    const usages = [...this.byName].map(([name, { machine, pid, group }]) =>
      pid && group ? machine.usage(name, pid, group, ownDisks.get(name)) : undefined,
    );
    return (await Promise.all(usages)).filter((one) => one !== undefined);
  }
}
