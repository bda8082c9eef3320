import { existsSync } from 'node:fs';
import { campaignPaths } from '../collect/campaign.js';
import { type CollectOptions, collect } from '../collect/collect.js';
import { type IngestReport, ingest } from './ingest/ingest.js';
import { setUpCampaign } from './setup/setup.js';

/** `campaign` is the folder for the captures, and `dataset` is the folder for the tables. */
interface MeasureOptions
  extends Omit<CollectOptions, 'out' | 'retries' | 'repeatDisturbed' | 'resume' | 'dryRun' | 'setUp'> {
  campaign: string;
  dataset: string;
}

/** Runs a campaign, or continues one that was stopped, and makes a dataset of its captures. A finished campaign is not run again. */
export async function measure({ campaign, dataset, ...options }: MeasureOptions): Promise<IngestReport> {
  const captures = await collect({
    ...options,
    out: campaign,
    resume: existsSync(campaignPaths(campaign).plan),
    retries: 2,
    repeatDisturbed: false,
    dryRun: false,
    setUp: setUpCampaign,
  });
  return ingest({ paths: [captures], out: dataset });
}
