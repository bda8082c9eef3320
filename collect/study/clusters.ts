// Starts and stops the clusters of a trial.

import { join } from 'node:path';
import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { UserError } from '../../src/common/errors.js';
import { readLogs, StartError, writeLogs } from '../capture/logs.js';
import type { Cluster, ClusterSpec } from '../model/cluster.js';
import { CLIENT } from '../model/node.js';
import type { Runtime } from '../model/runtime.js';
import { disksOf } from '../planning/disks.js';
import { KeptClusters } from '../run/kept-clusters.js';
import { faultKindsOf, settingsOf } from './configurations.js';
import { maxWorkers } from './design.js';
import type { ConfiguredCluster, MeasureOptions } from './measure-clusters.js';
import { awaitMembers } from './members.js';

export interface ClusterOptions extends MeasureOptions {
  readonly slots: ClusterSlots;
  readonly seed: number;
  /** Receives the logs of a trial that fails. */
  readonly logFolder: string;
}

export type PlannedCluster = Omit<ConfiguredCluster, 'cluster'>;

/** Starts the clusters, calls `use`, and stops them. After an error, it saves their logs. */
export async function withClusters<T>(
  plans: readonly PlannedCluster[],
  options: ClusterOptions,
  use: (clusters: ConfiguredCluster[]) => Promise<T>,
): Promise<T> {
  const { study, system, slots, signal, logFolder } = options;
  const spec = clusterSpecOf(options);
  const started: Cluster[] = [];
  const start = async (plan: PlannedCluster, slot: number): Promise<ConfiguredCluster> => {
    const cluster = await slots.up(slot, spec);
    started.push(cluster);
    if (system.can('go-client')) await awaitMembers(cluster, study.design.nodes, signal);
    return { ...plan, cluster };
  };

  let isReusable = false;
  try {
    const clusters = await allOrFirstError(plans.map(start));
    const result = await use(clusters);
    requireNoHostLost(started);
    isReusable = true;
    return result;
  } catch (error) {
    if (error instanceof StartError) await writeLogs(logFolder, error.logs);
    await saveLogs(started, logFolder);
    requireNoHostLost(started);
    throw error;
  } finally {
    await Promise.all(started.map((cluster) => cluster.down(isReusable).catch(rethrowBugs)));
  }
}

/**
 * Has a numbered slot for each cluster that runs at the same time. A cluster always gets new nodes, but may
 * reuse the network of the previous cluster in its slot.
 */
export class ClusterSlots {
  private readonly slots: KeptClusters[] = [];

  constructor(private readonly runtime: Pick<Runtime, 'up'>) {}

  up(slot: number, spec: ClusterSpec): Promise<Cluster> {
    this.slots[slot] ??= new KeptClusters({ up: (nextSpec) => this.runtime.up({ ...nextSpec, job: slot }) });
    return this.slots[slot].up(spec, 'renewed');
  }

  /** Leaves the machine to the next cluster in the first slot. */
  async killOtherNodes(): Promise<void> {
    await allOrFirstError(this.slots.slice(1).map((slot) => slot.killNodes()));
  }

  async end(): Promise<void> {
    await Promise.all(this.slots.map((slot) => slot.end().catch(rethrowBugs)));
  }
}

function clusterSpecOf({ study, system, release, seed, signal }: ClusterOptions): ClusterSpec {
  const design = study.design;
  // each slice later chooses its own operation type, number of workers and duration
  const workload = 'reads';
  const workers = maxWorkers(design);
  const durationS = 1;
  const { nodeSettings, client: settings } = settingsOf(system, study);
  return {
    workload,
    workers,
    durationS,
    nodeSettings,
    ...disksOf({ faults: [], comparedFaults: faultKindsOf(system, study), nodeSettings }),
    release,
    driver: CLIENT,
    load: {
      workload,
      workers,
      durationS,
      settings,
      ratePerS: null,
      seed,
      isSliced: true,
      skipsPreload: design.preload === false,
    },
    signal,
  };
}

async function saveLogs(clusters: readonly Cluster[], logFolder: string): Promise<void> {
  for (const [index, cluster] of clusters.entries())
    await writeLogs(join(logFolder, `cluster${index + 1}`), await readLogs(cluster));
}

/** The effect of a lost host on a run must not be stored as the effect of the run's fault. */
function requireNoHostLost(clusters: readonly Cluster[]): void {
  for (const cluster of clusters) {
    const reason = cluster.whyHostLost?.();
    if (reason) throw new UserError(reason);
  }
}
