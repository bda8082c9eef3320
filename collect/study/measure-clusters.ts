import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import { readLogs, writeLogs } from '../capture/logs.js';
import type { Measurement } from '../faults/parts/fault.js';
import type { Cluster } from '../model/cluster.js';
import { CLIENT_NODE, type Node } from '../model/node.js';
import { voterCountOf } from '../model/node-roles.js';
import type { System } from '../model/system.js';
import { type HostCpu, hostCpu, otherCpuFractionBetween, ownCpuNs } from '../observe/host-cpu.js';
import type { CpuUse, NormalUsage, OperationType, Study, StudyConfiguration } from './configurations.js';
import { type Design, workloadOf } from './design.js';
import { type EndState, endStateOf } from './end-state.js';
import type { HeldFault } from './faults.js';
import type { Slice, SliceRunner } from './interleave.js';
import { findRoles, type Roles } from './members.js';
import { beginFault, type PreparedRun, prepareRun } from './prepare-run.js';
import { type StoringListener, startSlicedLoad } from './sliced-load.js';
import { cpuNsOf, type MeasuredSlice, withUse } from './usage.js';
import { type LoadedCluster, warmUpBeforeFaults, warmUpWithFaults } from './warm-up.js';

/** The result of one configuration in one trial. */
export interface MeasuredRun extends EndState {
  readonly configuration: StudyConfiguration;
  readonly severity: number | null;
  readonly roles: Roles;
  readonly target: Node | undefined;
  readonly slices: readonly Slice<MeasuredSlice>[];
  readonly evidence: readonly Measurement[];
  /** How its fault was injected. */
  readonly injector?: string | undefined;
  /** The CPUs to which it was confined. */
  readonly cpus?: string | undefined;
  readonly otherCpuFraction: number | null;
  /** Contains the folders `results` and `logs` of its cluster. */
  readonly folder: string;
}

export interface MeasureOptions {
  readonly study: Study;
  readonly system: System;
  readonly release: string;
  readonly folder: string;
  readonly signal: AbortSignal;
  readonly onStoring: StoringListener;
}

export interface ConfiguredCluster {
  readonly name: string;
  readonly cluster: Cluster;
  readonly configurations: readonly StudyConfiguration[];
}

/** Its load generator is running, and has stored all keys. */
type ReadyCluster = ConfiguredCluster & LoadedCluster;

export type SlicesByRun = Map<SliceRunner, Slice<MeasuredSlice>[]>;

/** Applies the load to the runs: it decides in which order, and for how long. */
export type Schedule = (runs: readonly PreparedRun[]) => Promise<SlicesByRun>;

interface ScheduleResult {
  readonly slicesByRun: SlicesByRun;
  /** The fraction of the host's CPU time that other programs used meanwhile. */
  readonly otherCpuFraction: number | null;
}

/** Measures the configurations of clusters that have just started. */
export async function measureClusters(
  started: readonly ConfiguredCluster[],
  schedule: Schedule,
  options: MeasureOptions,
): Promise<MeasuredRun[]> {
  const design = options.study.design;
  const warmUpType = warmUpOperationType(options);
  const clusters = await allOrFirstError(started.map((cluster) => startLoad(cluster, options)));
  const runs = await prepareRuns(clusters, options);
  try {
    await warmUpBeforeFaults(clusters, warmUpType, design, false);
    await Promise.all(runs.map(beginFault));
    await warmUpWithFaults(clusters, warmUpType, design);
    const result = await followSchedule(schedule, clusters, runs);
    const measured = await allOrFirstError(
      clusters.map((cluster) => finishCluster(cluster, runs, result, options)),
    );
    return measured.flat();
  } catch (error) {
    await Promise.allSettled(faultsOf(runs).map((fault) => fault.end()));
    throw error;
  }
}

const CPU_USE_MS = 1500;

/** Measures the CPU time and memory that a healthy cluster uses. */
export async function measureNormalUsage(
  started: ConfiguredCluster,
  options: MeasureOptions,
): Promise<NormalUsage> {
  const { study, system, folder } = options;
  const ready = await startLoad(started, options);
  const normalUsage = await warmUpBeforeFaults([ready], warmUpOperationType(options), study.design, true);
  if (study.sharedCpus && study.kind !== 'read' && system.can('peers'))
    normalUsage.underWrites = await measureCpuUse(ready, study.design);
  await endLoad(ready, join(folder, ready.name));
  return normalUsage;
}

async function measureCpuUse({ cluster, load }: ReadyCluster, { client, workers }: Design): Promise<CpuUse> {
  const kind = client.mix ? workloadOf(client.mix) : 'write';
  const { use } = await withUse(cluster, () => load.run({ kind, workers, ms: CPU_USE_MS }));
  const nodes = cluster.nodes.reduce((sum, node) => sum + (use.coresOf(node) ?? 0), 0);
  return { nodes, others: use.serverCores - nodes + (use.coresOf(CLIENT_NODE) ?? 0) };
}

function warmUpOperationType({ system, study }: MeasureOptions): OperationType {
  return system.can('reads') && study.design.preload !== false ? 'read' : 'write';
}

async function startLoad(started: ConfiguredCluster, options: MeasureOptions): Promise<ReadyCluster> {
  const { study, system, signal, onStoring } = options;
  const load = await startSlicedLoad(started.cluster, signal, onStoring);
  await load.run({ kind: 'write', workers: 1, ms: 0 }); // returns when the keys are stored
  onStoring(undefined);
  const voterCount = system.can('go-client') ? voterCountOf(study.design.nodes) : undefined;
  const roles = await findRoles(started.cluster, system.can('leader'), voterCount);
  await pinNodes(started.cluster, roles, study);
  return { ...started, load, roles };
}

/** Pinning changes a node's speed by itself. So a node that pinned hogs will hit is pinned in every run. */
async function pinNodes(cluster: Cluster, roles: Roles, study: Study): Promise<void> {
  const { pinned } = study.design;
  if (!pinned || study.without.includes('cpu-contention-pinned')) return;
  for (const node of [...cluster.nodes, cluster.driver.node]) {
    const role = (['leader', 'follower', 'node'] as const).find((name) => roles[name]?.name === node.name);
    const cpus = (role && pinned[role]) ?? pinned.others;
    if (cpus !== undefined) await cluster.pin(node, cpus);
  }
}

function prepareRuns(
  clusters: readonly ReadyCluster[],
  { study, release }: MeasureOptions,
): Promise<PreparedRun[]> {
  const pendingRuns = clusters.flatMap((cluster) =>
    cluster.configurations.map((configuration) => prepareRun(configuration, cluster, study, release)),
  );
  return allOrFirstError(pendingRuns);
}

async function followSchedule(
  schedule: Schedule,
  clusters: readonly ReadyCluster[],
  runs: readonly PreparedRun[],
): Promise<ScheduleResult> {
  const before = await readCpuTimes(clusters, faultsOf(runs));
  const slicesByRun = await schedule(runs.filter((run) => !run.failure));
  const after = await readCpuTimes(clusters, faultsOf(runs));
  const otherCpuFraction = otherCpuFractionBetween(before.host, after.host, after.ownNs - before.ownNs);
  return { slicesByRun, otherCpuFraction };
}

/** Returns the CPU time of the whole host so far, and the part of it that the study has used. */
async function readCpuTimes(
  clusters: readonly ReadyCluster[],
  faults: readonly HeldFault[],
): Promise<{ host: HostCpu; ownNs: number }> {
  const faultTimesNs = await Promise.all(faults.map((fault) => fault.cpuNs()));
  const clustersNs = await cpuNsOf(clusters.map(({ cluster }) => cluster));
  const containersNs = faultTimesNs.reduce((sum, ns) => sum + ns, clustersNs);
  const remoteCpu = await clusters[0]?.cluster.hostCpu?.();
  // this program takes no CPU time from another machine
  if (remoteCpu) return { host: remoteCpu, ownNs: containersNs };
  return { host: hostCpu(), ownNs: containersNs + ownCpuNs() };
}

/** Collects the evidence of a cluster's faults, checks its nodes, saves its files, and lifts the faults. */
async function finishCluster(
  ready: ReadyCluster,
  allRuns: readonly PreparedRun[],
  { slicesByRun, otherCpuFraction }: ScheduleResult,
  options: MeasureOptions,
): Promise<MeasuredRun[]> {
  const { cluster, roles } = ready;
  const runs = allRuns.filter((run) => run.cluster === cluster);
  const folder = join(options.folder, ready.name);
  // a fault that cannot be lifted fails the trial, so that no later cluster inherits it
  const liftFaults = () => allOrFirstError(faultsOf(runs).map((fault) => fault.end()));

  const evidence = await Promise.all(runs.map((run) => run.fault?.measure()));
  const endState = await endStateOf(ready, liftFaults);
  await endLoad(ready, join(folder, 'results'));
  await saveLogs(cluster, join(folder, 'logs'));
  await liftFaults();

  return runs.map((run, index) => {
    const slices = slicesByRun.get(run) ?? [];
    return {
      configuration: run.configuration,
      severity: run.severity,
      target: run.target,
      roles,
      slices,
      evidence: evidence[index] ?? [],
      injector: run.failure ? undefined : run.fault?.describe(),
      newLeader: endState.newLeader,
      failure: run.failure ?? removedLimitFailure(run) ?? endState.failure ?? emptyReadsFailure(slices),
      cpus: cluster.cpus ?? options.study.design.cpus,
      otherCpuFraction,
      folder,
    };
  });
}

export async function endLoad({ load }: Pick<LoadedCluster, 'load'>, resultsFolder: string): Promise<void> {
  await mkdir(resultsFolder, { recursive: true });
  await load.end(resultsFolder);
}

async function saveLogs(cluster: Cluster, logFolder: string): Promise<void> {
  await mkdir(logFolder, { recursive: true });
  await writeLogs(logFolder, await readLogs(cluster));
}

function faultsOf(runs: readonly PreparedRun[]): HeldFault[] {
  return runs.map((run) => run.fault).filter((fault) => fault !== undefined);
}

function removedLimitFailure(run: PreparedRun): MeasuredRun['failure'] {
  const reason = run.fault?.whyRemoved();
  return reason ? { kind: 'lift_failed', reason } : undefined;
}

function emptyReadsFailure(slices: readonly Slice[]): MeasuredRun['failure'] {
  const count = slices.reduce((sum, { report }) => sum + report.empty_reads, 0);
  if (count === 0) return undefined;
  const reason =
    `${count} reads found no value, although all keys had been stored. ` +
    'Let read() ask a node that has all acknowledged writes, and give the store room for them';
  return { kind: 'driver_failed', reason };
}
