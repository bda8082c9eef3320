import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { UserError } from '../../src/common/errors.js';
import { isDisturbed } from '../../src/vocabulary/flags.js';
import { CALIBRATION_SCENARIO } from '../../src/vocabulary/workloads.js';
import { CAPTURE, type CapturedRun, type Manifest } from '../capture/format.js';
import { sealCapture } from '../capture/write.js';
import { losesAddress } from '../model/cluster.js';
import { type Load, requestRateOf } from '../model/load.js';
import type { PlannedRun } from '../model/planned-run.js';
import type { Runtime, RuntimeProvenance } from '../model/runtime.js';
import type { Resources } from '../observe/resources.js';
import { runtimeObstacles } from '../planning/capabilities.js';
import { canEndCampaign, type Until } from '../planning/until.js';
import type { Findings } from '../run/findings.js';
import { KeptClusters } from '../run/kept-clusters.js';
import { makeRun, type RunOptions } from '../run/run.js';
import { planForTry, readCapacity, whyUncertain } from './calibration.js';
import { type Campaign, CampaignStopped, campaignPaths, needsOf, RESUME_ADVICE } from './campaign.js';
import { requireFreeSpace } from './free-space.js';
import { machineColumns, resourcesOf } from './machines.js';
import { plannedColumns } from './planned-columns.js';
import type { Progress } from './progress.js';
import { runStudy } from './run-study.js';
import { crowdedOf, machineJobs, mustRunAlone, sideBySide } from './side-by-side.js';
import { faultsOfStudy } from './study-columns.js';

export interface CampaignRunOptions {
  runtime: Runtime;
  machine: Resources;
  retries: number;
  repeatDisturbed?: boolean;
  /**
   * How many runs of a block may be made side by side. A run that is repeated runs alone. With `auto`, as many as the machine seems to hold;
   * if it turns out too busy, those runs are repeated, and all later ones run alone. Default: 1.
   */
  jobs?: number | 'auto' | undefined;
  progress: Progress;
  signal: AbortSignal;
  run?: RunOptions;
  /** Computes the half widths of the confidence intervals that --until checks, from the captures so far. */
  halfWidths?: (captures: string, until: Until) => Promise<(number | null)[]>;
  beforeFirstRun?: () => Promise<void>;
}

/**
 * Makes the runs of a campaign one after the other, and skips runs that have a capture. A run is repeated up to `retries` times if it
 * fails, or if it is a calibration (a run that measures the cluster's highest throughput) with an imprecise result. With `repeatDisturbed`,
 * it is also repeated if other programs used too much CPU. All captures are kept, but only the last counts.
 * @throws UserError before the first run if this machine lacks something that a fault needs
 */
export async function runCampaign(campaign: Campaign, folder: string, options: CampaignRunOptions) {
  const { runtime, retries, progress, signal } = options;
  const { until } = campaign;
  const { captures } = campaignPaths(folder);
  const cleanUp = async () => {
    for (const leftover of await runtime.removeLeftovers())
      progress.note(`removed ${leftover}, which an earlier run had left behind`);
  };
  await cleanUp();

  const { releases, workloads } = needsOf(campaign);
  const provenance = new Map<string, RuntimeProvenance>();
  for (const release of releases) {
    // to prepare a stack is to start it on trial, and one trial serves all workloads
    const ofStack = campaign.stacks?.[release] && (await runtime.prepare(release, workloads, signal));
    for (const workload of workloads)
      provenance.set(
        `${release} ${workload}`,
        ofStack ?? (await runtime.prepare(release, new Set([workload]))),
      );
  }
  const reasons = await runtimeObstacles([...campaign.runs, ...faultsOfStudy(campaign)], runtime);
  if (reasons.length > 0) throw new UserError(`this machine cannot run the campaign:\n${reasons.join('\n')}`);

  const remoteMachines = (await runtime.remoteMachines?.()) ?? [];
  const machine = resourcesOf(options.machine, remoteMachines);

  await options.beforeFirstRun?.();
  await mkdir(captures, { recursive: true });
  const unfinished = (await readdir(captures)).filter((name) => name.endsWith('.tmp'));
  for (const name of unfinished) await rm(join(captures, name), { recursive: true });

  const provenanceOf = ({ release, workload }: PlannedRun) => provenance.get(`${release} ${workload}`)!;
  if (campaign.study)
    await runStudy(campaign, campaign.study, folder, { ...options, machine, remoteMachines, provenanceOf });

  const capturedRuns: CapturedRun[] = [];
  let made = 0;
  progress.begin(campaign.runs);
  await using clusters = new KeptClusters(runtime);
  const tmpFolderOf = ({ run_id }: PlannedRun) => `${join(captures, run_id)}.${process.pid}.tmp`;
  /** The findings of runs that were made beside an earlier one, and wait for their turn to be stored. */
  const madeAhead = new Map<PlannedRun, Findings>();
  let crowded: Findings[] = [];
  let jobs =
    options.jobs === 'auto' ? machineJobs(machine.cpus, machine.freeMemoryBytes()) : (options.jobs ?? 1);
  const makeAhead = async (from: number) => {
    const batch = batchOf(campaign.runs.slice(from, from + jobs), captures, options);
    if (batch.length < 2) return;
    await clusters.end();
    progress.start(batch[0]!, 1, batch.length);
    const all = await sideBySide(
      runtime,
      batch.map((run) => (own, ofBatch) => {
        const runOptions = {
          ...options.run,
          load: loadOf(run, null, campaign.seed),
          onStage: progress.stage,
        };
        return makeRun(run, own, tmpFolderOf(run), signal, { ...runOptions, ...ofBatch });
      }),
    );
    for (const [i, run] of batch.entries()) madeAhead.set(run, all[i]!);
    if (options.jobs === 'auto') crowded = crowdedOf(all);
  };
  for (const [i, planned] of campaign.runs.entries()) {
    const finalFolder = join(captures, planned.run_id);
    const hasCapture = existsSync(finalFolder);
    if (i > 0 && planned.block !== campaign.runs[i - 1]!.block) {
      clusters.beginBlock();
      // --until ends the campaign once the confidence intervals are narrow enough. The intervals must come from the earlier blocks alone,
      // so skip the check if a resumed campaign already has a capture of the block that begins here
      if (until && !hasCapture && (await isPreciseEnough(until, planned.block - 1, captures, options))) break;
    }
    if (hasCapture) {
      const manifest: Manifest = JSON.parse(await readFile(join(finalFolder, CAPTURE.manifest), 'utf8'));
      capturedRuns.push(manifest.run);
      progress.skip();
      continue;
    }
    const capacity = await readCapacity(planned, campaign.runs, captures);
    const earlier = (await readdir(captures)).filter((name) => name.replace(/-a\d+$/, '') === planned.run_id);
    const lastTry = Math.max(0, ...earlier.map((name) => Number(name.split('-a').at(-1))));
    for (let tryNumber = lastTry + 1; ; tryNumber++) {
      await requireFreeSpace(folder, machine);
      if (tryNumber === 1 && madeAhead.size === 0) await makeAhead(i);
      const ahead = madeAhead.get(planned);
      madeAhead.delete(planned);
      if (!ahead) progress.start(planned, tryNumber);
      const tmpFolder = tmpFolderOf(planned);
      const run = planForTry(planned, tryNumber);
      const load = loadOf(run, capacity, campaign.seed);
      const runOptions = { ...options.run, load, onStage: progress.stage };
      const findings = ahead ?? (await makeRun(run, clusters, tmpFolder, signal, runOptions));
      const uncertainty = run.calibrates && !findings.failure ? whyUncertain(findings, tmpFolder) : undefined;
      const { evidence: _, ...findingColumns } = findings;
      const row: CapturedRun = {
        ...provenanceOf(planned),
        ...plannedColumns(run, campaign),
        ...findingColumns,
        status_reason: findingColumns.status_reason ?? uncertainty ?? null,
        ...machineColumns(run, remoteMachines),
        offered_per_s: load?.ratePerS ?? null,
        capacity_per_s: capacity,
        // whether the IP address of a node disappears when the node exits
        node_address: runtime.name === 'compose' && losesAddress({ ...planned, load }) ? 'goes' : 'stays',
        repeated: false,
        source: 'measured',
      };
      const isCrowded = ahead && crowded.includes(ahead);
      if (isCrowded) jobs = 1;
      const retryReason =
        uncertainty ??
        retryReasonOf(row, options.repeatDisturbed ?? false) ??
        (isCrowded && 'the machine was too busy for runs side by side');
      const isEngineGone = findings.failure === 'engine_failed';
      const stops = findings.failure && runtime.stopsAtFailure;
      if (stops || (retryReason && tryNumber <= retries)) {
        const run_id = `${planned.run_id}-a${tryNumber}`;
        await sealCapture(tmpFolder, join(captures, run_id), { ...row, run_id, repeated: true });
        if (stops)
          throw new CampaignStopped(
            `Stopped at ${planned.run_id}, so that no further fault hits the cluster: ${findings.status_reason}\nIts logs are in ${join(captures, run_id, CAPTURE.logs)}. Look at the cluster, and then type the command again to continue`,
          );
        progress.note(`trying ${planned.run_id} again: ${retryReason}`);
        if (isEngineGone) {
          // remove the leftovers of this try, which would block the next one
          await cleanUp().catch((error) => {
            const { message } = rethrowBugs(error);
            progress.note(`the remains of the failed run could not be removed: ${message}`);
          });
        }
        continue;
      }
      // this run is not kept, so that --resume repeats it once the container engine answers again
      if (isEngineGone) {
        throw new UserError(
          `${planned.run_id} could not be made: ${findings.status_reason}\nAll finished runs are kept. Fix the problem first. ${RESUME_ADVICE}`,
        );
      }
      await sealCapture(tmpFolder, finalFolder, row);
      made += 1;
      capturedRuns.push(row);
      progress.done(planned, findings);
      break;
    }
  }
  progress.end();
  return summarizeCampaign(capturedRuns, made);
}

/** Returns the first of these runs that can be made side by side. */
function batchOf(runs: readonly PlannedRun[], captures: string, { jobs, runtime }: CampaignRunOptions) {
  const fits = (run: PlannedRun) =>
    run.block === runs[0]!.block &&
    !mustRunAlone(run, jobs) &&
    runtime.allowsJobs?.(run.release) &&
    !existsSync(join(captures, run.run_id));
  const end = runs.findIndex((one) => !fits(one));
  return end < 0 ? runs : runs.slice(0, end);
}

function summarizeCampaign(runs: readonly CapturedRun[], made: number) {
  const failed = runs.filter(({ status }) => status === 'failed');
  const others = runs.filter(({ status }) => status !== 'failed');
  const uncertain = others.filter((run) => run.scenario === CALIBRATION_SCENARIO && run.status_reason);
  return {
    made,
    skipped: runs.length - made,
    failed,
    unconfirmed: others.filter(({ fault_confirmed }) => fault_confirmed === false),
    uncertain,
    disturbed: runs.filter((run) => isDisturbed(run) && !uncertain.includes(run)),
  };
}

/** Whether --until can end the campaign after this many blocks. */
async function isPreciseEnough(until: Until, blocks: number, captures: string, options: CampaignRunOptions) {
  const { halfWidths, progress } = options;
  if (!halfWidths || blocks < until.first) return false;
  const allWidths = await halfWidths(captures, until);
  const knownWidths = allWidths.filter((halfWidth) => halfWidth !== null);
  const widest = `; the widest is ± ${(100 * Math.max(...knownWidths)).toFixed(0)} % of the throughput without a fault`;
  progress.note(
    `after ${blocks} blocks, ${knownWidths.length} of ${allWidths.length} confidence intervals for the effect of a fault on throughput can be computed${knownWidths.length > 0 ? widest : ''}`,
  );
  return canEndCampaign(until, blocks, allWidths);
}

function loadOf(planned: PlannedRun, capacity: number | null, seed: number): Load | null {
  const { client: settings, workload, workers, durationS, position } = planned;
  if (!settings) return null;
  const ratePerS = requestRateOf(settings, capacity);
  return { workload, workers, durationS, settings, ratePerS, seed: seed + position };
}

function retryReasonOf(run: CapturedRun, repeatDisturbed: boolean): string | undefined {
  const { failure, status_reason, other_cpu_fraction: fraction } = run;
  // a kill by a memory limit is not retried: it is a valid outcome, and would happen again
  if (failure) return failure === 'killed_for_memory' ? undefined : status_reason!;
  if (!repeatDisturbed || !isDisturbed(run)) return undefined;
  return `other programs used ${((fraction ?? 0) * 100).toFixed(0)} % of the host's CPU`;
}
