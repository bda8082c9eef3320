import { rethrowBugs } from '../../src/common/environment-error.js';
import { WORKLOADS } from '../../src/vocabulary/workloads.js';
import { type Cluster, type ClusterSpec, runningNodes } from '../model/cluster.js';
import type { Runtime } from '../model/runtime.js';
import type { ClusterUse } from '../planning/cluster-use.js';

/** Starts a cluster for each run, or reuses the cluster of the previous run if it is intact and has the right nodes. */
export class KeptClusters {
  private kept: { key: string; cluster: Cluster; needsNewNodes?: true } | undefined;

  constructor(private readonly runtime: Pick<Runtime, 'up'>) {}

  async up(spec: ClusterSpec, use: ClusterUse): Promise<Cluster> {
    const key = clusterKey(spec);
    const canReuse = use !== 'exclusive' && this.kept?.key === key;
    const reused = canReuse ? await this.reuse(spec, use) : undefined;
    if (!reused) await this.end();
    const cluster = reused ?? (await this.runtime.up(spec));
    const isReusable = cluster.withLoad !== undefined;
    if (!isReusable) return cluster;
    const down = async (keepForNextRun?: boolean) => {
      if (keepForNextRun) this.kept = { key, cluster };
      else await cluster.down();
    };
    return { ...cluster, down };
  }

  /** Makes the next run start with new nodes. If two blocks used the same nodes, their results would not be independent. */
  beginBlock(): void {
    if (this.kept) this.kept.needsNewNodes = true;
  }

  /** Frees the CPU time and memory of the kept nodes. Their network and disks stay, if new nodes can use them. */
  async killNodes(): Promise<void> {
    const cluster = this.kept?.cluster;
    if (!this.kept || !cluster?.renew) return this.end();
    this.kept.needsNewNodes = true;
    const nodes = await runningNodes(cluster);
    await Promise.all(nodes.map((node) => cluster.signal(node, 'SIGKILL')));
  }

  async end(): Promise<void> {
    const previous = this.kept;
    this.kept = undefined;
    await previous?.cluster.down();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.end();
  }

  private async reuse({ load }: ClusterSpec, use: ClusterUse): Promise<Cluster | undefined> {
    const { cluster, needsNewNodes } = this.kept!;
    const needsRenewal = use === 'renewed' || needsNewNodes;
    if (needsRenewal && !cluster.renew) return undefined;
    try {
      if (needsRenewal) await cluster.renew!();
      const reused = await cluster.withLoad!(load!);
      this.kept = undefined;
      return reused;
    } catch (error) {
      rethrowBugs(error); // the old cluster does not answer, so a new one replaces it
      return undefined;
    }
  }
}

/** Returns a key for the settings that a kept cluster cannot change. Runs with the same key can use the same cluster. */
function clusterKey(spec: ClusterSpec): string {
  const { release, workload, nodeSettings, load } = spec;
  const disks = [spec.volumeMB, spec.cutsPower, spec.delaysFlushes];
  const clientSettings = [load?.settings.release, load?.settings.tcp_retries2];
  return JSON.stringify([release, WORKLOADS[workload].program, nodeSettings, disks, ...clientSettings]);
}
