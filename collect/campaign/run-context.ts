// What the steps of a running campaign share.

import { join } from 'node:path';
import { type Load, requestRateOf } from '../model/load.js';
import type { PlannedRun } from '../model/planned-run.js';
import type { MachineFacts, Runtime, RuntimeProvenance } from '../model/runtime.js';
import type { Resources } from '../observe/resources.js';
import type { Until } from '../planning/until.js';
import type { KeptClusters } from '../run/kept-clusters.js';
import type { RunOptions } from '../run/run.js';
import type { Campaign } from './campaign.js';
import type { Progress } from './progress.js';

export interface CampaignRunOptions {
  runtime: Runtime;
  machine: Resources;
  retries: number;
  repeatDisturbed?: boolean;
  /**
   * How many runs of a block may run in parallel. A retry always runs alone. With `auto`, as many as the
   * machine seems to hold; if it turns out too busy, those runs are repeated, and all later ones run alone.
   * Default: 1.
   */
  jobs?: number | 'auto' | undefined;
  progress: Progress;
  signal: AbortSignal;
  run?: RunOptions;
  /** Computes the half widths of the confidence intervals that --until checks, from the captures so far. */
  halfWidths?: (captures: string, until: Until) => Promise<(number | null)[]>;
  beforeFirstRun?: () => Promise<void>;
}

export interface CampaignContext extends CampaignRunOptions {
  readonly campaign: Campaign;
  readonly folder: string;
  readonly capturesFolder: string;
  readonly clusters: KeptClusters;
  /** Empty if the nodes run on this machine. */
  readonly remoteMachines: readonly MachineFacts[];
  provenanceOf(run: Pick<PlannedRun, 'release' | 'workload'>): RuntimeProvenance;
}

/** The folder exists only once the capture is complete. */
export function captureFolderOf(run: PlannedRun, { capturesFolder }: CampaignContext): string {
  return join(capturesFolder, run.run_id);
}

/** Where a run writes its files until its capture is complete. */
export function temporaryFolderOf(run: PlannedRun, context: CampaignContext): string {
  return `${captureFolderOf(run, context)}.${process.pid}.tmp`;
}

/** Returns null for a run without client settings, such as one of the 2022 benchmark. */
export function loadOf(run: PlannedRun, capacityPerS: number | null, campaignSeed: number): Load | null {
  const { client: settings, workload, workers, durationS, position } = run;
  if (!settings) return null;
  const ratePerS = requestRateOf(settings, capacityPerS);
  return { workload, workers, durationS, settings, ratePerS, seed: campaignSeed + position };
}

export async function removeLeftovers({ runtime, progress }: CampaignRunOptions): Promise<void> {
  for (const leftover of await runtime.removeLeftovers())
    progress.note(`removed ${leftover}, which an earlier run had left behind`);
}
