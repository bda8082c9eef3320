import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { UserError } from '../../src/common/errors.js';
import { isDisturbed } from '../../src/vocabulary/flags.js';
import { CAPTURE, type CapturedRun } from '../capture/format.js';
import { sealCapture } from '../capture/write.js';
import { losesAddress } from '../model/cluster.js';
import type { Load } from '../model/load.js';
import type { PlannedRun } from '../model/planned-run.js';
import type { Findings } from '../run/findings.js';
import { makeRun } from '../run/run.js';
import { planForTry, readCapacity, whyUncertain } from './calibration.js';
import { CampaignStopped, RESUME_ADVICE } from './campaign.js';
import { requireFreeSpace } from './free-space.js';
import { machineColumns } from './machines.js';
import type { ParallelRuns } from './parallel-runs.js';
import { plannedColumns } from './planned-columns.js';
import {
  type CampaignContext,
  captureFolderOf,
  loadOf,
  removeLeftovers,
  temporaryFolderOf,
} from './run-context.js';

interface PlannedAttempt {
  readonly planned: PlannedRun;
  /** Counts from 1. */
  readonly number: number;
  /** The calibrated highest throughput. Null unless the run's request rate is a fraction of it. */
  readonly capacityPerS: number | null;
}

interface Attempt extends PlannedAttempt {
  /** Differs from `planned` in a retried calibration, which lasts longer. */
  readonly run: PlannedRun;
  readonly load: Load | null;
  readonly findings: Findings;
  /** Why the result of a calibration is imprecise. */
  readonly uncertainty: string | undefined;
  readonly wasOverloaded: boolean;
}

/**
 * Makes one run of a scenario, and stores its capture. The run is retried up to `retries` times, for the
 * reasons in `whyRetry`. All attempts are kept, but only the last counts.
 */
export async function runWithRetries(
  planned: PlannedRun,
  parallelRuns: ParallelRuns,
  context: CampaignContext,
): Promise<CapturedRun> {
  const { campaign, capturesFolder, runtime, retries, progress } = context;
  const capacityPerS = await readCapacity(planned, campaign.runs, capturesFolder);
  const lastNumber = await lastStoredAttemptNumber(planned, capturesFolder);

  for (let number = lastNumber + 1; ; number++) {
    await requireFreeSpace(context.folder, context.machine);
    const attempt = await makeAttempt({ planned, number, capacityPerS }, parallelRuns, context);
    const row = rowOf(attempt, context);

    if (row.failure && runtime.stopsAtFailure) {
      const attemptFolder = await storeDiscardedAttempt(attempt, row, context);
      throw campaignStoppedError(attempt, attemptFolder);
    }

    const retryReason = whyRetry(attempt, row, context);
    if (!retryReason || number > retries) return storeFinalAttempt(attempt, row, context);

    await storeDiscardedAttempt(attempt, row, context);
    progress.note(`trying ${planned.run_id} again: ${retryReason}`);
    if (row.failure === 'engine_failed') await cleanUpAfterEngineFailure(context);
  }
}

/** A resumed campaign continues the numbering of a run's attempts. Returns 0 if there are none. */
async function lastStoredAttemptNumber({ run_id }: PlannedRun, capturesFolder: string): Promise<number> {
  const names = await readdir(capturesFolder);
  const attemptNames = names.filter((name) => name.replace(/-a\d+$/, '') === run_id);
  const numbers = attemptNames.map((name) => Number(name.split('-a').at(-1)));
  return Math.max(0, ...numbers);
}

async function makeAttempt(
  { planned, number, capacityPerS }: PlannedAttempt,
  parallelRuns: ParallelRuns,
  context: CampaignContext,
): Promise<Attempt> {
  const { campaign, clusters, progress, signal } = context;
  if (number === 1) await parallelRuns.runBatchFrom(planned);
  const parallelResult = parallelRuns.takeResult(planned);
  if (!parallelResult) progress.start(planned, number);

  const folder = temporaryFolderOf(planned, context);
  const run = planForTry(planned, number);
  const load = loadOf(run, capacityPerS, campaign.seed);
  const runOptions = { ...context.run, load, onStage: progress.stage };
  const findings = parallelResult?.findings ?? (await makeRun(run, clusters, folder, signal, runOptions));

  const uncertainty = run.calibrates && !findings.failure ? whyUncertain(findings, folder) : undefined;
  const wasOverloaded = parallelResult?.wasOverloaded ?? false;
  return { planned, number, capacityPerS, run, load, findings, uncertainty, wasOverloaded };
}

/** Returns the attempt's row in the table `runs`. */
function rowOf(attempt: Attempt, context: CampaignContext): CapturedRun {
  const { run, load, findings } = attempt;
  const { evidence: _, ...measuredColumns } = findings;
  const losesAddressOnExit = context.runtime.name === 'compose' && losesAddress({ ...run, load });
  return {
    ...context.provenanceOf(run),
    ...plannedColumns(run, context.campaign),
    ...measuredColumns,
    status_reason: findings.status_reason ?? attempt.uncertainty ?? null,
    ...machineColumns(run, context.remoteMachines),
    offered_per_s: load?.ratePerS ?? null,
    capacity_per_s: attempt.capacityPerS,
    node_address: losesAddressOnExit ? 'goes' : 'stays',
    repeated: false,
    source: 'measured',
  };
}

function whyRetry(attempt: Attempt, row: CapturedRun, context: CampaignContext): string | undefined {
  if (attempt.uncertainty) return attempt.uncertainty;
  // a kill by a memory limit is a valid result, and would happen again
  const isRetriableFailure = row.failure && row.failure !== 'killed_for_memory';
  if (isRetriableFailure && row.status_reason) return row.status_reason;
  if (!row.failure && context.repeatDisturbed && isDisturbed(row)) {
    const percent = (100 * (row.other_cpu_fraction ?? 0)).toFixed(0);
    return `other programs used ${percent} % of the host's CPU`;
  }
  if (attempt.wasOverloaded) return 'the machine was too busy for runs side by side';
  return undefined;
}

async function storeFinalAttempt(
  { planned, findings }: Attempt,
  row: CapturedRun,
  context: CampaignContext,
): Promise<CapturedRun> {
  // such a run is not stored, so that --resume repeats it once the container engine responds again
  if (findings.failure === 'engine_failed')
    throw new UserError(
      `${planned.run_id} could not be made: ${findings.status_reason}\n` +
        `All finished runs are kept. Fix the problem first. ${RESUME_ADVICE}`,
    );
  await sealCapture(temporaryFolderOf(planned, context), captureFolderOf(planned, context), row);
  context.progress.done(planned, findings);
  return row;
}

/** Keeps an attempt that does not count, under a name such as `RUN-a1`. Returns its folder. */
async function storeDiscardedAttempt(
  { planned, number }: Attempt,
  row: CapturedRun,
  context: CampaignContext,
): Promise<string> {
  const run_id = `${planned.run_id}-a${number}`;
  const folder = join(context.capturesFolder, run_id);
  await sealCapture(temporaryFolderOf(planned, context), folder, { ...row, run_id, repeated: true });
  return folder;
}

function campaignStoppedError({ planned, findings }: Attempt, attemptFolder: string): CampaignStopped {
  const logFolder = join(attemptFolder, CAPTURE.logs);
  return new CampaignStopped(
    `Stopped at ${planned.run_id}, so that no further fault hits the cluster: ${findings.status_reason}\n` +
      `Its logs are in ${logFolder}. Look at the cluster, and then type the command again to continue`,
  );
}

/** The leftovers of the failed attempt would block the next one. */
async function cleanUpAfterEngineFailure(context: CampaignContext): Promise<void> {
  try {
    await removeLeftovers(context);
  } catch (error) {
    const { message } = rethrowBugs(error);
    context.progress.note(`the remains of the failed run could not be removed: ${message}`);
  }
}
