import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { UserError } from '../../src/common/errors.js';
import { readTable } from '../../src/common/read-table.js';
import { restoreIfHidden } from '../../src/dataset/backup.js';
import { TABLES } from '../../src/dataset/schema.js';
import type { EarlierRun } from '../model/planned-run.js';
import { lacksCurrentMethod } from '../planning/method.js';
import { campaignPaths, readCampaign } from './campaign.js';

/** `hasEarlierMethod`: whether it lacks a setting of planning/method.ts. */
type StoredRun = EarlierRun & { campaign: string; hasEarlierMethod: boolean };

/** Reads the runs of a campaign from its folder, or from a dataset. @throws UserError if there are none */
export async function readEarlierRuns(folder: string, campaign: string): Promise<StoredRun[]> {
  const runs = await readRuns(folder);
  const campaignRuns = runs.filter((run) => run.campaign === campaign);
  if (campaignRuns.length > 0) return campaignRuns;
  if (runs.length === 0) throw new UserError(`--after: there are no runs in ${folder}`);
  const names = [...new Set(runs.map((run) => run.campaign))].join(' or ');
  throw new UserError(`--after: ${folder} has no runs of the campaign ${campaign}: set --name to ${names}`);
}

async function readRuns(folder: string): Promise<StoredRun[]> {
  restoreIfHidden(folder);
  const tablePath = join(folder, TABLES.runs.file);
  if (!existsSync(tablePath) || existsSync(campaignPaths(folder).plan)) {
    const { name, runs } = await readCampaign(folder);
    return runs.map((run) => ({ ...run, campaign: name, hasEarlierMethod: lacksCurrentMethod(run) }));
  }
  const rows = readTable(tablePath, ['run_id', 'campaign', 'trial', 'block']);
  return rows.map(({ fields }) => {
    const { run_id, campaign, trial, block } = fields;
    const name = run_id!.split('/').at(-1)!; // in a merged dataset, the run crash-t1 can have the id <campaign>/crash-t1
    return {
      run_id: name,
      campaign: campaign!,
      trial: Number(trial),
      block: Number(block),
      hasEarlierMethod: wasStoredWithoutMethod(fields),
    };
  });
}

function wasStoredWithoutMethod(row: Record<string, string | undefined>): boolean {
  const client = JSON.parse(row['client_settings'] || '{}');
  const nodes = JSON.parse(row['node_settings'] || '{}');
  const lacksFlushTime = row['file_system'] === 'ext4-on-fuse' && nodes.flush_ms === undefined;
  return lacksFlushTime || (client.value_bytes > 0 && !client.padding);
}
