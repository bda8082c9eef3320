import { existsSync } from 'node:fs';
import { type Campaign, campaignPaths } from '../../collect/campaign/campaign.js';
import { createCampaign } from '../../collect/campaign/create-campaign.js';
import type { Stacks } from '../../collect/campaign/stacks.js';
import { type CollectOptions, collect, planOnly } from '../../collect/collect.js';
import { UserError } from '../common/errors.js';
import { withOutput } from '../common/output.js';
import { requireReplaceable } from '../dataset/create.js';
import { type IngestReport, ingest } from '../ingest/ingest.js';
import { writtenKeys } from '../ingest/logs/written-keys.js';
import { tryResults } from '../ingest/try-results.js';
import { setUpCampaign } from '../setup/setup.js';
import { type Claim, claimPlace } from './place.js';

/** What a workflow chooses of a campaign. */
export type Plan = Omit<
  CollectOptions,
  'out' | 'retries' | 'repeatDisturbed' | 'resume' | 'setUp' | 'makeRoom'
> & {
  /** Of the dataset. Default: one with the names of its systems. */
  title?: string | undefined;
  keepRequests?: boolean | undefined;
};

export interface Folders {
  readonly campaign: string;
  readonly dataset: string;
}

const COMMON = { retries: 2, repeatDisturbed: false, setUp: setUpCampaign, readKeys: writtenKeys };

export function hasBegun({ campaign }: Folders): boolean {
  return existsSync(campaignPaths(campaign).plan);
}

/** Runs a campaign, or the rest of one that `claim` continues, and makes a dataset of its captures. */
export async function measure(plan: Plan, folders: Folders, claim: Claim) {
  const resume = claim.isContinued && hasBegun(folders);
  const { captures, hasOnlyFailed } = await collect({
    tryResults,
    ...plan,
    ...COMMON,
    out: folders.campaign,
    resume,
    makeRoom: claim.makeRoom,
  });
  return {
    report: await ingest({
      paths: [captures],
      out: folders.dataset,
      force: true, // the claim has moved any other dataset away
      title: plan.title,
      keepRequests: plan.keepRequests,
    }),
    hasOnlyFailed,
  };
}

/**
 * Measures into two folders that stand among other datasets. Unless `fresh` is set, a finished campaign is used as it is. Earlier results
 * move to `DATASET-earlier`.
 * @param request what is measured. A campaign of another request is not continued
 * @throws UserError if every run failed
 */
export async function measureOnce(
  plan: Plan,
  folders: Folders,
  fresh = false,
  request?: object,
): Promise<IngestReport> {
  const { campaign, dataset } = folders;
  const isBegun = hasBegun(folders);
  const results = isBegun ? [dataset, campaign] : [dataset];
  const place = { name: dataset, results, record: `${campaign}.json`, earlier: `${dataset}-earlier` };
  await requireReplaceable(dataset);
  const continues = isBegun && !fresh ? 'stopped or finished' : 'none';
  using claim = await claimPlace(place, { request, continues, mayLackRecord: true });
  const { report, hasOnlyFailed } = await measure(plan, folders, claim);
  await claim.finish();
  if (hasOnlyFailed)
    throw new UserError(
      `every run failed. Their logs are in ${campaignPaths(campaign).captures}\nFix the problem, remove ${campaign}, and run your command again`,
    );
  return report;
}

/** Returns the runs that `measure` would make, as text. */
export function describePlan(plan: Plan, { campaign }: Folders): Promise<string> {
  return planOnly({ ...plan, ...COMMON, out: campaign, resume: false, hasFixedScenarios: true });
}

/** Prints no notes, because `measure` will. @throws UserError if `measure` would refuse the plan on every machine */
export async function checkPlan(plan: Plan, folders: Folders): Promise<void> {
  const discard = { write: () => {} };
  await withOutput({ stdout: discard, stderr: discard }, () => describePlan(plan, folders));
}

/** Returns the campaign that `measure` would begin. It installs nothing. @throws UserError if a system does not support a run */
export function draftCampaign(plan: Plan, stacks: Stacks): Promise<Campaign> {
  return createCampaign({ ...plan, ...COMMON, out: '', resume: false }, stacks);
}
