import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { UserError } from '../../src/common/errors.js';
import { isDisturbed } from '../../src/vocabulary/flags.js';
import { CALIBRATION_SCENARIO } from '../../src/vocabulary/workloads.js';
import { CAPTURE, type CapturedRun, type Manifest } from '../capture/format.js';
import type { Runtime, RuntimeProvenance } from '../model/runtime.js';
import { runtimeObstacles } from '../planning/capabilities.js';
import { canEndCampaign } from '../planning/until.js';
import { KeptClusters } from '../run/kept-clusters.js';
import { type Campaign, campaignPaths, needsOf } from './campaign.js';
import { resourcesOf } from './machines.js';
import { ParallelRuns } from './parallel-runs.js';
import {
  type CampaignContext,
  type CampaignRunOptions,
  captureFolderOf,
  removeLeftovers,
} from './run-context.js';
import { runStudy } from './run-study.js';
import { runWithRetries } from './run-with-retries.js';
import { faultsOfStudy } from './study-columns.js';

/** The counts and failures include the runs of a study. The other lists have only runs of scenarios. */
export interface CampaignSummary {
  made: number;
  /** How many runs already had a capture. */
  skipped: number;
  failed: CapturedRun[];
  /** Runs without evidence that their fault took effect. */
  unconfirmed: CapturedRun[];
  /** Calibrations with an imprecise result. */
  uncertain: CapturedRun[];
  /** Runs during which other programs used too much CPU. */
  disturbed: CapturedRun[];
}

/**
 * Runs a campaign: first its study, if it has one, and then its scenarios. Whatever already has a capture is
 * skipped, so the same call resumes a stopped campaign.
 * @throws UserError before the first run if this machine lacks something that a fault needs
 */
export async function runCampaign(
  campaign: Campaign,
  folder: string,
  options: CampaignRunOptions,
): Promise<CampaignSummary> {
  const { runtime } = options;
  await removeLeftovers(options);
  const provenanceOf = await prepareReleases(campaign, options);
  await requireCapabilities(campaign, runtime);
  const remoteMachines = (await runtime.remoteMachines?.()) ?? [];
  const machine = resourcesOf(options.machine, remoteMachines);

  await options.beforeFirstRun?.();
  const capturesFolder = campaignPaths(folder).captures;
  await mkdir(capturesFolder, { recursive: true });
  await removeUnfinishedCaptures(capturesFolder);

  await using clusters = new KeptClusters(runtime);
  const context: CampaignContext = {
    ...options,
    campaign,
    folder,
    capturesFolder,
    clusters,
    machine,
    remoteMachines,
    provenanceOf,
  };
  const ofStudy = await runStudy(campaign, folder, context);
  const summary = await runScenarios(context);
  return {
    ...summary,
    made: summary.made + ofStudy.made.length,
    skipped: summary.skipped + ofStudy.skipped,
    failed: [...ofStudy.made.filter((run) => run.failure), ...summary.failed],
  };
}

async function runScenarios(context: CampaignContext): Promise<CampaignSummary> {
  const { campaign, clusters, progress } = context;
  progress.begin(campaign.runs);
  const parallelRuns = new ParallelRuns(context);
  const capturedRuns: CapturedRun[] = [];
  let madeCount = 0;
  let currentBlock = campaign.runs[0]?.block;

  for (const planned of campaign.runs) {
    const captureFolder = captureFolderOf(planned, context);
    const hasCapture = existsSync(captureFolder);
    if (planned.block !== currentBlock) {
      currentBlock = planned.block;
      clusters.beginBlock();
      // The confidence intervals must come from the earlier blocks alone. So they are not checked if a
      // resumed campaign already has a capture of this block.
      if (!hasCapture && (await isPreciseEnough(planned.block - 1, context))) break;
    }
    if (hasCapture) {
      capturedRuns.push(await readCapturedRun(captureFolder));
      progress.skip();
    } else {
      capturedRuns.push(await runWithRetries(planned, parallelRuns, context));
      madeCount += 1;
    }
  }

  progress.end();
  return summarizeCampaign(capturedRuns, madeCount);
}

/** Builds what each release and workload needs. Returns a function that looks up the versions of a run. */
async function prepareReleases(
  campaign: Campaign,
  { runtime, signal }: CampaignRunOptions,
): Promise<CampaignContext['provenanceOf']> {
  const { releases, workloads } = needsOf(campaign);
  const provenances = new Map<string, RuntimeProvenance>();
  for (const release of releases) {
    // a user's system is prepared by a test start, and one start serves all workloads
    const isUserSystem = campaign.stacks?.[release] !== undefined;
    const sharedProvenance = isUserSystem ? await runtime.prepare(release, workloads, signal) : undefined;
    for (const workload of workloads) {
      const provenance = sharedProvenance ?? (await runtime.prepare(release, new Set([workload])));
      provenances.set(`${release} ${workload}`, provenance);
    }
  }
  return ({ release, workload }) => {
    const provenance = provenances.get(`${release} ${workload}`);
    assert(provenance, `${release} was not prepared for ${workload}`);
    return provenance;
  };
}

async function requireCapabilities(campaign: Campaign, runtime: Runtime): Promise<void> {
  const reasons = await runtimeObstacles([...campaign.runs, ...faultsOfStudy(campaign)], runtime);
  if (reasons.length > 0) throw new UserError(`this machine cannot run the campaign:\n${reasons.join('\n')}`);
}

async function removeUnfinishedCaptures(capturesFolder: string): Promise<void> {
  for (const name of await readdir(capturesFolder)) {
    if (name.endsWith('.tmp')) await rm(join(capturesFolder, name), { recursive: true });
  }
}

async function readCapturedRun(captureFolder: string): Promise<CapturedRun> {
  const manifest: Manifest = JSON.parse(await readFile(join(captureFolder, CAPTURE.manifest), 'utf8'));
  return manifest.run;
}

/** Whether the confidence intervals are narrow enough for --until to end the campaign. */
async function isPreciseEnough(finishedBlocks: number, context: CampaignContext): Promise<boolean> {
  const { until } = context.campaign;
  if (!until || !context.halfWidths || finishedBlocks < until.first) return false;
  const halfWidths = await context.halfWidths(context.capturesFolder, until);
  context.progress.note(formatPrecision(finishedBlocks, halfWidths));
  return canEndCampaign(until, finishedBlocks, halfWidths);
}

function formatPrecision(finishedBlocks: number, halfWidths: readonly (number | null)[]): string {
  const knownWidths = halfWidths.filter((halfWidth) => halfWidth !== null);
  const counts = `after ${finishedBlocks} blocks, ${knownWidths.length} of ${halfWidths.length}`;
  const text = `${counts} confidence intervals for the effect of a fault on throughput can be computed`;
  if (knownWidths.length === 0) return text;
  const widestPercent = (100 * Math.max(...knownWidths)).toFixed(0);
  return `${text}; the widest is ± ${widestPercent} % of the throughput without a fault`;
}

function summarizeCampaign(runs: readonly CapturedRun[], madeCount: number): CampaignSummary {
  const completed = runs.filter((run) => run.status !== 'failed');
  const uncertain = completed.filter((run) => run.scenario === CALIBRATION_SCENARIO && run.status_reason);
  return {
    made: madeCount,
    skipped: runs.length - madeCount,
    failed: runs.filter((run) => run.status === 'failed'),
    unconfirmed: completed.filter((run) => run.fault_confirmed === false),
    uncertain,
    disturbed: runs.filter((run) => isDisturbed(run) && !uncertain.includes(run)),
  };
}
