import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type {
  Cluster,
  ClusterSpec,
  CpuHogs,
  DriverProcess,
  EndingSignal,
  Power,
} from '../../../collect/model/cluster.js';
import { TEST_BYTES } from '../../../collect/model/disks.js';
import { CLIENT, CLIENT_NODE, type Node, type NodeUsage } from '../../../collect/model/node.js';
import { initialNodes, initialRolesOf, nodeNames, voterCountOf } from '../../../collect/model/node-roles.js';
import type { PlannedRun } from '../../../collect/model/planned-run.js';
import type { FakeClock } from './fake-clock.js';
import { NET_COMMANDS, ScriptedNode } from './scripted-node.js';

type Method = keyof Cluster | 'transfer' | 'copyDriverOutput';
type Action = (cluster: ScriptedCluster) => void;

/** How a scripted cluster behaves, unless its script says otherwise. `at` and `driver.afterMs` count in ms from the first write. */
const DEFAULT_BEHAVIOUR = {
  /** Whether faults take effect. */
  effective: true,
  /** How long the disks take to come back from a power cut, and whether they then have what was synced. */
  remountMs: 100,
  keepsSynced: true,
  /** Whether nodes can be started again. */
  restarts: true,
  /** Whether a started node joins the cluster, which makes it a voter, a standby or a spare. */
  joins: true,
  /** Whether another node becomes the leader when the leader is lost. */
  elects: true,
  leader: 'raft1' as string | null,
  /** The time from the start of the cluster or client to the first write; null if no write ever succeeds. */
  beginsAfterMs: 200 as number | null,
  /** How the driver exits; null if it never does. By default, it exits with code 0 after the workload. */
  driver: {} as { afterMs?: number; code?: number; killedForMemory?: boolean } | null,
  /** Whether the driver writes an output file. */
  writesOutput: true,
  /** What successive calls of `countRows` return; undefined means no answer. The final value is repeated. */
  rowCounts: [100] as readonly (number | undefined)[],
  /** How far the client's clock is ahead. */
  clientAheadMs: 0,
  /** The share of the host's CPU that other programs use. */
  others: 0,
  /** The log of each node. Default: one line with the version of dqlite. */
  log: undefined as string | undefined,
  /** The methods that throw, each with its error. */
  failing: {} as Partial<Record<Method, Error>>,
  /** Called before the run gets the cluster. */
  prepare: undefined as Action | undefined,
  /** Actions to run during the workload, each with its time. */
  at: [] as readonly [ms: number, action: Action][],
};

export type Script = Partial<typeof DEFAULT_BEHAVIOUR>;

/** How long a node takes to join the cluster after its start. */
const JOIN_MS = 50;
const ELECTION_MS = 300;

/** A cluster for tests of the collector. It has no processes: its nodes only behave as the script says, on a fake clock. */
export class ScriptedCluster implements Cluster {
  readonly script: typeof DEFAULT_BEHAVIOUR;
  readonly nodes: ScriptedNode[];
  readonly driver: DriverProcess & { readonly node: ScriptedNode };
  /** When the first write succeeded, as Unix time in ms. */
  firstWriteAtMs: number | null = null;
  leader: ScriptedNode | null = null;
  leaderChanged: (leader: Node | null) => void = () => {};
  /** The calls that change something, such as `freeze raft1 true`. */
  readonly calls: string[] = [];
  readonly callsWhenDown: string[] = [];
  /** Nodes that were started before an earlier node had joined. In a real cluster, they could become a voter instead of that node. */
  readonly startedTooEarly: string[] = [];
  isDown = false;
  activeCpuHogs = 0;
  openedShells = 0;
  private version = 1;
  private readonly hogs: ScriptedNode[] = [];
  private resolveDriverExit!: (code: number) => void;

  constructor(
    readonly clock: FakeClock,
    readonly spec: ClusterSpec & Pick<PlannedRun, 'stack'>,
    script: Script,
  ) {
    this.script = { ...DEFAULT_BEHAVIOUR, ...script, failing: { ...script.failing } };
    const { effective, leader, prepare } = this.script;
    const { nodeSettings } = spec;
    this.nodes = (spec.stack?.nodes ?? nodeNames(nodeSettings)).map((name, i) => {
      const node = new ScriptedNode(name, { host: '127.0.0.1', port: 9001 + i }, clock);
      return Object.assign(node, { effective });
    });
    for (const node of this.nodes.slice(initialNodes(this.nodes, nodeSettings).length)) node.isVoter = false;
    for (const node of this.nodes.slice(voterCountOf(nodeSettings), initialRolesOf(nodeSettings).length))
      node.running = false;
    const isClient = spec.driver === CLIENT;
    this.driver = {
      node: isClient
        ? new ScriptedNode(CLIENT, CLIENT_NODE.address, clock)
        : this.nodes.find(({ name }) => name === spec.driver)!,
      exit: new Promise((resolve) => {
        this.resolveDriverExit = resolve;
      }),
      copyOutput: (folder) => this.copyDriverOutput(folder),
    };
    this.setLeader(leader);
    if (!isClient) this.beginWorkload();
    prepare?.(this);
  }

  node(name: string): ScriptedNode {
    return [...this.nodes, this.driver.node].find((node) => node.name === name)!;
  }

  setLeader(name: string | null): void {
    this.leader = name === null ? null : this.node(name);
    this.leaderChanged(this.leader);
  }

  /** Makes a node the leader. The fault `transfer` calls this. */
  transfer(to: Node): void {
    this.recordCall('transfer', to.name);
    if (this.script.effective) this.setLeader(to.name);
  }

  endDriver(code: number, killedForMemory = false): void {
    if (!this.driver.node.running) return;
    this.driver.node.exit(code, killedForMemory);
    this.replaceIfLeader(this.driver.node);
    this.resolveDriverExit(code);
  }

  get hasQuorum(): boolean {
    return this.nodes.filter((node) => node.isResponsive).length > this.nodes.length / 2;
  }

  hasJoined({ running, startedAt }: ScriptedNode): boolean {
    return this.script.joins && running && this.clock.elapsedMs() - startedAt >= JOIN_MS;
  }

  /** Returns the CPU time of a host with two cores. Other programs use `otherCpuFractionBetween` of the total. */
  hostCpuTime(otherCpuShare: number) {
    const totalNs = 2 * this.clock.elapsedMs() * 1e6;
    const clusterNs = [...this.nodes, ...this.hogs].reduce((sum, one) => sum + one.totalCpuNs(), 0);
    return { usedNs: clusterNs + totalNs * otherCpuShare, totalNs };
  }

  async state(node: Node) {
    this.recordCall('state');
    const { running, exitCode, killedForMemory, endedAtMs } = this.node(node.name);
    return { running, exitCode, killedForMemory, endedAtMs };
  }

  async signal({ name }: Node, signal: EndingSignal) {
    this.recordCall('signal', name, signal);
    const sentAtMs = this.clock.nowMs();
    this.end(this.node(name), signal);
    return sentAtMs;
  }

  private end(node: ScriptedNode, signal: EndingSignal): void {
    if (!node.effective) return;
    const code = signal === 'SIGKILL' ? 137 : 0;
    if (node === this.driver.node) this.endDriver(code);
    else {
      node.exit(code, false);
      this.replaceIfLeader(node);
    }
  }

  async start({ name }: Node) {
    this.recordCall('start', name);
    if (name === CLIENT) return this.beginWorkload();
    if (!this.script.restarts) return;
    const node = this.node(name);
    // If no node is responsive, schedule an election. The starting node is excluded, so the winner is another node that is back by then.
    if (this.nodes.every(({ isResponsive }) => !isResponsive)) this.electSoon(node);
    node.restart();
    node.isVoter ||= this.script.effective;
  }

  restartWith(node: Node) {
    this.version += 1;
    return this.start(node);
  }

  async freeze({ name }: Node, frozen: boolean) {
    this.recordCall('freeze', name, frozen);
    this.node(name).set('frozen', frozen);
    if (frozen) this.replaceIfLeader(this.node(name));
  }

  async isFrozen({ name }: Node) {
    return this.script.effective && this.node(name).frozen;
  }

  async pin(node: Node, cpu: number | null) {
    this.recordCall('pin', node.name, cpu);
  }

  async limitCpu({ name }: Node, cpus: number | null) {
    this.recordCall('limitCpu', name, cpus);
    this.node(name).set('cpuLimit', cpus);
  }

  async limitMemory({ name }: Node, bytes: number | null) {
    this.recordCall('limitMemory', name, bytes);
    this.node(name).set('memoryLimit', bytes);
  }

  async limitDisk({ name }: Node, bytesPerS: number | null) {
    this.recordCall('limitDisk', name, bytesPerS);
    this.node(name).set('diskLimit', bytesPerS);
  }

  async diskLimit(node: Node) {
    this.recordCall('diskLimit');
    return this.node(node.name).diskLimit;
  }

  async startCpuHogs(count: number, cpu?: number): Promise<CpuHogs> {
    this.recordCall('startCpuHogs', count, cpu);
    const hog = new ScriptedNode('cpu-hog', { host: '', port: 0 }, this.clock);
    hog.set('frozen', true);
    this.activeCpuHogs += count;
    this.hogs.push(...Array.from({ length: count }, () => hog));
    return {
      run: async () => hog.set('frozen', !this.script.effective),
      pause: async () => hog.set('frozen', true),
      cpuNs: async () => Array.from({ length: count }, () => Number(hog.usage().cpu_ns)),
      end: async () => {
        this.activeCpuHogs -= count;
      },
    };
  }

  async networkShell({ name }: Node) {
    this.openedShells += 1;
    this.recordCall('networkShell');
    return this.node(name).networkShell((command) => {
      this.recordCall('networkShell', name, command);
      if (NET_COMMANDS.cut.test(command)) this.replaceIfLeader(this.node(name));
    });
  }

  async traceShell({ name }: Node) {
    this.recordCall('traceShell');
    return this.node(name).traceShell((command) => this.recordCall('traceShell', name, command));
  }

  volume(node: Node) {
    this.recordCall('volume');
    return this.node(node.name).volume;
  }

  readonly power: Power = {
    disks: [
      {
        sync: async () => {},
        writeUnsynced: async () => {},
        cut: async () => {
          this.recordCall('power');
          for (const { volume } of this.nodes) await volume.cutPower();
        },
        remount: async () => {
          await this.clock.sleep(this.script.remountMs);
          for (const { volume } of this.nodes) await volume.repair();
          return this.nodes.map(({ effective }) => ({
            synced: this.script.keepsSynced ? TEST_BYTES : 0,
            unsynced: effective ? 0 : TEST_BYTES,
          }));
        },
      },
    ],
  };

  async usage(): Promise<readonly NodeUsage[]> {
    this.recordCall('usage');
    return this.nodes.filter(({ running }) => running).map((node) => node.usage());
  }

  async copyDriverOutput(folder: string) {
    this.recordCall('copyDriverOutput');
    if (this.script.writesOutput) writeFileSync(join(folder, '0-exec-1700000000'), 'n 0\n');
  }

  async log(_node: Node) {
    this.recordCall('log');
    return this.script.log ?? `ready "dqlite_version":${this.version}\n`;
  }

  async down() {
    this.recordCall('down');
    this.isDown = true;
  }

  /** Begins the workload, and schedules the rest of the script. */
  private beginWorkload(): void {
    const { beginsAfterMs, driver, at } = this.script;
    const { afterMs, code = 0, killedForMemory = false } = driver ?? {};
    if (beginsAfterMs === null) {
      if (afterMs !== undefined) this.schedule(afterMs, () => this.endDriver(code));
      return;
    }
    this.schedule(beginsAfterMs, () => {
      this.firstWriteAtMs = this.clock.nowMs();
    });
    const endsAfterMs = afterMs ?? this.spec.durationS * 1000 + 50;
    if (driver) this.schedule(beginsAfterMs + endsAfterMs, () => this.endDriver(code, killedForMemory));
    for (const [ms, action] of at) this.schedule(beginsAfterMs + ms, () => action(this));
  }

  private schedule(ms: number, action: () => void): void {
    this.clock.sleep(ms).then(action);
  }

  private replaceIfLeader(node: ScriptedNode): void {
    if (this.leader !== node || !(node.effective || node === this.driver.node)) return;
    this.setLeader(null);
    this.electSoon(node);
  }

  private electSoon(excludedNode: ScriptedNode): void {
    if (!this.script.elects) return;
    this.schedule(ELECTION_MS, () => {
      const next = this.nodes.find((other) => other !== excludedNode && other.isResponsive);
      if (next && !this.leader) this.setLeader(next.name);
    });
  }

  /** Records a call, and throws if the script lists the method in `failing`. */
  private recordCall(method: Method, ...details: unknown[]): void {
    if (details.length > 0) this.calls.push([method, ...details].join(' '));
    if (this.isDown) this.callsWhenDown.push(method);
    const isStart = this.firstWriteAtMs === null && method === 'start';
    if (isStart && !this.nodes.every((node) => !node.running || this.hasJoined(node)))
      this.startedTooEarly.push(details.join(' '));
    const error = this.script.failing[method];
    if (error) throw error;
  }
}
