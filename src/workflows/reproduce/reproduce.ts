import { join } from 'node:path';
import { readCampaign } from '../../../collect/campaign/campaign.js';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { withDataset } from '../../compat/open.js';
import type { FigureOutcome } from '../../figures/output/pages.js';
import { describeIngest } from '../../ingest/report.js';
import { setUpSwap } from '../../setup/setup.js';
import { DEFAULT_RUNTIME, type StartingRuntime } from '../../vocabulary/runtimes.js';
import { drawDataset } from '../draw.js';
import { setupFingerprints } from '../fingerprint.js';
import { hasBegun, measureOnce } from '../measure.js';
import { readSystems } from '../systems.js';
import { type Method, planOf, scenariosOf } from './plan.js';
import { addSwapIfNeeded, setUpRuntime } from './set-up.js';
import { isOnlyDqlite, limitsOfStacks, requireSameStudy, systemsName } from './study.js';
import { summarise } from './summary.js';

export interface ReproduceOptions extends Method {
  out?: string;
  fresh?: boolean;
  runtime?: StartingRuntime;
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
 * @param args stacks' files and names of built-in databases. Default: dqlite
 */
export async function reproduce(args: readonly string[], options: ReproduceOptions): Promise<Reproduction> {
  const systems = await readSystems(args);
  const isDqlite = isOnlyDqlite(systems);
  if ((options.full || options.today) && !isDqlite)
    throw new UserError(
      `--${options.full ? 'full' : 'today'} only works with dqlite: leave it out. For narrower intervals, raise --trials`,
    );
  if (options.runtime === 'process' && !isDqlite)
    throw new UserError('--runtime process only works with dqlite: leave it out');
  if ((options.full || options.today) && (options.faults || options.kind || options.writeSeconds))
    throw new UserError(
      '--full and --today have fixed scenarios: leave out --faults, --kind and --write-seconds',
    );
  for (const limit of limitsOfStacks(systems, options)) say(`Note: ${limit}`);

  sayPhase('set-up');
  const setup = await setUpRuntime(scenariosOf(options), isDqlite ? options.runtime : DEFAULT_RUNTIME);
  if (setup.notice) say(setup.notice);
  const fingerprints = await setupFingerprints(systems.stacks);

  const name = [
    options.full ? 'full' : 'quick',
    options.today && 'today',
    systemsName(systems),
    setup.runtime !== DEFAULT_RUNTIME && setup.runtime,
  ]
    .filter(Boolean)
    .join('-');
  const { out } = options;
  const folders = out
    ? { campaign: join(out, 'campaign'), dataset: join(out, 'dataset') }
    : { campaign: `data/${name}-captures`, dataset: `data/${name}` };
  const figuresFolder = out ? join(out, 'figures') : `figures/${name}`;

  sayPhase('campaign');
  const begun = !options.fresh && hasBegun(folders) ? await readCampaign(folders.campaign) : undefined;
  if (begun && out && begun.name !== name)
    throw new UserError(
      `${out} has the campaign ${begun.name}, not ${name}: choose another --out, or add --fresh`,
    );
  if (begun) requireSameStudy(options, begun.study, folders.campaign);
  if (begun?.study && !begun.study.unbroken)
    say(
      'NOTE: 0.5.0 began this study, so its writes are measured in slices, which biases them. For the present method, add --fresh',
    );
  const condition = systems.files.length > 0 ? ', unless a stack has changed' : '';
  if (begun) say(`using the runs in ${folders.campaign}${condition}; to measure again, add --fresh`);
  const { scenarios, hasAddedSwap, swapNotice } = await addSwapIfNeeded(setup.scenarios);
  if (swapNotice) say(swapNotice);
  const campaign = {
    ...planOf(systems, options, scenarios, begun),
    name,
    runtime: setup.runtime,
    seed: 2022,
    network: options.network,
  };
  const request = isDqlite ? undefined : { systems: systems.names, fingerprints };
  const report = await measureOnce(campaign, folders, options.fresh, request).finally(
    () => hasAddedSwap && setUpSwap(null),
  );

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

export function sayPhase(title: string): void {
  say(`\n── ${title}`);
}
