import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { counted } from '../../src/common/counted.js';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { UserError } from '../../src/common/errors.js';
import { writeFileWhole } from '../../src/common/files.js';
import { createRandom } from '../../src/common/random.js';
import type { CapturedRun } from '../capture/format.js';
import type { PlannedRun } from '../model/planned-run.js';
import type { MachineFacts, Runtime, RuntimeProvenance } from '../model/runtime.js';
import { systemOf } from '../model/system.js';
import { localResources, type Resources } from '../observe/resources.js';
import { whyNoSwap } from '../runtimes/parts/swap.js';
import { writeCaptures } from '../study/capture.js';
import { ClusterSlots } from '../study/clusters.js';
import { configurationsOf, countClusters, type NormalUsage } from '../study/configurations.js';
import { storedFileOf } from '../study/cpu-budget.js';
import { findCrashCapacity } from '../study/crash-capacity.js';
import { repeatingIfDisturbed } from '../study/disturbed.js';
import type { MeasuredRun } from '../study/measure-clusters.js';
import {
  findNormalUsage,
  interleavedConfigurations,
  makeTrial,
  type TrialOptions,
  type TrialStep,
} from '../study/trial.js';
import { type Campaign, campaignPaths, RESUME_ADVICE, STUDY_WORKLOAD, writeCampaign } from './campaign.js';
import { mustChooseCpuBudget, setCpuBudget } from './cpu-budget.js';
import { lowerCrashRate } from './crash-rate.js';
import { describeRates } from './describe-run.js';
import { requireFreeSpace } from './free-space.js';
import { expectedDurationS, formatDuration, type Progress } from './progress.js';
import { StoredTrial } from './stored-trial.js';
import { faultsOfStudy, runIdOf, studyColumns } from './study-columns.js';
import { clustersThatFit, TimeLeft } from './study-size.js';
import { type Subject, subjectsOf } from './subjects.js';

/** Assumed if the normal usage lacks the memory of a cluster. */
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
  provenanceOf(run: Pick<PlannedRun, 'release' | 'workload'>): RuntimeProvenance;
}

interface StudyContext extends StudyRunOptions {
  readonly machine: Resources;
  readonly remoteMachines: readonly MachineFacts[];
  readonly campaign: Campaign;
  readonly folder: string;
  readonly slots: ClusterSlots;
  /** How many clusters run at a time. It is chosen once, in a subject's first trial. */
  readonly maxClusters: Map<Subject, number>;
  /** The normal usage that was measured to choose a CPU budget, if it still holds. */
  readonly earlyUsage: Map<Subject, NormalUsage>;
  readonly madeRuns: CapturedRun[];
  /** Estimates the time until the whole campaign ends. */
  secondsLeft(): number;
}

interface PlannedTrial {
  readonly subject: Subject;
  /** Counts from 1. */
  readonly number: number;
  /** Such as `dqlite, trial 1 of 3`. */
  readonly label: string;
  readonly stored: StoredTrial;
  readonly logFolder: string;
  /** Shared by all trials of the subject. */
  readonly timeLeft: TimeLeft;
}

/** Makes the runs that a campaign's study still lacks. `skipped` counts those that were stored before. */
export async function runStudy(
  campaign: Campaign,
  folder: string,
  options: StudyRunOptions,
): Promise<{ made: CapturedRun[]; skipped: number }> {
  const { study } = campaign;
  if (!study) return { made: [], skipped: 0 };
  const { runtime, machine = localResources, remoteMachines = [] } = options;
  const capturesFolder = campaignPaths(folder).captures;
  const allTrials = subjectsOf(campaign).flatMap((subject) => planTrials(subject, study.trials, folder));
  const skipped = allTrials.flatMap(({ stored }) => stored.runIds).length;
  const trials = allTrials.filter(({ stored }) => !stored.isComplete).sort((a, b) => a.number - b.number);
  if (trials.length > 0) requireSwap(campaign, remoteMachines);

  const context: StudyContext = {
    ...options,
    machine,
    remoteMachines,
    campaign,
    folder,
    slots: new ClusterSlots(runtime),
    maxClusters: new Map(),
    earlyUsage: new Map(),
    madeRuns: [],
    secondsLeft: createTimeEstimate(trials, campaign, capturesFolder),
  };
  try {
    if (mustChooseCpuBudget(campaign)) await chooseBudget(trials, context);
    const file = storedFileOf(study);
    if (file) await writeFileWhole(join(capturesFolder, 'study.yml'), file);
    for (const trial of trials) await withRetries(trial, context, () => measureTrial(trial, context));
  } finally {
    await context.slots.end();
  }
  return { made: context.madeRuns, skipped };
}

function planTrials(subject: Subject, count: number, campaignFolder: string): PlannedTrial[] {
  const { captures, logs } = campaignPaths(campaignFolder);
  const storedTrials = Array.from({ length: count }, (_, i) => new StoredTrial(captures, subject, i + 1));
  const timeLeft = new TimeLeft(
    subject,
    storedTrials.filter((stored) => !stored.isComplete),
  );
  const logFolder = join(logs, subject.release);
  return storedTrials.map((stored, i) => {
    const label = `${systemOf(subject).label}, trial ${i + 1} of ${count}`;
    return { subject, number: i + 1, label, stored, logFolder, timeLeft };
  });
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

async function chooseBudget(trials: readonly PlannedTrial[], context: StudyContext): Promise<void> {
  const { campaign, folder, runtime, progress, earlyUsage } = context;
  for (const trial of trials.filter(({ number }) => number === 1))
    earlyUsage.set(trial.subject, await withRetries(trial, context, () => measureUsage(trial, context)));
  const note = await setCpuBudget(campaign, earlyUsage, runtime);
  if (note) progress.note(`Note: ${note}`);
  if (campaign.study?.cpuBudget) earlyUsage.clear();
  await writeCampaign(campaign, folder);
}

async function withRetries<T>(
  trial: PlannedTrial,
  context: StudyContext,
  step: () => Promise<T>,
): Promise<T> {
  const { folder, machine, retries, progress, signal } = context;
  for (let attempt = 1; ; attempt++) {
    await requireFreeSpace(folder, machine);
    try {
      return await step();
    } catch (error) {
      signal.throwIfAborted();
      const cause = rethrowBugs(error);
      if (attempt > retries) throw trialFailedError(trial, attempt, cause);
      progress.note(`trying trial ${trial.number} again: ${cause.message}`);
      await cleanUpBeforeRetry(context);
    } finally {
      await rm(trial.stored.scratchFolder, { recursive: true, force: true });
    }
  }
}

async function measureTrial(trial: PlannedTrial, context: StudyContext): Promise<void> {
  const { subject, number, stored, timeLeft } = trial;
  const options = trialOptionsOf(trial, context);
  // Limits can be fractions of the normal usage. It is measured once, so all trials have the same limits.
  if (!subject.study.usual?.[subject.release]) await storeNormalUsage(trial, options, context);

  const maxClusters = context.maxClusters.get(subject) ?? chooseMaxClusters(subject, context);
  context.maxClusters.set(subject, maxClusters);

  let stepStartMs = Date.now();
  await makeTrial(maxClusters, options, {
    hasInterleavedRuns: stored.hasInterleavedRuns,
    hasRun: (configuration) => stored.runIds.includes(runIdOf(configuration, subject, number)),
    async add(step: TrialStep, runs: readonly MeasuredRun[]) {
      await storeRuns(runs, trial, context);
      timeLeft.record(step, (Date.now() - stepStartMs) / 1000);
      stepStartMs = Date.now();
      for (const run of runs)
        context.progress.note(`${trial.label}: ${describeRates(run)} ${timeLeftText(context)}`);
    },
  });
  await stored.complete();
}

async function measureUsage(trial: PlannedTrial, context: StudyContext): Promise<NormalUsage> {
  const startMs = Date.now();
  const normalUsage = await findNormalUsage(trialOptionsOf(trial, context));
  trial.timeLeft.record('usage', (Date.now() - startMs) / 1000);
  return normalUsage;
}

async function storeNormalUsage(
  trial: PlannedTrial,
  options: TrialOptions,
  context: StudyContext,
): Promise<void> {
  const { campaign, folder, progress, earlyUsage } = context;
  const { subject } = trial;
  const { study, release } = subject;
  const normalUsage = earlyUsage.get(subject) ?? (await measureUsage(trial, context));
  const rateNote = await lowerCrashRate(campaign, subject, () => findCrashCapacity(options));
  study.usual = { ...study.usual, [release]: normalUsage };
  if (rateNote) progress.note(`Note: ${options.system.label}: ${rateNote}`);
  await writeCampaign(campaign, folder);
}

async function storeRuns(
  runs: readonly MeasuredRun[],
  { subject, number, stored }: PlannedTrial,
  context: StudyContext,
): Promise<void> {
  const { campaign, remoteMachines } = context;
  const provenance = context.provenanceOf({ release: subject.release, workload: STUDY_WORKLOAD });
  const stepFolder = join(stored.scratchFolder, 'captures');
  await mkdir(stepFolder, { recursive: true });
  const rows = await writeCaptures(runs, stepFolder, (run) =>
    studyColumns(run, subject, number, campaign, provenance, remoteMachines),
  );
  await writeCampaign(campaign, context.folder); // the step may have isolated the faults
  await stored.add(stepFolder);
  await rm(stored.scratchFolder, { recursive: true });
  context.madeRuns.push(...rows);
}

const timeLeftText = (context: StudyContext): string => `(${formatDuration(context.secondsLeft())} left)`;

function trialOptionsOf(trial: PlannedTrial, context: StudyContext): TrialOptions {
  const { campaign, slots, signal, progress } = context;
  const { subject, label } = trial;
  const seed = campaign.seed + trial.number;
  let currentStage = '';
  const showStatus = (text: string) => progress.status(label, `${text} ${timeLeftText(context)}`);
  return {
    study: subject.study,
    system: systemOf(subject),
    release: subject.release,
    slots,
    seed,
    random: createRandom(seed),
    signal,
    folder: join(trial.stored.scratchFolder, 'clusters'),
    logFolder: trial.logFolder,
    onStage(stage) {
      currentStage = stage;
      showStatus(stage);
    },
    onStoring(storing) {
      if (!storing) return showStatus(currentStage);
      const [stored, keys] = [storing.stored, storing.keys].map((count) => count.toLocaleString('en-US'));
      showStatus(`storing keys, ${stored} of ${keys}`);
    },
    repeatIfDisturbed: repeatingIfDisturbed((note) => progress.note(`trial ${trial.number}: ${note}`)),
  };
}

/** Returns how many clusters can run at a time. Prints a note if the study has more. */
function chooseMaxClusters(subject: Subject, context: StudyContext): number {
  const { runtime, machine, progress } = context;
  const { study, release } = subject;
  const system = systemOf(subject);
  const allowsParallel = runtime.allowsJobs?.(release);
  const clusterMB = study.usual?.[release]?.clusterMB ?? UNKNOWN_CLUSTER_MB;
  const maxClusters = allowsParallel ? clustersThatFit(clusterMB, machine.freeMemoryBytes()) : 1;

  const configurations = configurationsOf(system, study, maxClusters);
  const neededClusters = countClusters(interleavedConfigurations(configurations, study));
  if (maxClusters < neededClusters) {
    const whyNotParallel = subject.stack ? 'their fixed addresses' : `the runtime ${runtime.name}`;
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
    throw new UserError(`${message}\nAll finished runs are kept. ${RESUME_ADVICE}`, { cause });
  }
}

function trialFailedError(trial: PlannedTrial, attempts: number, cause: Error): UserError {
  const { label } = systemOf(trial.subject);
  const problem = `${label}: trial ${trial.number} failed ${counted(attempts, 'time')}: ${cause.message}`;
  const logHint = existsSync(trial.logFolder) ? `Its logs are in ${trial.logFolder}. ` : '';
  return new UserError(`${problem}\n${logHint}All finished runs are kept. ${RESUME_ADVICE}`, { cause });
}
