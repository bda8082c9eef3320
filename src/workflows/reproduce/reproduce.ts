import { dirname, join } from 'node:path';
import { readCampaign } from '../../../collect/campaign/campaign.js';
import { requireEnoughHosts } from '../../../collect/campaign/machines.js';
import { describeCampaign, requireMemory } from '../../../collect/campaign/study-preview.js';
import { localResources } from '../../../collect/observe/resources.js';
import { findCapacity } from '../../../collect/runtimes/capacity.js';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import type { FigureOutcome } from '../../figures/output/pages.js';
import { describeIngest } from '../../ingest/report.js';
import { withDataset } from '../../open/dataset.js';
import { setUpSwap } from '../../setup/setup.js';
import { DEFAULT_RUNTIME } from '../../vocabulary/runtimes.js';
import { drawDataset } from '../draw.js';
import { setupFingerprints } from '../fingerprint.js';
import { draftCampaign, type Folders, hasBegun, measureOnce } from '../measure.js';
import { type PlanOptions, planReproduction } from './plan.js';
import { addSwapIfNeeded, setUpRuntime } from './set-up.js';
import { isOnlyDqlite } from './study.js';
import { summarise } from './summary.js';

const SEED = 2022;

export interface ReproduceOptions extends PlanOptions {
  out?: string;
  fresh?: boolean;
  network?: string;
}

export interface Reproduction {
  readonly datasetFolder: string;
  readonly figuresFolder: string;
  readonly figures: readonly FigureOutcome[];
  /** What differs from the default on this machine, and why. */
  readonly notices: readonly string[];
  readonly summary: string;
}

/**
 * Sets the machine up, runs a campaign, and makes a dataset, figures and a summary. If the load is that of 2022, the summary also has the
 * results of 2022. Unless `fresh` is set, a stopped campaign is resumed, and a finished one is reused.
 * @param args a study file, drivers and names of built-in databases. Default: our own study
 */
export async function reproduce(args: readonly string[], options: ReproduceOptions): Promise<Reproduction> {
  const { out, fresh, network, hosts } = options;
  const { plan, draft } = await checkPlan(args, options);
  const { systems } = plan;

  sayPhase('set-up');
  const setup = await setUpRuntime(plan, hosts);
  if (setup.notice) say(setup.notice);
  const fingerprints = await setupFingerprints(systems.stacks);
  for (const [build, { content }] of Object.entries(draft.builds ?? {})) fingerprints[build] = content;

  const name = setup.runtime === DEFAULT_RUNTIME ? plan.name : `${plan.name}-${setup.runtime}`;
  const folders = out
    ? { campaign: join(out, 'campaign'), dataset: join(out, 'dataset') }
    : { campaign: `data/${name}-captures`, dataset: `data/${name}` };
  const figuresFolder = out ? join(out, 'figures') : `figures/${name}`;

  sayPhase('campaign');
  const begun = fresh ? undefined : await findBegun(folders, out && name);
  const { possible, hasAddedSwap, swapNotice } = await addSwapIfNeeded(setup);
  if (swapNotice) say(swapNotice);
  const measure = async () => {
    const campaign = {
      ...plan.campaign(possible, begun),
      name,
      title: plan.title,
      runtime: setup.runtime,
      seed: SEED,
      network,
      hosts,
    };
    const condition = Object.keys(fingerprints).length > 0 ? ', unless a stack or build has changed' : '';
    if (begun) say(`using the runs in ${folders.campaign}${condition}; to measure again, add --fresh`);
    const request = isOnlyDqlite(systems) ? undefined : { systems: systems.names, fingerprints };
    return measureOnce(campaign, folders, fresh, request);
  };
  const report = await measure().finally(() => hasAddedSwap && setUpSwap(null));

  sayPhase('dataset');
  say(describeIngest(report, folders.dataset).trimEnd());

  sayPhase('figures');
  return {
    datasetFolder: folders.dataset,
    figuresFolder,
    figures: await drawDataset(folders.dataset, figuresFolder),
    notices: [setup.notice, swapNotice].flatMap((notice) => notice || []),
    summary: await withDataset(folders.dataset, summarise),
  };
}

/** Returns what `reproduce` would measure, as text. Starts and installs nothing. */
export async function dryRun(args: readonly string[], options: PlanOptions): Promise<string> {
  const { draft, memoryBytes } = await checkPlan(args, options);
  return describeCampaign(draft, memoryBytes ?? localResources.freeMemoryBytes());
}

/** @throws UserError for what a system, or its machines, do not allow */
async function checkPlan(args: readonly string[], options: PlanOptions) {
  const { cpus, memoryBytes } = await findCapacity(options);
  const plan = await planReproduction(args, options, cpus);
  for (const note of plan.notes) say(`Note: ${note}`);
  const campaign = { ...plan.campaign(plan), name: plan.name, seed: SEED };
  const draft = await draftCampaign(campaign, plan.systems.stacks);
  if (options.hosts) requireEnoughHosts(draft, options.hosts);
  if (memoryBytes !== undefined) requireMemory(draft, memoryBytes);
  return { plan, draft, memoryBytes };
}

/** @param name what the campaign must be called, if the user chose its folder */
async function findBegun(folders: Folders, name: string | undefined) {
  if (!hasBegun(folders)) return undefined;
  const { study, name: begunName } = await readCampaign(folders.campaign);
  if (name && begunName !== name)
    throw new UserError(
      `${dirname(folders.campaign)} has the campaign ${begunName}, not ${name}: choose another --out, or add --fresh`,
    );
  if (study && !study.unbroken)
    say(
      'NOTE: 0.5.0 began this study, so its writes are measured in slices, which biases them. For the present method, add --fresh',
    );
  if (study?.hogCpus)
    say(
      'NOTE: an earlier release began this study, so only its runs with CPU hogs are confined to two CPUs, which biases them. For the present method, add --fresh',
    );
  return { study, folder: folders.campaign };
}

export function sayPhase(title: string): void {
  say(`\n── ${title}`);
}
