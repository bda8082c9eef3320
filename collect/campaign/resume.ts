import { isDeepStrictEqual } from 'node:util';
import { counted } from '../../src/common/counted.js';
import { UserError } from '../../src/common/errors.js';
import { say } from '../../src/common/say.js';
import { partName } from '../planning/part.js';
import { loadScenario } from '../reading/read-scenario.js';
import { type Campaign, systemsOf } from './campaign.js';
import type { CollectOptions } from './options.js';

/** Returns how the options of --resume contradict the plan of the campaign in `folder`; undefined if they agree with it. */
export function whyNotResumable(
  campaign: Campaign,
  folder: string,
  options: CollectOptions,
): string | undefined {
  const { runtime, part, scenarios, trials, until } = options;
  const plannedScenarios = new Set(campaign.runs.map(({ scenario }) => scenario));
  const stackNodes = campaign.runs.flatMap(({ stack }) => stack?.nodes ?? []);
  const newScenario = scenarios.find(
    (name) =>
      !plannedScenarios.has(
        campaign.runtime === 'attached' ? name : loadScenario(name, undefined, stackNodes).name,
      ),
  );
  if (newScenario !== undefined)
    return `the campaign in ${folder} was planned without the scenario ${newScenario}: start a new campaign with another --out, or with “npm run reproduce -- --fresh”`;
  const newRelease = options.releases?.find(
    (name) => !systemsOf(campaign).some((run) => run.release === name),
  );
  if (newRelease !== undefined)
    return `the campaign in ${folder} was planned without the release ${newRelease}: start a new campaign with another --out`;
  // --trials is compared with the number of blocks, because per_block and --after can make trial numbers higher than that
  const plannedBlocks = new Set(campaign.runs.map(({ block }) => block)).size;
  if (!campaign.part && !options.addsBaselines && plannedBlocks > 0 && trials > plannedBlocks)
    return `--trials ${trials}: the campaign in ${folder} was planned with ${counted(plannedBlocks, 'trial')}, and cannot be extended in that folder. Choose another --out. To add new trials to the old ones, use “npm run collect” with --after ${folder} instead of --resume`;
  if (until && (until.reach !== campaign.until?.reach || until.most !== campaign.until?.most))
    return `--until: the campaign in ${folder} was planned with another --until or --max-trials: leave out --until and --max-trials, or choose another --out`;
  const plannedPart = campaign.part ? `part ${partName(campaign.part)}` : 'a whole campaign';
  if (part && plannedPart !== `part ${partName(part)}`)
    return `--part ${partName(part)}: ${folder} has ${plannedPart}: leave --part out to continue it, or choose another --out`;
  if (runtime && runtime !== campaign.runtime)
    return `--runtime ${runtime}: the campaign in ${folder} was begun with the runtime ${campaign.runtime}: leave --runtime out, or choose another --out`;
  return undefined;
}

/** With the same seed, plans with more and fewer trials begin alike. @throws UserError if these do not */
export function requireSameRuns(begun: Campaign, planned: Campaign, folder: string): void {
  // the stored runs have lost their undefined fields
  const plannedRuns = JSON.parse(JSON.stringify(planned.runs.slice(0, begun.runs.length)));
  if (begun.study || !isDeepStrictEqual(plannedRuns, begun.runs.slice(0, plannedRuns.length)))
    throw new UserError(
      `the campaign in ${folder} was begun with another file or --duration. Repeat them to continue it, choose another --out, or add --fresh`,
    );
}

type StudyTrials = Pick<NonNullable<Campaign['study']>, 'trials' | 'file'>;

/** Gives a study that is resumed the number of trials that is asked for now. */
export function changeTrials(begun: StudyTrials, { trials, file }: StudyTrials): void {
  if (trials === begun.trials) return;
  if (trials < begun.trials)
    say(`Note: nothing after trial ${trials} is measured. Finished runs of later trials stay in the dataset`);
  begun.trials = trials;
  begun.file &&= file;
}
