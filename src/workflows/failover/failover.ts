import type { ClientSettings } from '../../../collect/load/settings.js';
import { LEADER_LOSSES, LOSS_NAMES, type Loss, scenarioOf } from '../../answers/failover/losses.js';
import type { Limits } from '../../answers/limits.js';
import { UserError } from '../../common/errors.js';
import { writeFileWhole } from '../../common/files.js';
import { say } from '../../common/say.js';
import { withDataset } from '../../compat/open.js';
import type { FigureOutcome } from '../../figures/output/pages.js';
import { writeReport } from '../../pages/report/write.js';
import { setUpCampaign } from '../../setup/setup.js';
import { ALL_NODES } from '../../vocabulary/node-losses.js';
import { DEFAULT_RELEASE } from '../../vocabulary/releases.js';
import { drawDataset } from '../draw.js';
import { describePlan, measure, type Plan } from '../measure.js';
import { claimPlace } from '../place.js';
import { type Answer, answerOf } from './answer.js';
import { setupFingerprintOf } from './fingerprint.js';
import { defaultFolder, placeOf, type ResultPaths, resultPaths } from './folder.js';
import { readSystems } from './systems.js';

export interface FailoverOptions {
  out?: string;
  /** `all` stands for those that each system can do. Default: the five ways to lose the leader. */
  faults?: readonly Loss[] | 'all';
  jobs?: number;
  trials: number;
  rate?: ClientSettings['rate'];
  name: string;
  network?: string;
  limits: Limits;
}

export interface FailoverResult {
  readonly answer: Answer;
  readonly paths: ResultPaths;
  readonly figures: readonly FigureOutcome[];
  readonly isReportWhole: boolean;
}

/**
 * Makes each system lose its leader in five ways, or injects other faults, and tells what that cost.
 * @param args stacks' files and names of built-in databases
 * @param onAnswer gets the answer before the figures are drawn, so that a figure neither delays nor costs it
 */
export async function failover(
  args: readonly string[],
  options: FailoverOptions,
  onAnswer: (answer: Answer) => Promise<void>,
): Promise<FailoverResult> {
  const { plan, folder, names, stacks, faults } = await prepare(args, options);
  const paths = resultPaths(folder);
  // Compose reads the stacks' files, so it must be installed first
  if (Object.keys(stacks).length > 0)
    await setUpCampaign({
      runtime: 'compose',
      releases: [DEFAULT_RELEASE],
      workloads: new Set(['registers']),
    });
  const fingerprints: Record<string, string> = {};
  for (const system of Object.keys(stacks).sort())
    fingerprints[system] = await setupFingerprintOf(stacks[system]!);
  const { trials, rate, name } = options;
  const request = { systems: names, fingerprints, faults, trials, rate, name };
  using claim = await claimPlace(placeOf(folder), { request });
  await measure(plan, paths, claim);
  const lastLine = options.faults
    ? ''
    : `\nNot tried: ${ALL_NODES.join(', ')}. Add --faults all for these too.\n`;
  const answer = await withDataset(paths.dataset, (data) => answerOf(data, options.limits, lastLine));
  await writeFileWhole(paths.table, answer.text);
  await onAnswer(answer);
  try {
    say('\ndrawing the figures and the report');
    const figures = await drawDataset(paths.dataset, paths.figures, false);
    const { isWhole } = await writeReport(paths.dataset, paths.report);
    return { answer, paths, figures, isReportWhole: isWhole };
  } finally {
    await claim.finish();
  }
}

/** Returns the runs that `failover` would make, as text. */
export async function planFailover(args: readonly string[], options: FailoverOptions): Promise<string> {
  const { plan, folder } = await prepare(args, options);
  return describePlan(plan, resultPaths(folder));
}

async function prepare(args: readonly string[], options: FailoverOptions) {
  const { trials, rate, name, network, jobs = 'auto' } = options;
  const faults = options.faults === 'all' ? LOSS_NAMES : (options.faults ?? LEADER_LOSSES);
  const { names, releases, files, stacks } = await readSystems(args);
  const withOwnLoad = Object.values(stacks).find(({ description }) => description.load)?.description;
  if (withOwnLoad && options.limits.maxLost !== undefined)
    throw new UserError(
      `--max-lost cannot be checked for ${withOwnLoad.label}, because its own load records no keys: leave out --max-lost, or give the stack connect() in place of load`,
    );
  const plan: Plan = {
    scenarios: faults.map(scenarioOf),
    skipUnsupported: options.faults === 'all',
    jobs,
    releases,
    stack: files,
    hitFirstNode: true,
    durationS: 1, // the scenarios and the systems say how long a run must be
    seed: 2022,
    trials,
    rate,
    name,
    network,
  };
  return { plan, folder: options.out ?? defaultFolder(names), names, stacks, faults };
}
