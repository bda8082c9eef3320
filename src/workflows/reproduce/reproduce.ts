import {
  SCENARIOS_2022,
  SCENARIOS_OPEN_LOOP,
  SCENARIOS_QUICK,
} from '../../../collect/reading/read-scenario.js';
import { say } from '../../common/say.js';
import { withDataset } from '../../compat/open.js';
import type { FigureOutcome } from '../../figures/output/pages.js';
import { describeIngest } from '../../ingest/report.js';
import { setUpSwap } from '../../setup/setup.js';
import { DEFAULT_RUNTIME, type StartingRuntime } from '../../vocabulary/runtimes.js';
import { drawDataset } from '../draw.js';
import { hasBegun, measureOnce } from '../measure.js';
import { addSwapIfNeeded, setUpRuntime } from './set-up.js';
import { summarise } from './summary.js';

/**
 * A run lasts `durationS`, or longer if its scenario has a larger `at_least_s`. The speed of a virtual machine changes every few
 * seconds. Short blocks follow these changes, so many short trials give narrower intervals than a few long ones in the same time.
 */
const QUICK = { scenarios: SCENARIOS_QUICK, durationS: 1, trials: 10 };
const FULL = { scenarios: SCENARIOS_2022, durationS: 60, trials: 3 };
const OPEN_LOOP = { scenarios: SCENARIOS_OPEN_LOOP, durationS: 10, trials: 1 };

export interface ReproduceOptions {
  full?: boolean;
  /** Whether to replace the load of 2022 with reads and writes that are sent on a fixed schedule (open loop). */
  today?: boolean;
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
 */
export async function reproduce(options: ReproduceOptions): Promise<Reproduction> {
  sayPhase('set-up');
  const isOpenLoop = options.today; // the option --today asks for today's method of measuring: an open loop
  const plan = isOpenLoop ? OPEN_LOOP : options.full ? FULL : QUICK;
  const { durationS, trials } = options.full ? FULL : plan;
  const setup = await setUpRuntime(plan.scenarios, options.runtime);
  if (setup.notice) say(setup.notice);

  const name = [
    options.full ? 'full' : 'quick',
    ...(isOpenLoop ? ['today'] : []),
    ...(setup.runtime === DEFAULT_RUNTIME ? [] : [setup.runtime]),
  ].join('-');
  const folders = { campaign: `data/${name}-captures`, dataset: `data/${name}` };
  const figuresFolder = `figures/${name}`;

  sayPhase('campaign');
  const isResumed = !options.fresh && hasBegun(folders);
  if (isResumed) say(`using the runs in ${folders.campaign}; to measure again, add --fresh`);
  const { scenarios, hasAddedSwap, swapNotice } = await addSwapIfNeeded(setup.scenarios);
  const campaign = {
    durationS,
    // a campaign that has begun goes on with its own plan, which an earlier release may have made
    ...(isResumed ? { trials: 1, scenarios: [] } : { trials, scenarios }),
    name,
    runtime: setup.runtime,
    seed: 2022,
    network: options.network,
  };
  const report = await measureOnce(campaign, folders, options.fresh).finally(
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
