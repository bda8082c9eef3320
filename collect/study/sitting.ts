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
import { prepareFault, type SlicedFault } from './faults.js';
import { findLeader, findRoles, type Roles } from './members.js';
import { type Kind, type Setting, type Study, severityOf, type UsualUse } from './settings.js';
import { startSlicedLoad } from './sliced-load.js';
import { type Player, type Turn, takeTurns } from './turns.js';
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

export interface SittingOptions {
  readonly study: Study;
  readonly system: System;
  readonly release: string;
  /** The share of a trial's time that these clusters get. */
  readonly timeShare: number;
  readonly folder: string;
  readonly random: () => number;
  readonly signal: AbortSignal;
  readonly onStage: (stage: string) => void;
}

export interface ClusterWithSettings {
  readonly name: string;
  readonly cluster: Cluster;
  readonly settings: readonly Setting[];
}

type Loaded = ClusterWithSettings & LoadedCluster;

interface Seat extends Player<MeasuredSlice> {
  readonly place: Loaded;
  readonly target: Node | undefined;
  readonly severity: number | null;
  readonly fault: SlicedFault | undefined;
  failure?: Outcome['failure'];
}

/** Lets the settings of clusters that run at the same time take turns: first their reads, then their writes, which change the store. */
export async function measureTogether(
  clusters: readonly ClusterWithSettings[],
  options: SittingOptions,
): Promise<Outcome[]> {
  const { study, release, random, onStage } = options;
  onStage('storing the keys');
  const loaded = await allOrFirstError(clusters.map((one) => startLoad(one, options)));
  const warmUpKind = options.system.can('reads') ? 'read' : 'write';
  const used = await warmUpBeforeFaults(loaded, warmUpKind, !study.usual?.[release]);
  // all trials have the limits of the first, so that they are trials of one setting
  const usual = study.usual?.[release] ?? used;
  study.usual = { ...study.usual, [release]: usual };
  const faults: SlicedFault[] = [];
  try {
    const seats = await allOrFirstError(
      loaded.flatMap((place) =>
        place.settings.map((setting) => seatOf(setting, place, usual, options, faults)),
      ),
    );
    await warmUpWithFaults(loaded, warmUpKind);
    const readCpu = async () => {
      const ofFaults = await Promise.all(faults.map((one) => one.cpuNs?.() ?? 0));
      const ofClusters = await cpuNsOf(loaded.map(({ cluster }) => cluster));
      const host = (await loaded[0]?.cluster.hostCpu?.()) ?? hostCpu();
      return { host, ownNs: ofFaults.reduce((sum, ns) => sum + ns, ofClusters + ownCpuNs()) };
    };
    const before = await readCpu();
    const turnsByKind: Map<Player<MeasuredSlice>, Turn<MeasuredSlice>[]>[] = [];
    for (const kind of ['read', 'write'] as const) {
      onStage(`${kind}s take turns`);
      const players = seats.filter(({ failure }) => !failure);
      turnsByKind.push(
        await takeTurns(players, {
          kind,
          seconds: options.timeShare * study.seconds[kind],
          random,
          sliceMs: study.sliceMs,
        }),
      );
    }
    const after = await readCpu();
    const otherCpuFraction = otherCpuShare(before.host, after.host, after.ownNs - before.ownNs);
    onStage('saving');
    const outcomes = await allOrFirstError(
      loaded.map(async (place) => {
        const folder = join(options.folder, place.name);
        const trouble = await troubleOf(place);
        await place.load.end(await made(join(folder, 'results')));
        await writeLogs(await made(join(folder, 'logs')), await readLogs(place.cluster));
        const outcomeOf = async (seat: Seat): Promise<Outcome> => {
          const turns = turnsByKind.flatMap((all) => all.get(seat) ?? []);
          const evidence = (await seat.fault?.measure()) ?? [];
          const failure = seat.failure ?? trouble ?? emptyReadsOf(turns);
          return { ...seat, roles: place.roles, turns, evidence, failure, otherCpuFraction, folder };
        };
        return Promise.all(seats.filter((seat) => seat.place === place).map(outcomeOf));
      }),
    );
    return outcomes.flat();
  } finally {
    await Promise.all(faults.map((one) => one.end?.().catch(rethrowBugs)));
  }
}

async function startLoad(one: ClusterWithSettings, { system, signal }: SittingOptions): Promise<Loaded> {
  const load = await startSlicedLoad(one.cluster, signal);
  await load.run({ kind: 'write', workers: 1, ms: 0 }); // returns when the keys are stored
  return { ...one, load, roles: await findRoles(one.cluster, system.can('leader')) };
}

/** @param faults gets the setting's fault, so that it is ended even if another setting cannot be prepared */
async function seatOf(
  setting: Setting,
  place: Loaded,
  usual: UsualUse,
  { release }: SittingOptions,
  faults: SlicedFault[],
): Promise<Seat> {
  const { cluster, load, roles } = place;
  const target = setting.fault && roles[setting.fault.role];
  const severity = setting.fault ? severityOf(setting.fault, usual) : null;
  let fault: SlicedFault | undefined;
  let failure: Seat['failure'];
  try {
    if (setting.fault && target)
      fault = await prepareFault(setting.fault, { cluster, target, severity: severity ?? 0, release });
  } catch (error) {
    failure = { kind: 'inject_failed', reason: rethrowBugs(error).message };
  }
  if (fault) faults.push(fault);
  const play = (kind: Kind, ms: number) => {
    const slice = () => withUse(cluster, () => load.run({ kind, workers: setting.workers, ms }));
    return fault ? fault.during(slice) : slice();
  };
  return { setting, place, target, severity, fault, failure, play };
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
