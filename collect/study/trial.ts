import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { allOrFirstError } from '../../src/common/all-or-first-error.js';
import { counted } from '../../src/common/counted.js';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { UserError } from '../../src/common/errors.js';
import { groupBy } from '../../src/common/group.js';
import { shuffled } from '../../src/common/random.js';
import { readLogs, StartError, writeLogs } from '../capture/logs.js';
import type { Cluster, ClusterSpec } from '../model/cluster.js';
import { CLIENT } from '../model/node.js';
import type { Runtime } from '../model/runtime.js';
import { KeptClusters } from '../run/kept-clusters.js';
import {
  configurationsOf,
  designOf,
  type NormalUsage,
  type Study,
  type StudyConfiguration,
} from './configurations.js';
import { clientSettingsOf, maxWorkers } from './design.js';
import type { Undisturbed } from './disturbed.js';
import { interleave } from './interleave.js';
import {
  type ConfiguredCluster,
  type MeasuredRun,
  type MeasureOptions,
  measureClusters,
  measureNormalUsage,
  type Schedule,
} from './measure-clusters.js';
import { awaitMembers } from './members.js';
import { runUnbroken } from './unbroken-run.js';

/** The clusters that run side by side. Each gets new nodes, but may use the network of the one before it in its slot. */
export class ClusterSlots {
  private readonly kept: KeptClusters[] = [];

  constructor(private readonly runtime: Pick<Runtime, 'up'>) {}

  up(job: number, spec: ClusterSpec): Promise<Cluster> {
    this.kept[job] ??= new KeptClusters({ up: (one) => this.runtime.up({ ...one, job }) });
    return this.kept[job].up(spec, 'renewed');
  }

  async end(fromSlot = 0): Promise<void> {
    await Promise.all(this.kept.slice(fromSlot).map((one) => one.end().catch(rethrowBugs)));
  }
}

export interface TrialOptions extends MeasureOptions {
  readonly slots: ClusterSlots;
  readonly seed: number;
  readonly random: () => number;
  /** Gets the logs of a trial that fails. */
  readonly logFolder: string;
  readonly undisturbed: Undisturbed;
  readonly onStage: (stage: string) => void;
  /** Called after the interleaved runs, and after each unbroken run. */
  readonly onDone: (step: 'interleaved' | 'unbroken') => void;
}

/** A fault has killed a node or replaced the leader, which spoils the other configurations on its cluster. */
class SharedClusterChanged extends Error {}

type PlannedCluster = Omit<ConfiguredCluster, 'cluster'>;

export function findNormalUsage(options: TrialOptions): Promise<NormalUsage> {
  options.onStage('measuring normal CPU and memory use');
  return withClusters([{ name: 'usual', settings: [] }], options, (clusters) =>
    measureNormalUsage(clusters, options),
  );
}

/**
 * Measures each configuration of a system once, on new clusters.
 * @param jobs how many clusters can be up at a time
 * @throws UserError if a configuration without a fault fails
 */
export async function makeTrial(jobs: number, options: TrialOptions): Promise<MeasuredRun[]> {
  const all = configurationsOf(options.system, options.study, jobs);
  const interleaved = await interleavedRuns(all, jobs, options).catch(async (error: unknown) => {
    if (!(error instanceof SharedClusterChanged)) throw error;
    options.study.isolated = [...(options.study.isolated ?? []), options.release];
    options.onStage('a fault changed the baseline’s cluster, so each fault now gets its own');
    await rm(options.folder, { recursive: true, force: true });
    return interleavedRuns(all, jobs, options);
  });
  options.onDone('interleaved');
  // idle clusters would still take CPU time and memory
  if (plannedUnbrokenRuns(all, options.study).length > 0) await options.slots.end(1);
  return [...interleaved, ...(await unbrokenRuns(all, options))];
}

const slicedKinds = ({ unbroken = [] }: Study) =>
  (['read', 'write'] as const).filter((kind) => !unbroken.includes(kind));

export const interleavedConfigurations = (
  all: readonly StudyConfiguration[],
  study: Study,
): StudyConfiguration[] => all.filter(({ turns }) => slicedKinds(study).some((kind) => turns[kind] > 0));

/** Clusters for which there is no room follow the others, and are not interleaved with them. */
async function interleavedRuns(
  all: readonly StudyConfiguration[],
  jobs: number,
  options: TrialOptions,
): Promise<MeasuredRun[]> {
  const { study, random, onStage } = options;
  const kinds = slicedKinds(study);
  const countSlices = (settings: readonly StudyConfiguration[]) =>
    settings.flatMap(({ turns }) => kinds.map((kind) => turns[kind])).reduce((sum, count) => sum + count, 0);
  const { workers } = designOf(study);
  const isIsolated = study.isolated?.includes(options.release);
  const clusterOf = ({ fault, name, cluster }: StudyConfiguration) => (fault && isIsolated ? name : cluster);
  const waiting = [...groupBy(interleavedConfigurations(all, study), clusterOf)].map(([name, settings]) => ({
    name,
    settings,
  }));
  const outcomes: MeasuredRun[] = [];
  while (waiting.length > 0) {
    // a slot keeps its network and its position in the firewall's rules, so a configuration must not keep its slot
    const batch = shuffled(waiting.splice(0, jobs), random);
    const timeShare = countSlices(batch.flatMap(({ settings }) => settings)) / countSlices(all);
    const schedule: Schedule = async (runs) => {
      const slices = [];
      for (const kind of kinds) {
        onStage(`interleaved ${kind}s`);
        slices.push(
          ...(await interleave(runs, { kind, seconds: timeShare * study.seconds[kind], workers, random })),
        );
      }
      return slices;
    };
    onStage(`starting ${counted(batch.length, 'cluster')}`);
    outcomes.push(...(await options.undisturbed(() => measure(batch, schedule, options))));
  }
  return outcomes;
}

export const plannedUnbrokenRuns = (all: readonly StudyConfiguration[], { unbroken = [] }: Study) =>
  unbroken.flatMap((kind) =>
    all.filter(({ turns }) => turns[kind] > 0).map((setting) => ({ kind, setting })),
  );

/** One cluster at a time, in random order. Two loaded clusters would compete, which changes what a fault costs. */
async function unbrokenRuns(
  all: readonly StudyConfiguration[],
  options: TrialOptions,
): Promise<MeasuredRun[]> {
  const { study, random, onStage } = options;
  const { mix } = designOf(study).client;
  const rarerFraction = mix ? Math.min(mix.read, mix.write) : 1;
  const planned = shuffled(plannedUnbrokenRuns(all, study), random);
  const outcomes: MeasuredRun[] = [];
  for (const [i, { kind, setting }] of planned.entries()) {
    const operations = mix ? 'mixed' : `${kind}s`;
    const order = mix ? 'mixed' : kind;
    onStage(`${operations} ${i + 1} of ${planned.length}, ${setting.name}`);
    const schedule: Schedule = async ([run]) => {
      if (!run) return [];
      const load = () => runUnbroken((ms) => run.load(order, ms), order, study.seconds[kind], rarerFraction);
      return [[run, await (run.fault?.during(load) ?? load())]];
    };
    const cluster = {
      name: `run${i + 1}`,
      settings: [{ ...setting, name: `${setting.name}-${operations}` }],
    };
    outcomes.push(...(await options.undisturbed(() => measure([cluster], schedule, options))));
    options.onDone('unbroken');
  }
  return outcomes;
}

function measure(
  planned: readonly PlannedCluster[],
  schedule: Schedule,
  options: TrialOptions,
): Promise<MeasuredRun[]> {
  return withClusters(planned, options, async (clusters) => {
    const outcomes = await measureClusters(clusters, schedule, options);
    for (const { settings } of planned.filter((plan) => plan.settings.some(({ fault }) => fault))) {
      const healthy = outcomes.filter(({ setting }) => settings.includes(setting) && !setting.fault);
      if (healthy.some((outcome) => outcome.newLeader || outcome.failure)) throw new SharedClusterChanged();
    }
    const { failure } = outcomes.find(({ setting, failure }) => failure && !setting.fault) ?? {};
    if (failure) throw new UserError(`without a fault, ${failure.reason}`);
    return outcomes;
  });
}

async function withClusters<T>(
  planned: readonly PlannedCluster[],
  { study, system, release, slots, seed, signal, logFolder }: TrialOptions,
  use: (clusters: ConfiguredCluster[]) => Promise<T>,
): Promise<T> {
  const design = designOf(study);
  const nodes = { nodeSettings: design.nodes, volumeMB: design.nodes?.volume_MB };
  const work = { workload: 'reads', workers: maxWorkers(design), durationS: 1 } as const;
  const load = { ...work, settings: clientSettingsOf(system, design), ratePerS: null, seed, isSliced: true };
  const started: Cluster[] = [];
  let isIntact = false;
  try {
    const starts = planned.map(async (plan, job) => {
      const cluster = await slots.up(job, { ...work, ...nodes, release, driver: CLIENT, load, signal });
      started.push(cluster);
      if (system.can('go-client')) await awaitMembers(cluster, design.nodes, signal);
      return { ...plan, cluster };
    });
    const result = await use(await allOrFirstError(starts));
    requireHosts(started);
    isIntact = true;
    return result;
  } catch (error) {
    if (error instanceof StartError) await writeLogs(logFolder, error.logs);
    for (const [i, cluster] of started.entries())
      await writeLogs(join(logFolder, `cluster${i + 1}`), await readLogs(cluster));
    requireHosts(started);
    throw error;
  } finally {
    await Promise.all(started.map((cluster) => cluster.down(isIntact).catch(rethrowBugs)));
  }
}

/** What a lost host did to a run must not be stored as the effect of its fault. */
function requireHosts(clusters: readonly Cluster[]): void {
  const reason = clusters.map((cluster) => cluster.whyHostLost?.()).find(Boolean);
  if (reason) throw new UserError(reason);
}
