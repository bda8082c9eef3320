import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { type Campaign, campaignPaths } from '../../../collect/campaign/campaign.js';
import { runCampaign } from '../../../collect/campaign/run-campaign.js';
import type { CampaignRunOptions } from '../../../collect/campaign/run-context.js';
import { realSurroundings } from '../../../collect/run/surroundings.js';

const MAX_TRIES = 3;

/** A virtual machine that was suspended corrects its clock several times in a row. */
const CLOCK_SETTLE_MS = 20_000;

const SILENT: CampaignRunOptions['progress'] = {
  begin() {},
  start() {},
  stage() {},
  done() {},
  skip() {},
  status() {},
  note() {},
  end() {},
};

/** Runs a campaign, and repeats a run only if the clock was stepped. Any other retry could hide a fault that works only sometimes. */
export async function runStrictCampaign(
  campaign: Campaign,
  folder: string,
  options: Pick<CampaignRunOptions, 'runtime' | 'machine' | 'run'>,
): Promise<void> {
  const { signal } = new AbortController();
  const { clock } = options.run?.surroundings ?? realSurroundings;
  for (let attempt = 1; ; attempt++) {
    const { failed } = await runCampaign(campaign, folder, {
      ...options,
      retries: 0,
      progress: SILENT,
      signal,
    });
    const stepped = failed.filter(({ failure }) => failure === 'clock_stepped');
    if (stepped.length === 0 || attempt === MAX_TRIES) return;
    // the next call makes only the runs that have no capture
    for (const { run_id } of stepped)
      await rm(join(campaignPaths(folder).captures, run_id), { recursive: true });
    await clock.sleep(CLOCK_SETTLE_MS);
  }
}
