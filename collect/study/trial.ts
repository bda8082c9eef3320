// One trial of a study measures each configuration once. Reads are interleaved: the configurations alternate
// in short slices. Writes get an unbroken run on a new cluster. docs/method.md explains why.

import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { counted } from '../../src/common/counted.js';
import { UserError } from '../../src/common/errors.js';
import { groupBy } from '../../src/common/group.js';
import { shuffled } from '../../src/common/random.js';
import { type ClusterOptions, type PlannedCluster, withClusters } from './clusters.js';
import {
  configurationsOf,
  type NormalUsage,
  type OperationType,
  type Study,
  type StudyConfiguration,
  slicesPerRound,
} from './configurations.js';
import { workloadOf } from './design.js';
import type { RepeatIfDisturbed } from './disturbed.js';
import { interleave } from './interleave.js';
import {
  type MeasuredRun,
  measureClusters,
  measureNormalUsage,
  type Schedule,
  type SlicesByRun,
} from './measure-clusters.js';
import { runUnbroken } from './unbroken-run.js';

export interface TrialOptions extends ClusterOptions {
  readonly random: () => number;
  readonly repeatIfDisturbed: RepeatIfDisturbed;
  readonly onStage: (stage: string) => void;
}

/** All interleaved runs together are one step, and each unbroken run is another. */
export type TrialStep = 'interleaved' | 'unbroken';

/** Keeps the steps of a trial, also from before an interruption. */
export interface TrialStore {
  readonly hasInterleavedRuns: boolean;
  hasRun(configuration: StudyConfiguration): boolean;
  add(step: TrialStep, runs: readonly MeasuredRun[]): Promise<void>;
}

interface UnbrokenRun {
  readonly operationType: OperationType;
  readonly configuration: StudyConfiguration;
}

/** A fault has killed a node or replaced the leader, which spoils the other configurations on its cluster. */
class SharedClusterChanged extends Error {}

/**
 * Measures each configuration of a system once, on new clusters, unless the store has it.
 * @param maxClusters how many clusters can run at a time
 * @throws UserError if a configuration without a fault fails
 */
export async function makeTrial(
  maxClusters: number,
  options: TrialOptions,
  store: TrialStore,
): Promise<void> {
  const { system, study, slots, random } = options;
  const configurations = configurationsOf(system, study, maxClusters);
  if (!store.hasInterleavedRuns)
    await store.add('interleaved', await measureInterleaved(configurations, maxClusters, options));

  // Unbroken runs use one cluster at a time. Two loaded clusters would compete, which changes what a fault
  // costs, and even idle clusters take CPU time and memory.
  const unbrokenRuns = shuffled(plannedUnbrokenRuns(configurations, study), random);
  const missingRuns = unbrokenRuns.filter(({ configuration }) => !store.hasRun(configuration));
  if (missingRuns.length > 0) await slots.killOtherNodes();
  let runNumber = unbrokenRuns.length - missingRuns.length;
  for (const planned of missingRuns) {
    runNumber++;
    await store.add('unbroken', await measureUnbroken(planned, runNumber, unbrokenRuns.length, options));
  }
}

/** Measures the CPU time and memory that the nodes use without a fault. */
export function findNormalUsage(options: TrialOptions): Promise<NormalUsage> {
  options.onStage('measuring normal CPU and memory use');
  const plan: PlannedCluster = { name: 'usual', configurations: [] };
  return withClusters([plan], options, ([started]) => {
    assert(started);
    return measureNormalUsage(started, options);
  });
}

async function measureInterleaved(
  configurations: readonly StudyConfiguration[],
  maxClusters: number,
  options: TrialOptions,
): Promise<MeasuredRun[]> {
  const { study, release, folder, onStage } = options;
  try {
    return await measureInBatches(configurations, maxClusters, options);
  } catch (error) {
    if (!(error instanceof SharedClusterChanged)) throw error;
    study.isolated = (study.isolated ?? []).concat(release);
    onStage('a fault changed the baseline’s cluster, so each fault now gets its own');
    await rm(folder, { recursive: true, force: true });
    return measureInBatches(configurations, maxClusters, options);
  }
}

/** A batch has as many clusters as can run at a time. Only the clusters of one batch are interleaved. */
async function measureInBatches(
  configurations: readonly StudyConfiguration[],
  maxClusters: number,
  options: TrialOptions,
): Promise<MeasuredRun[]> {
  const { study, random, onStage, repeatIfDisturbed } = options;
  const waiting = planInterleavedClusters(configurations, options);
  const runs: MeasuredRun[] = [];
  while (waiting.length > 0) {
    // A slot keeps its network and its position in the firewall's rules. So a configuration must not always
    // get the same slot.
    const batch = shuffled(waiting.splice(0, maxClusters), random);
    const batchConfigurations = batch.flatMap((plan) => plan.configurations);
    const timeFraction = countSlices(batchConfigurations, study) / countSlices(configurations, study);
    const schedule = interleavedSchedule(timeFraction, options);
    onStage(`starting ${counted(batch.length, 'cluster')}`);
    const measured = await repeatIfDisturbed(() => measureOnNewClusters(batch, schedule, options));
    runs.push(...measured);
  }
  return runs;
}

function planInterleavedClusters(
  configurations: readonly StudyConfiguration[],
  { study, release }: TrialOptions,
): PlannedCluster[] {
  const isolatesFaults = study.isolated?.includes(release);
  const byCluster = groupBy(interleavedConfigurations(configurations, study), ({ fault, name, cluster }) =>
    fault && isolatesFaults ? name : cluster,
  );
  return Array.from(byCluster, ([name, group]) => ({ name, configurations: group }));
}

/** @param timeFraction the fraction of the trial's measuring time that this batch gets */
function interleavedSchedule(timeFraction: number, { study, random, onStage }: TrialOptions): Schedule {
  const { workers } = study.design;
  return async (runs) => {
    const slicesByRun: SlicesByRun = new Map();
    for (const operationType of interleavedOperationTypes(study)) {
      onStage(`interleaved ${operationType}s`);
      const seconds = timeFraction * study.seconds[operationType];
      const measured = await interleave(runs, { operationType, seconds, workers, random });
      for (const [run, slices] of measured) {
        const earlierSlices = slicesByRun.get(run) ?? [];
        slicesByRun.set(run, earlierSlices.concat(slices));
      }
    }
    return slicesByRun;
  };
}

function measureUnbroken(
  { operationType, configuration }: UnbrokenRun,
  runNumber: number,
  runCount: number,
  options: TrialOptions,
): Promise<MeasuredRun[]> {
  const { study, onStage, repeatIfDisturbed } = options;
  onStage(`run ${runNumber} of ${runCount}, ${configuration.name}`);
  const plan: PlannedCluster = { name: `run${runNumber}`, configurations: [configuration] };
  const schedule = unbrokenSchedule(operationType, study);
  return repeatIfDisturbed(() => measureOnNewClusters([plan], schedule, options));
}

function unbrokenSchedule(operationType: OperationType, study: Study): Schedule {
  const { mix } = study.design.client;
  const workload = mix ? workloadOf(mix) : operationType;
  const rarerFraction = Math.min(mix?.read || 1, mix?.write || 1);
  const seconds = study.seconds[operationType];
  return async ([run]) => {
    if (!run) return new Map(); // its fault could not be injected
    const applyLoad = () =>
      runUnbroken((ms) => run.applyLoad(workload, ms), workload, seconds, rarerFraction);
    const slices = run.fault ? await run.fault.during(applyLoad) : await applyLoad();
    return new Map([[run, slices]]);
  };
}

function measureOnNewClusters(
  plans: readonly PlannedCluster[],
  schedule: Schedule,
  options: TrialOptions,
): Promise<MeasuredRun[]> {
  return withClusters(plans, options, async (clusters) => {
    const runs = await measureClusters(clusters, schedule, options);
    const faultFreeRuns = runs.filter((run) => !run.configuration.fault);
    if (plans.some((plan) => hasFaultSpoiledCluster(plan, faultFreeRuns))) throw new SharedClusterChanged();
    for (const { failure } of faultFreeRuns) {
      if (failure) throw new UserError(`without a fault, ${failure.reason}`);
    }
    return runs;
  });
}

function hasFaultSpoiledCluster(
  { configurations }: PlannedCluster,
  faultFreeRuns: readonly MeasuredRun[],
): boolean {
  const hasFault = configurations.some((configuration) => configuration.fault);
  const runsOnCluster = faultFreeRuns.filter((run) => configurations.includes(run.configuration));
  return hasFault && runsOnCluster.some((run) => run.newLeader || run.failure);
}

export function plannedUnbrokenRuns(
  configurations: readonly StudyConfiguration[],
  study: Study,
): UnbrokenRun[] {
  return study.unbroken.flatMap((operationType) => {
    const suffix = study.design.client.mix ? 'mixed' : `${operationType}s`;
    return configurations
      .filter((configuration) => slicesPerRound(configuration, operationType) > 0)
      .map((configuration) => ({
        operationType,
        configuration: { ...configuration, name: `${configuration.name}-${suffix}` },
      }));
  });
}

export function interleavedConfigurations(
  configurations: readonly StudyConfiguration[],
  study: Study,
): StudyConfiguration[] {
  return configurations.filter((configuration) => countSlices([configuration], study) > 0);
}

/** Counts the slices of one round, over all interleaved operation types. */
function countSlices(configurations: readonly StudyConfiguration[], study: Study): number {
  let count = 0;
  for (const operationType of interleavedOperationTypes(study)) {
    for (const configuration of configurations) count += slicesPerRound(configuration, operationType);
  }
  return count;
}

function interleavedOperationTypes({ unbroken }: Study): OperationType[] {
  const operationTypes: OperationType[] = ['read', 'write'];
  return operationTypes.filter((operationType) => !unbroken.includes(operationType));
}
