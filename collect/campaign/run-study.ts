import { existsSync } from 'node:fs';
import { mkdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { counted } from '../../src/common/counted.js';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { UserError } from '../../src/common/errors.js';
import { writeFileWhole } from '../../src/common/files.js';
import { createRandom } from '../../src/common/random.js';
import type { PlannedRun } from '../model/planned-run.js';
import type { MachineFacts, Runtime, RuntimeProvenance } from '../model/runtime.js';
import { systemOf } from '../model/system.js';
import { localResources, type Resources } from '../observe/resources.js';
import { whyNoSwap } from '../runtimes/parts/swap.js';
import { writeCaptures } from '../study/capture.js';
import { ClusterSlots } from '../study/clusters.js';
import { configurationsOf, countClusters, type Study } from '../study/configurations.js';
import { repeatingIfDisturbed } from '../study/disturbed.js';
import type { MeasuredRun } from '../study/measure-clusters.js';
import { findNormalUsage, interleavedConfigurations, makeTrial, type TrialOptions } from '../study/trial.js';
import { type Campaign, campaignPaths, RESUME_ADVICE, systemsOf, writeCampaign } from './campaign.js';
import { requireFreeSpace } from './free-space.js';
import { expectedDurationS, formatDuration, type Progress } from './progress.js';
import { faultsOfStudy, studyColumns } from './study-columns.js';
import { clustersThatFit, TimeLeft } from './study-size.js';

/** Assumed for a study of 0.5.0, which did not record the memory that a cluster uses. */
const UNKNOWN_CLUSTER_MB = 1500;

interface StudyRunOptions {
  readonly runtime: Runtime;
  /** Default: the local machine. */
  readonly machine?: Resources;
  /** Default: none. */
  readonly remoteMachines?: readonly MachineFacts[];
  readonly retries: number;
  readonly progress: Pick<Progress, 'note' | 'status'>;
  readonly signal: AbortSignal;
  provenanceOf(run: PlannedRun): RuntimeProvenance;
}

interface StudyContext extends StudyRunOptions {
  readonly machine: Resources;
  readonly remoteMachines: readonly MachineFacts[];
  readonly campaign: Campaign;
  readonly study: Study;
  readonly folder: string;
  readonly slots: ClusterSlots;
  /** How many clusters run at a time, by release. It is chosen once, in the release's first trial. */
  readonly maxClusters: Map<string, number>;
  /** Estimates the time until the whole campaign ends. */
  secondsLeft(): number;
}

interface PlannedTrial {
  /** Identifies the system: any of the campaign's scenario runs on it. */
  readonly systemRun: PlannedRun;
  /** Counts from 1. */
  readonly number: number;
  /** Holds the trial's captures. It exists only once they are all complete. */
  readonly folder: string;
  readonly logFolder: string;
  /** Shared by all trials of the system. */
  readonly timeLeft: TimeLeft;
}

/** Runs the trials that a campaign's study still lacks, for each of its systems. */
export async function runStudy(
  campaign: Campaign,
  study: Study,
  folder: string,
  options: StudyRunOptions,
): Promise<void> {
  const { runtime, machine = localResources, remoteMachines = [] } = options;
  const capturesFolder = campaignPaths(folder).captures;
  const trials = systemsOf(campaign).flatMap((systemRun) => missingTrials(systemRun, study, folder));
  trials.sort((a, b) => a.number - b.number);
  if (trials.length > 0) requireSwap(campaign, remoteMachines);
  if (study.file) await writeFileWhole(join(capturesFolder, 'study.yml'), study.file);

  const context: StudyContext = {
    ...options,
    machine,
    remoteMachines,
    campaign,
    study,
    folder,
    slots: new ClusterSlots(runtime),
    maxClusters: new Map(),
    secondsLeft: createTimeEstimate(trials, campaign, capturesFolder),
  };
  try {
    for (const trial of trials) await runTrialWithRetries(trial, context);
  } finally {
    await context.slots.end();
  }
}

function missingTrials(systemRun: PlannedRun, study: Study, campaignFolder: string): PlannedTrial[] {
  const { captures, logs } = campaignPaths(campaignFolder);
  const missing: Pick<PlannedTrial, 'number' | 'folder'>[] = [];
  for (let number = 1; number <= study.trials; number++) {
    const folder = join(captures, `turns-${systemRun.release}-t${number}`);
    if (!existsSync(folder)) missing.push({ number, folder });
  }
  const logFolder = join(logs, systemRun.release);
  const timeLeft = new TimeLeft(systemRun, study, missing.length);
  return missing.map(({ number, folder }) => ({ systemRun, number, folder, logFolder, timeLeft }));
}

/**
 * A host that has restarted may have lost the swap that the study began with. A memory limit would then kill
 * its nodes instead of slowing them.
 */
function requireSwap(campaign: Campaign, machines: readonly MachineFacts[]): void {
  const faults = faultsOfStudy(campaign).flatMap((run) => run.faults);
  if (!faults.some((fault) => fault.kind === 'memory-limit')) return;
  const problem = whyNoSwap(machines);
  if (problem) throw new UserError(`the study has memory limits, but ${problem}\n${RESUME_ADVICE}`);
}

function createTimeEstimate(
  trials: readonly PlannedTrial[],
  campaign: Campaign,
  capturesFolder: string,
): StudyContext['secondsLeft'] {
  const missingRuns = campaign.runs.filter((run) => !existsSync(join(capturesFolder, run.run_id)));
  const scenarioSeconds = expectedDurationS(missingRuns);
  const systemEstimates = [...new Set(trials.map((trial) => trial.timeLeft))];
  return () => systemEstimates.reduce((sum, estimate) => sum + estimate.seconds, scenarioSeconds);
}

async function runTrialWithRetries(trial: PlannedTrial, context: StudyContext): Promise<void> {
  const { folder, machine, retries, progress, signal } = context;
  for (let attempt = 1; ; attempt++) {
    await requireFreeSpace(folder, machine);
    try {
      await measureAndStore(trial, context);
      trial.timeLeft.endTrial(true);
      return;
    } catch (error) {
      trial.timeLeft.endTrial(false);
      signal.throwIfAborted();
      const cause = rethrowBugs(error);
      if (attempt > retries) throw trialFailedError(trial, attempt, cause);
      progress.note(`trying trial ${trial.number} again: ${cause.message}`);
      await cleanUpBeforeRetry(context);
    }
  }
}

/** Stores all captures of the trial, or none. */
async function measureAndStore(trial: PlannedTrial, context: StudyContext): Promise<void> {
  const { campaign, remoteMachines, progress } = context;
  const { systemRun } = trial;
  const temporaryFolder = `${trial.folder}.tmp`;
  const clustersFolder = join(temporaryFolder, 'clusters');
  await mkdir(temporaryFolder);
  try {
    const runs = await measureTrial(trial, clustersFolder, context);
    const provenance = context.provenanceOf(systemRun);
    const rows = await writeCaptures(runs, temporaryFolder, (run) =>
      studyColumns(run, { ...systemRun, trial: trial.number }, campaign, provenance, remoteMachines),
    );
    await rm(clustersFolder, { recursive: true });
    await writeCampaign(campaign, context.folder); // its study now has the normal usage
    await rename(temporaryFolder, trial.folder);
    for (const row of rows) {
      if (row.failure) progress.note(`  FAILED ${row.run_id}: ${row.status_reason}`);
    }
  } finally {
    await rm(temporaryFolder, { recursive: true, force: true });
  }
}

async function measureTrial(
  trial: PlannedTrial,
  clustersFolder: string,
  context: StudyContext,
): Promise<MeasuredRun[]> {
  const { study } = context;
  const { release } = trial.systemRun;
  const options = trialOptionsOf(trial, clustersFolder, context);

  // Limits can be fractions of the normal usage. It is measured once, so all trials have the same limits.
  const normalUsage = study.usual?.[release] ?? (await findNormalUsage(options));
  study.usual = { ...study.usual, [release]: normalUsage };

  const maxClusters = context.maxClusters.get(release) ?? chooseMaxClusters(trial.systemRun, context);
  context.maxClusters.set(release, maxClusters);

  let stepStartMs = Date.now();
  return makeTrial(maxClusters, options, (step) => {
    trial.timeLeft.record(step, (Date.now() - stepStartMs) / 1000);
    stepStartMs = Date.now();
  });
}

function trialOptionsOf(trial: PlannedTrial, clustersFolder: string, context: StudyContext): TrialOptions {
  const { campaign, study, slots, signal, progress } = context;
  const system = systemOf(trial.systemRun);
  const seed = campaign.seed + trial.number;
  const label = `${system.label}, trial ${trial.number} of ${study.trials}`;
  return {
    study,
    system,
    release: trial.systemRun.release,
    slots,
    seed,
    random: createRandom(seed),
    signal,
    folder: clustersFolder,
    logFolder: trial.logFolder,
    onStage: (stage) => progress.status(label, `${stage} (${formatDuration(context.secondsLeft())} left)`),
    repeatIfDisturbed: repeatingIfDisturbed((note) => progress.note(`trial ${trial.number}: ${note}`)),
  };
}

/** Returns how many clusters can run at a time. Prints a note if the study has more. */
function chooseMaxClusters(systemRun: PlannedRun, context: StudyContext): number {
  const { study, runtime, machine, progress } = context;
  const system = systemOf(systemRun);
  const allowsParallel = runtime.allowsJobs?.(systemRun.release);
  const clusterMB = study.usual?.[systemRun.release]?.clusterMB ?? UNKNOWN_CLUSTER_MB;
  const maxClusters = allowsParallel ? clustersThatFit(clusterMB, machine.freeMemoryBytes()) : 1;

  const configurations = configurationsOf(system, study, maxClusters);
  const neededClusters = countClusters(interleavedConfigurations(configurations, study));
  if (maxClusters < neededClusters) {
    const whyNotParallel = systemRun.stack ? 'their fixed addresses' : `the runtime ${runtime.name}`;
    const reason = allowsParallel ? 'the free memory' : whyNotParallel;
    progress.note(
      `Note: ${system.label} can run only ${maxClusters} of its ${neededClusters} clusters at a time, ` +
        `because of ${reason}. The others follow, so their ratios have wider confidence intervals`,
    );
  }
  return maxClusters;
}

async function cleanUpBeforeRetry({ slots, runtime }: StudyContext): Promise<void> {
  await slots.end();
  try {
    await runtime.removeLeftovers();
  } catch (cause) {
    const { message } = rethrowBugs(cause);
    throw new UserError(`${message}\nAll finished trials are kept. ${RESUME_ADVICE}`, { cause });
  }
}

function trialFailedError(trial: PlannedTrial, attempts: number, cause: Error): UserError {
  const { label } = systemOf(trial.systemRun);
  const problem = `${label}: trial ${trial.number} failed ${counted(attempts, 'time')}: ${cause.message}`;
  const logHint = existsSync(trial.logFolder) ? `Its logs are in ${trial.logFolder}. ` : '';
  return new UserError(`${problem}\n${logHint}All finished trials are kept. ${RESUME_ADVICE}`, { cause });
}
