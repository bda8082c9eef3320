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
import { configurationsOf, countClusters, type Study } from '../study/configurations.js';
import { repeatingIfDisturbed } from '../study/disturbed.js';
import {
  ClusterSlots,
  findNormalUsage,
  interleavedConfigurations,
  makeTrial,
  type TrialOptions,
} from '../study/trial.js';
import { type Campaign, campaignPaths, RESUME_ADVICE, writeCampaign } from './campaign.js';
import { requireFreeSpace } from './free-space.js';
import { expectedDurationS, formatDuration, type Progress } from './progress.js';
import { faultsOfStudy, studyColumns } from './study-columns.js';
import { TimeLeft } from './study-size.js';

/** For a study of 0.5.0, which did not record what a cluster uses. */
const UNKNOWN_CLUSTER_MB = 1500;

interface StudyRunOptions {
  readonly runtime: Runtime;
  /** Default: this one. */
  readonly machine?: Resources;
  /** Default: none. */
  readonly remoteMachines?: readonly MachineFacts[];
  readonly retries: number;
  readonly progress: Pick<Progress, 'note' | 'status'>;
  readonly signal: AbortSignal;
  provenanceOf(run: PlannedRun): RuntimeProvenance;
}

interface Context extends StudyRunOptions {
  readonly machine: Resources;
  readonly campaign: Campaign;
  readonly study: Study;
  readonly folder: string;
  readonly slots: ClusterSlots;
  /** How many clusters of each release are up at a time. */
  readonly jobs: Map<string, number>;
}

interface Reporting {
  readonly onStage: (stage: string) => void;
  readonly timeLeft: TimeLeft | undefined;
}

interface PlannedTrial {
  /** Any whole run of its system. */
  readonly system: PlannedRun;
  readonly trial: number;
  /** The folder of its captures, which appears when they are all there. */
  readonly path: string;
}

/** Makes the trials that a campaign's study still lacks, for each system of its runs. */
export async function runStudy(
  campaign: Campaign,
  study: Study,
  folder: string,
  options: StudyRunOptions,
): Promise<void> {
  const { captures } = campaignPaths(folder);
  const context = {
    machine: localResources,
    ...options,
    campaign,
    study,
    folder,
    slots: new ClusterSlots(options.runtime),
    jobs: new Map<string, number>(),
  };
  const systems = systemsOf(campaign);
  const missing = systems
    .flatMap((system) => missingTrials(system, context))
    .sort((a, b) => a.trial - b.trial);
  if (missing.length > 0) requireSwap(campaign, options.remoteMachines ?? []);
  const wholeRuns = campaign.runs.filter(({ run_id }) => !existsSync(join(captures, run_id)));
  const wholeRunsS = expectedDurationS(wholeRuns);
  const estimates = new Map(
    systems.map((system) => [system, new TimeLeft(system, study, missingTrials(system, context).length)]),
  );
  const secondsLeft = () => [...estimates.values()].reduce((sum, { seconds }) => sum + seconds, wholeRunsS);
  if (study.file) await writeFileWhole(join(captures, 'study.yml'), study.file);
  try {
    for (const planned of missing) {
      const label = `${systemOf(planned.system).label}, trial ${planned.trial} of ${study.trials}`;
      await makeWithRetries(planned, context, {
        onStage: (stage) =>
          options.progress.status(label, `${stage} (${formatDuration(secondsLeft())} left)`),
        timeLeft: estimates.get(planned.system),
      });
    }
  } finally {
    await context.slots.end();
  }
}

/** A host that has restarted may have lost the swap that the study began with. Its nodes would then be killed, and not slowed. */
function requireSwap(campaign: Campaign, machines: readonly MachineFacts[]): void {
  const faults = faultsOfStudy(campaign).flatMap((run) => run.faults);
  const problem = faults.some(({ kind }) => kind === 'memory-limit') && whyNoSwap(machines);
  if (problem) throw new UserError(`the study has memory limits, but ${problem}\n${RESUME_ADVICE}`);
}

export const systemsOf = ({ runs }: Campaign): PlannedRun[] => [
  ...new Map(runs.map((run) => [run.release, run])).values(),
];

function missingTrials(system: PlannedRun, { study, folder }: Context): PlannedTrial[] {
  return Array.from({ length: study.trials }, (_, i) => ({
    system,
    trial: i + 1,
    path: join(campaignPaths(folder).captures, `turns-${system.release}-t${i + 1}`),
  })).filter(({ path }) => !existsSync(path));
}

/** Leaves a quarter of room for growth, and some for the engine's own processes and for this program. */
export function clustersThatFit(clusterMB: number, freeBytes: number): number {
  return Math.max(1, Math.floor((freeBytes / 2 ** 20 - 300) / (1.25 * clusterMB + 40)));
}

function chooseJobs(system: PlannedRun, { study, runtime, machine, progress }: Context): number {
  const canRunTwice = runtime.allowsJobs?.(system.release);
  const jobs = canRunTwice
    ? clustersThatFit(
        study.usual?.[system.release]?.clusterMB ?? UNKNOWN_CLUSTER_MB,
        machine.freeMemoryBytes(),
      )
    : 1;
  const clusters = countClusters(
    interleavedConfigurations(configurationsOf(systemOf(system), study, jobs), study),
  );
  const whyOnlyOne = system.stack ? 'their fixed addresses' : `the runtime ${runtime.name}`;
  if (jobs < clusters)
    progress.note(
      `Note: ${systemOf(system).label} can run only ${jobs} of its ${clusters} clusters at a time, because of ${canRunTwice ? 'the free memory' : whyOnlyOne}. The others follow, so their ratios have wider confidence intervals`,
    );
  return jobs;
}

async function makeWithRetries(planned: PlannedTrial, context: Context, reporting: Reporting): Promise<void> {
  const { folder, runtime, machine, retries, progress, slots, signal } = context;
  const logs = join(campaignPaths(folder).logs, planned.system.release);
  for (let tryNumber = 1; ; tryNumber++) {
    await requireFreeSpace(folder, machine);
    try {
      await makeAndStore(planned, context, logs, reporting);
      reporting.timeLeft?.endTrial(true);
      return;
    } catch (error) {
      reporting.timeLeft?.endTrial(false);
      signal.throwIfAborted();
      const { message } = rethrowBugs(error);
      if (tryNumber > retries)
        throw new UserError(
          `${systemOf(planned.system).label}: trial ${planned.trial} failed ${counted(tryNumber, 'time')}: ${message}\n${existsSync(logs) ? `Its logs are in ${logs}. ` : ''}All finished trials are kept. ${RESUME_ADVICE}`,
          { cause: error },
        );
      progress.note(`trying trial ${planned.trial} again: ${message}`);
      await slots.end();
      await runtime.removeLeftovers().catch((cause) => {
        throw new UserError(`${rethrowBugs(cause).message}\nAll finished trials are kept. ${RESUME_ADVICE}`, {
          cause,
        });
      });
    }
  }
}

async function makeAndStore(
  { system, trial, path }: PlannedTrial,
  context: Context,
  logFolder: string,
  { onStage, timeLeft }: Reporting,
): Promise<void> {
  const { campaign, study, folder, slots, signal, progress, provenanceOf } = context;
  const scratch = `${path}.tmp`;
  const ofClusters = join(scratch, 'clusters');
  const seed = campaign.seed + trial;
  await mkdir(scratch);
  try {
    const { release } = system;
    let stepStartMs = 0;
    const options: TrialOptions = {
      study,
      slots,
      seed,
      random: createRandom(seed),
      signal,
      onStage,
      onDone(step) {
        timeLeft?.record(step, (Date.now() - stepStartMs) / 1000);
        stepStartMs = Date.now();
      },
      undisturbed: repeatingIfDisturbed((note) => progress.note(`trial ${trial}: ${note}`)),
      logFolder,
      release,
      system: systemOf(system),
      folder: ofClusters,
    };
    // all trials have the same limits, so that they are trials of one configuration
    study.usual = { ...study.usual, [release]: study.usual?.[release] ?? (await findNormalUsage(options)) };
    const jobs = context.jobs.get(release) ?? chooseJobs(system, context);
    context.jobs.set(release, jobs);
    stepStartMs = Date.now();
    const outcomes = await makeTrial(jobs, options);
    const rows = await writeCaptures(outcomes, scratch, (one) =>
      studyColumns(one, { ...system, trial }, campaign, provenanceOf(system), context.remoteMachines ?? []),
    );
    await rm(ofClusters, { recursive: true });
    await writeCampaign(campaign, folder); // it now has the amounts of the limits
    await rename(scratch, path);
    for (const { run_id, failure, status_reason } of rows)
      if (failure) progress.note(`  FAILED ${run_id}: ${status_reason}`);
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}
