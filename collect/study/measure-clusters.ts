import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import { rethrowBugs } from '../../src/common/environment-error.js';
import type { Failure } from '../../src/vocabulary/failures.js';
import { readLogs, writeLogs } from '../capture/logs.js';
import type { Measurement } from '../faults/parts/fault.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { System } from '../model/system.js';
import { hostCpu, otherCpuShare, ownCpuNs } from '../observe/host-cpu.js';
import { contendedCores, shortPeriodMs } from './cpu-faults.js';
import { type HeldFault, prepareFault } from './faults.js';
import { findLeader, findRoles, type Roles } from './members.js';
import { type Kind, type Setting, type Study, severityOf, type UsualUse } from './settings.js';
import { startSlicedLoad } from './sliced-load.js';
import type { SliceRunner, Turn } from './turns.js';
import { cpuNsOf, type MeasuredSlice, withUse } from './usage.js';
import { type LoadedCluster, warmUpBeforeFaults, warmUpWithFaults } from './warm-up.js';

/** What a setting came to in one trial. */
export interface Outcome {
  readonly setting: Setting;
  readonly severity: number | null;
  readonly roles: Roles;
  readonly target: Node | undefined;
  readonly turns: readonly Turn<MeasuredSlice>[];
  readonly evidence: readonly Measurement[];
  readonly failure?: { readonly kind: Failure; readonly reason: string } | undefined;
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

export interface ClusterWithSettings {
  readonly name: string;
  readonly cluster: Cluster;
  readonly settings: readonly Setting[];
}

type Loaded = ClusterWithSettings & LoadedCluster;

/** A configuration on its cluster. `run` holds its fault for one slice, and `load` leaves that to the caller. */
export interface PreparedRun extends SliceRunner<MeasuredSlice> {
  readonly on: Loaded;
  readonly target: Node | undefined;
  readonly severity: number | null;
  fault?: HeldFault;
  failure?: Outcome['failure'];
  load(kind: Kind, ms: number): Promise<MeasuredSlice>;
}

/** Puts the load on the runs, and returns the slices of each. */
export type Schedule = (runs: readonly PreparedRun[]) => Promise<[SliceRunner, Turn<MeasuredSlice>[]][]>;

const warmUpKindOf = ({ can }: System): Kind => (can('reads') ? 'read' : 'write');

/** Finds out what a healthy cluster uses. */
export async function measureUsualUse(
  clusters: readonly ClusterWithSettings[],
  options: MeasureOptions,
): Promise<UsualUse> {
  const loaded = await allOrFirstError(clusters.map((cluster) => startLoad(cluster, options)));
  const usual = await warmUpBeforeFaults(loaded, warmUpKindOf(options.system), true);
  for (const { load, name } of loaded) await load.end(await made(join(options.folder, name)));
  return usual;
}

/** Stores the keys, warms up, injects the faults, follows the schedule, and checks that each cluster is still what it should be. */
export async function measureClusters(
  clusters: readonly ClusterWithSettings[],
  schedule: Schedule,
  options: MeasureOptions,
): Promise<Outcome[]> {
  const loaded = await allOrFirstError(clusters.map((cluster) => startLoad(cluster, options)));
  const runs = await allOrFirstError(
    loaded.flatMap((cluster) => cluster.settings.map((setting) => prepareRun(setting, cluster, options))),
  );
  const faults = runs.flatMap(({ fault }) => fault ?? []);
  const measure = async () => {
    await warmUpBeforeFaults(loaded, warmUpKindOf(options.system), false);
    await Promise.all(runs.map((run) => run.fault?.begin().catch((error) => failInjection(run, error))));
    await warmUpWithFaults(loaded, warmUpKindOf(options.system));
    const before = await readCpu(loaded, faults);
    const slices = await schedule(runs.filter(({ failure }) => !failure));
    const after = await readCpu(loaded, faults);
    const otherCpuFraction = otherCpuShare(before.host, after.host, after.ownNs - before.ownNs);
    return allOrFirstError(
      loaded.map(async (cluster) => {
        const folder = join(options.folder, cluster.name);
        const trouble = await troubleOf(cluster);
        const outcomeOf = async (run: PreparedRun): Promise<Outcome> => {
          const turns = slices.flatMap(([runner, own]) => (runner === run ? own : []));
          const evidence = (await run.fault?.measure()) ?? [];
          const failure = run.failure ?? trouble ?? emptyReadsOf(turns);
          return { ...run, roles: cluster.roles, turns, evidence, failure, otherCpuFraction, folder };
        };
        const outcomes = await Promise.all(runs.filter(({ on }) => on === cluster).map(outcomeOf));
        await cluster.load.end(await made(join(folder, 'results')));
        await writeLogs(await made(join(folder, 'logs')), await readLogs(cluster.cluster));
        return outcomes;
      }),
    );
  };
  const outcomes = await measure().catch(async (error: unknown) => {
    await Promise.allSettled(faults.map((fault) => fault.end()));
    throw error;
  });
  // a fault that cannot be lifted fails the trial, so that no later cluster inherits it
  await allOrFirstError(faults.map((fault) => fault.end()));
  return outcomes.flat();
}

async function readCpu(loaded: readonly Loaded[], faults: readonly HeldFault[]) {
  const ofFaults = await Promise.all(faults.map((fault) => fault.cpuNs()));
  const ofClusters = await cpuNsOf(loaded.map(({ cluster }) => cluster));
  const host = (await loaded[0]?.cluster.hostCpu?.()) ?? hostCpu();
  return { host, ownNs: ofFaults.reduce((sum, ns) => sum + ns, ofClusters + ownCpuNs()) };
}

async function startLoad(started: ClusterWithSettings, { system, signal }: MeasureOptions): Promise<Loaded> {
  const load = await startSlicedLoad(started.cluster, signal);
  await load.run({ kind: 'write', workers: 1, ms: 0 }); // returns when the keys are stored
  return { ...started, load, roles: await findRoles(started.cluster, system.can('leader')) };
}

const PERIODS_PER_SLICE = 12;

async function prepareRun(
  setting: Setting,
  on: Loaded,
  { study, release }: MeasureOptions,
): Promise<PreparedRun> {
  const { cluster, roles } = on;
  const { fault, workers } = setting;
  const target = fault && roles[fault.role];
  const severity = fault ? severityOf(fault, study.usual?.[release] ?? {}) : null;
  const cpuPeriodMs =
    study.unbroken && fault?.kind === 'cpu-limit' ? shortPeriodMs(severity ?? 1) : undefined;
  const hogCores = study.unbroken && fault?.kind === 'cpu-contention' ? contendedCores() : undefined;
  const load = (kind: Kind, ms: number) => withUse(cluster, () => on.load.run({ kind, workers, ms }));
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
        hogCores,
      });
  } catch (error) {
    failInjection(prepared, error);
  }
  return prepared;
}

function failInjection(run: PreparedRun, error: unknown): void {
  run.failure = { kind: 'inject_failed', reason: rethrowBugs(error).message };
}

/** Tells why a cluster is no longer what its settings say. */
async function troubleOf({ cluster, roles, settings }: Loaded): Promise<Outcome['failure']> {
  const crashed = settings.flatMap(({ fault }) => (fault?.kind === 'crash' && roles[fault.role]) || []);
  for (const node of cluster.nodes.filter(({ name }) => !crashed.some((one) => one.name === name))) {
    const { running, killedForMemory, exitCode } = await cluster.state(node);
    if (killedForMemory)
      return { kind: 'killed_for_memory', reason: `${node.name} ran out of memory, and was killed` };
    if (!running)
      return { kind: 'wrong_target', reason: `${node.name} ended by itself, with exit code ${exitCode}` };
  }
  if (!roles.leader) return undefined;
  const leader = await findLeader(cluster);
  if (leader?.name === roles.leader.name) return undefined;
  return {
    kind: 'wrong_target',
    reason: `${roles.leader.name} led at the start, and ${leader?.name ?? 'no node'} at the end`,
  };
}

function emptyReadsOf(turns: readonly Turn[]): Outcome['failure'] {
  const count = turns.reduce((sum, { report }) => sum + report.empty_reads, 0);
  if (count === 0) return undefined;
  const reason = `${count} reads found no value, although all keys had been stored. Let read() ask a node that has all acknowledged writes, and give the store room for them`;
  return { kind: 'driver_failed', reason };
}

async function made(folder: string): Promise<string> {
  await mkdir(folder, { recursive: true });
  return folder;
}
