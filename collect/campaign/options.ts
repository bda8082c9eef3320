import type { Runtime, RuntimeOptions } from '../model/runtime.js';
import type { Part } from '../planning/part.js';
import type { Until } from '../planning/until.js';
import type { Variation } from '../planning/variants.js';
import type { RawClientSettings } from '../reading/read-scenario.js';
import type { Study } from '../study/configurations.js';
import type { CampaignNeeds } from './campaign.js';
import type { CampaignRunOptions } from './run-context.js';

export interface CollectOptions
  extends Variation,
    Pick<CampaignRunOptions, 'halfWidths' | 'jobs'>,
    Pick<RuntimeOptions, 'tryResults' | 'readKeys'> {
  scenarios: readonly string[];
  /** Adds a baseline and a control to the only scenario, and gives each run its own cluster. With `resume`, `trials` may then change. Default: false. */
  addsBaselines?: boolean;
  /** That scenario with the options filled in, for the dataset. Default: none is kept. */
  scenarioFile?: string;
  /** Adds the scenarios for all faults that this machine can inject. */
  everyFault?: boolean;
  out: string;
  name: string;
  /** The releases that nodes run. Default: the default release of the runtime, and all `builds`; with `stack`, only the builds. */
  releases?: readonly string[];
  /** The TypeScript files of the user's stacks. They are measured beside `releases`. */
  stack?: readonly string[];
  /** The names of the clusters that may be hit, for stacks whose owner runs them. Default: none. */
  hit?: readonly string[] | undefined;
  /** Whether the target `leader` means the first node in a stack that has no leader. Default: false, so such a run is refused. */
  hitFirstNode?: boolean;
  /** Whether runs that their system does not support are left out. Default: false, so the campaign is refused. */
  skipUnsupported?: boolean;
  trials: number;
  /** The options --until and --max-trials, which add blocks until the results are precise enough. Default: exactly `trials` blocks. */
  until?: Pick<Until, 'reach' | 'most'>;
  /** Folders with earlier runs of the campaign: datasets, or folders that `collect` wrote. New runs are numbered after the earlier runs. */
  after?: readonly string[];
  part?: Pick<Part, 'number' | 'of'>;
  /** Also measures each system under steady faults. With `resume`, only its number of trials may change. Default: no study. */
  study?: Study;
  durationS: number;
  faultWorkers?: number;
  seed: number;
  retries: number;
  repeatDisturbed: boolean;
  /** Default: compose; with `resume`, the runtime that the campaign began with. */
  runtime?: Runtime['name'];
  /** The path of the hosts file, for the runtime `hosts`. */
  hosts?: string;
  /** The address range of the nodes, such as 198.19.0.0/16. Default: see `docker/subnet.ts`. */
  network?: string;
  /** The folders of the user's own builds of dqlite. Each key is a build's name in `releases`. */
  builds?: Readonly<Record<string, string>>;
  /** Settings of the client. They override the scenarios' settings. */
  client?: RawClientSettings;
  resume: boolean;
  /** Clears `out` of an earlier campaign. It is called after the last check. Default: such a folder is refused. */
  makeRoom?(): Promise<void>;
  /** Whether the user cannot add scenarios, so that a dry run does not advise it. */
  hasFixedScenarios?: boolean;
  /** Installs what the campaign needs. It is called before the first file is written. */
  setUp(needs: CampaignNeeds): Promise<void>;
}
