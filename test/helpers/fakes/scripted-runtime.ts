import { parsePackageVersions } from '../../../collect/image/build.js';
import type { Cluster, ClusterSpec } from '../../../collect/model/cluster.js';
import type { Runtime } from '../../../collect/model/runtime.js';
import type { Surroundings } from '../../../collect/run/surroundings.js';
import { FakeClock } from './fake-clock.js';
import { type Script, ScriptedCluster } from './scripted-cluster.js';

/** Each new cluster follows the next script. Once the scripts run out, the final one is repeated. */
export class ScriptedRuntime implements Runtime {
  readonly name = 'process';
  readonly clock = new FakeClock();
  readonly clusters: ScriptedCluster[] = [];
  readonly surroundings = scriptedSurroundings(this.clock, () => this.cluster);
  whyUnavailable: Runtime['whyUnavailable'] = async () => undefined;
  cleanupCount = 0;
  private startCount = 0;

  constructor(private readonly scripts: readonly (Script | Error)[]) {}

  async prepare() {
    return { ...parsePackageVersions(''), image_id: null, docker_version: null, compose_version: null };
  }

  async up(spec: ClusterSpec): Promise<ScriptedCluster> {
    const script = this.scripts[Math.min(this.startCount++, this.scripts.length - 1)]!;
    if (script instanceof Error) throw script;
    const cluster = new ScriptedCluster(this.clock, spec, script);
    this.clusters.push(cluster);
    return cluster;
  }

  async removeLeftovers() {
    this.cleanupCount += 1;
    return [];
  }

  get cluster(): ScriptedCluster {
    return this.clusters.at(-1)!;
  }
}

/**
 * Lets the clusters of a runtime serve several runs, as those in containers do. Each run follows the runtime's next script.
 * @returns a list to which each run adds the number of its set of nodes. Runs with the same number have shared their nodes
 */
export function reuseNodes(runtime: ScriptedRuntime): readonly number[] {
  const nodeSets: number[] = [];
  let nodeSet = 0;
  const startScript = runtime.up.bind(runtime);
  const nextRun = async (spec: ClusterSpec): Promise<Cluster> => {
    const cluster = await startScript(spec);
    nodeSets.push(nodeSet);
    // the collector copies a cluster by spreading it, which would leave out the methods of a class
    const methods = Object.entries(Object.getOwnPropertyDescriptors(ScriptedCluster.prototype)).flatMap(
      ([name, { value }]) => (typeof value === 'function' ? [[name, value.bind(cluster)]] : []),
    );
    return {
      ...cluster,
      ...Object.fromEntries(methods),
      withLoad: () => nextRun(spec),
      async renew() {
        nodeSet += 1;
      },
    };
  };
  const up = (spec: ClusterSpec) => {
    nodeSet += 1;
    return nextRun(spec);
  };
  Object.assign(runtime, { up });
  return nodeSets;
}

/** Replaces `realSurroundings` in tests. */
function scriptedSurroundings(clock: FakeClock, current: () => ScriptedCluster): Surroundings {
  /** Pretends that the collector uses a tenth of a core. */
  const ownCpuNs = () => 0.1 * clock.elapsedMs() * 1e6;
  return {
    clock,
    clusterApi: {
      haveJoined: async (nodes) => nodes.every(({ name }) => current().hasJoined(current().node(name))),
      clientStartMs: async () => {
        const { firstWriteAtMs, script } = current();
        return firstWriteAtMs === null ? undefined : firstWriteAtMs + script.clientAheadMs;
      },
      workloadHasBegun: async () => current().firstWriteAtMs !== null,
      countRows: async (leader, driver) => {
        const cluster = current();
        if (!leader || leader === driver || !cluster.hasQuorum) return undefined;
        const [count, ...laterCounts] = cluster.script.rowCounts;
        if (laterCounts.length > 0) cluster.script.rowCounts = laterCounts;
        return count;
      },
      transferLeadership: async (_cluster, leader, targets) => {
        if (leader !== current().driver.node) return false;
        const next = current().nodes.find(
          (one) => one !== leader && !targets.includes(one) && one.isResponsive,
        );
        if (next) current().setLeader(next.name);
        return next !== undefined;
      },
      knowsLeader: async (node) => current().node(node.name).isResponsive && current().leader !== null,
      agreeOnLeader: async (nodes) =>
        current().leader !== null && nodes.every(({ name }) => current().node(name).isResponsive),
    },
    membership: {
      leaderOf: async () => current().leader ?? undefined,
      transfer: async (_nodes, to) => current().transfer(to),
      remove: async (_nodes, node) => {
        const faultsTakeEffect = current().script.effective;
        current().node(node.name).isVoter = !faultsTakeEffect;
        return 7n; // an arbitrary id of the removed node
      },
      add: async (_nodes, node) => {
        current().node(node.name).isVoter = true;
      },
      isVoter: async (_nodes, node) => current().node(node.name).isVoter,
      knowsLeader: async (node) => current().node(node.name).isResponsive,
    },
    watchLeader: (_nodes, onChange) => {
      const cluster = current();
      cluster.leaderChanged = onChange;
      if (cluster.leader) onChange(cluster.leader);
      return () => {
        cluster.leaderChanged = () => {};
      };
    },
    hostCpu: () => {
      const { usedNs, totalNs } = current().hostCpuTime(current().script.others);
      return { usedNs: usedNs + ownCpuNs(), totalNs };
    },
    ownCpuNs,
  };
}
