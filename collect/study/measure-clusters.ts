import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { readLogs, writeLogs } from '../capture/logs.js';
import type { Measurement } from '../faults/parts/fault.js';
import type { Cluster } from '../model/cluster.js';
import type { SliceOrder } from '../model/load.js';
import type { Node } from '../model/node.js';
import { voterCountOf } from '../model/node-roles.js';
import type { System } from '../model/system.js';
import { hostCpu, otherCpuFractionBetween, ownCpuNs } from '../observe/host-cpu.js';
import {
  designOf,
  type NormalUsage,
  type OperationType,
  type Study,
  type StudyConfiguration,
  severityOf,
} from './configurations.js';
import { shortPeriodMs } from './cpu-faults.js';
import { type EndState, endStateOf } from './end-state.js';
import { type HeldFault, prepareFault } from './faults.js';
import type { Slice, SliceRunner } from './interleave.js';
import { findRoles, type Roles } from './members.js';
import { startSlicedLoad } from './sliced-load.js';
import { cpuNsOf, type MeasuredSlice, withUse } from './usage.js';
import { type LoadedCluster, warmUpBeforeFaults, warmUpWithFaults } from './warm-up.js';

/** What a setting came to in one trial. */
export interface MeasuredRun extends EndState {
  readonly setting: StudyConfiguration;
  readonly severity: number | null;
  readonly roles: Roles;
  readonly target: Node | undefined;
  readonly turns: readonly Slice<MeasuredSlice>[];
  readonly evidence: readonly Measurement[];
  /** How its fault was injected. */
  readonly injector?: string | undefined;
  /** The CPUs to which it was confined. */
  readonly cpus?: string | undefined;
  readonly otherCpuFraction: number | null;
  /** Has the folders `results` and `logs` of its cluster. */
  readonly folder: string;
}

export interface MeasureOptions {
  readonly study: Study;
  readonly system: System;
  readonly release: string;
  readonly folder: string;
  readonly signal: AbortSignal;
}

export interface ConfiguredCluster {
  readonly name: string;
  readonly cluster: Cluster;
  readonly settings: readonly StudyConfiguration[];
}

type Loaded = ConfiguredCluster & LoadedCluster;

/** A configuration on its cluster. `run` holds its fault for one slice, and `load` leaves that to the caller. */
export interface PreparedRun extends SliceRunner<MeasuredSlice> {
  readonly on: Loaded;
  readonly target: Node | undefined;
  readonly severity: number | null;
  fault?: HeldFault;
  failure?: MeasuredRun['failure'];
  load(kind: SliceOrder['kind'], ms: number): Promise<MeasuredSlice>;
}

/** Puts the load on the runs, and returns the slices of each. */
export type Schedule = (runs: readonly PreparedRun[]) => Promise<[SliceRunner, Slice<MeasuredSlice>[]][]>;

const warmUpKindOf = ({ can }: System): OperationType => (can('reads') ? 'read' : 'write');

/** Finds out what a healthy cluster uses. */
export async function measureNormalUsage(
  clusters: readonly ConfiguredCluster[],
  options: MeasureOptions,
): Promise<NormalUsage> {
  const loaded = await allOrFirstError(clusters.map((cluster) => startLoad(cluster, options)));
  const usual = await warmUpBeforeFaults(loaded, warmUpKindOf(options.system), designOf(options.study), true);
  for (const { load, name } of loaded) await load.end(await made(join(options.folder, name)));
  return usual;
}

/** Stores the keys, warms up, injects the faults, follows the schedule, and checks that each cluster is still what it should be. */
export async function measureClusters(
  clusters: readonly ConfiguredCluster[],
  schedule: Schedule,
  options: MeasureOptions,
): Promise<MeasuredRun[]> {
  const loaded = await allOrFirstError(clusters.map((cluster) => startLoad(cluster, options)));
  const runs = await allOrFirstError(
    loaded.flatMap((cluster) => cluster.settings.map((setting) => prepareRun(setting, cluster, options))),
  );
  const faults = runs.flatMap(({ fault }) => fault ?? []);
  const design = designOf(options.study);
  const measure = async () => {
    await warmUpBeforeFaults(loaded, warmUpKindOf(options.system), design, false);
    await Promise.all(runs.map((run) => run.fault?.begin().catch((error) => failInjection(run, error))));
    await warmUpWithFaults(loaded, warmUpKindOf(options.system), design);
    const before = await readCpu(loaded, faults);
    const slices = await schedule(runs.filter(({ failure }) => !failure));
    const after = await readCpu(loaded, faults);
    const otherCpuFraction = otherCpuFractionBetween(before.host, after.host, after.ownNs - before.ownNs);
    const finishing = loaded.map(async (cluster) => {
      const folder = join(options.folder, cluster.name);
      const outcomes = await finishCluster(
        cluster,
        runs.filter(({ on }) => on === cluster),
        new Map(slices),
        folder,
      );
      return outcomes.map((outcome) => ({
        ...outcome,
        otherCpuFraction,
        cpus: cluster.cluster.cpus ?? design.cpus,
      }));
    });
    return (await allOrFirstError(finishing)).flat();
  };
  return measure().catch(async (error: unknown) => {
    await Promise.allSettled(faults.map((fault) => fault.end()));
    throw error;
  });
}

/** Takes the evidence, saves the cluster's files into `folder`, and lifts its faults. */
async function finishCluster(
  loaded: Loaded,
  runs: readonly PreparedRun[],
  slices: ReadonlyMap<SliceRunner, Slice<MeasuredSlice>[]>,
  folder: string,
): Promise<Omit<MeasuredRun, 'otherCpuFraction'>[]> {
  const evidence = await Promise.all(runs.map(({ fault }) => fault?.measure()));
  // a fault that cannot be lifted fails the trial, so that no later cluster inherits it
  const liftFaults = () => allOrFirstError(runs.flatMap(({ fault }) => fault?.end() ?? []));
  const endState = await endStateOf(loaded, liftFaults);
  await loaded.load.end(await made(join(folder, 'results')));
  await writeLogs(await made(join(folder, 'logs')), await readLogs(loaded.cluster));
  await liftFaults();
  return runs.map((run, i) => {
    const turns = slices.get(run) ?? [];
    const whyRemoved = run.fault?.whyRemoved();
    const removal = whyRemoved ? ({ kind: 'lift_failed', reason: whyRemoved } as const) : undefined;
    return {
      ...run,
      roles: loaded.roles,
      turns,
      evidence: evidence[i] ?? [],
      injector: run.failure ? undefined : run.fault?.describe(),
      newLeader: endState.newLeader,
      failure: run.failure ?? removal ?? endState.failure ?? emptyReadsOf(turns),
      folder,
    };
  });
}

async function readCpu(loaded: readonly Loaded[], faults: readonly HeldFault[]) {
  const ofFaults = await Promise.all(faults.map((fault) => fault.cpuNs()));
  const ofClusters = await cpuNsOf(loaded.map(({ cluster }) => cluster));
  const containersNs = ofFaults.reduce((sum, ns) => sum + ns, ofClusters);
  const remoteCpu = await loaded[0]?.cluster.hostCpu?.();
  // this program takes no CPU time from another machine
  if (remoteCpu) return { host: remoteCpu, ownNs: containersNs };
  return { host: hostCpu(), ownNs: containersNs + ownCpuNs() };
}

async function startLoad(
  started: ConfiguredCluster,
  { study, system, signal }: MeasureOptions,
): Promise<Loaded> {
  const load = await startSlicedLoad(started.cluster, signal);
  await load.run({ kind: 'write', workers: 1, ms: 0 }); // returns when the keys are stored
  const voters = system.can('go-client') ? voterCountOf(designOf(study).nodes) : undefined;
  return { ...started, load, roles: await findRoles(started.cluster, system.can('leader'), voters) };
}

const PERIODS_PER_SLICE = 12;

async function prepareRun(
  setting: StudyConfiguration,
  on: Loaded,
  { study, release }: MeasureOptions,
): Promise<PreparedRun> {
  const { cluster, roles } = on;
  const { fault, workers } = setting;
  const target = fault && roles[fault.role];
  const severity = fault ? severityOf(fault, study.usual?.[release] ?? {}) : null;
  const cpuPeriodMs =
    study.unbroken && fault?.kind === 'cpu-limit' ? shortPeriodMs(severity ?? 1) : undefined;
  const load = (kind: SliceOrder['kind'], ms: number) =>
    withUse(cluster, () => on.load.run({ kind, workers, ms }));
  const prepared: PreparedRun = {
    setting,
    on,
    target,
    severity,
    load,
    minSliceMs: cpuPeriodMs && PERIODS_PER_SLICE * cpuPeriodMs,
    run: (kind, ms) => prepared.fault?.during(() => load(kind, ms)) ?? load(kind, ms),
  };
  try {
    if (fault && target)
      prepared.fault = await prepareFault(fault, {
        cluster,
        target,
        leader: roles.leader,
        severity: severity ?? 0,
        release,
        cpuPeriodMs,
        hogCores: study.hogCpus,
      });
  } catch (error) {
    failInjection(prepared, error);
  }
  return prepared;
}

function failInjection(run: PreparedRun, error: unknown): void {
  run.failure = { kind: 'inject_failed', reason: rethrowBugs(error).message };
}

function emptyReadsOf(turns: readonly Slice[]): MeasuredRun['failure'] {
  const count = turns.reduce((sum, { report }) => sum + report.empty_reads, 0);
  if (count === 0) return undefined;
  const reason = `${count} reads found no value, although all keys had been stored. Let read() ask a node that has all acknowledged writes, and give the store room for them`;
  return { kind: 'driver_failed', reason };
}

async function made(folder: string): Promise<string> {
  await mkdir(folder, { recursive: true });
  return folder;
}
