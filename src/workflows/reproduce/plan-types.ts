import type { Campaign } from '../../../collect/campaign/campaign.js';
import type { StudyOptions } from '../../../collect/study/resolve.js';
import type { StartingRuntime } from '../../vocabulary/runtimes.js';
import type { Plan } from '../measure.js';
import type { Selection, Systems } from './study.js';

export interface PlanOptions extends Omit<StudyOptions, 'systems'> {
  full?: boolean;
  /** Whether to replace the workload of 2022 with reads and writes on a fixed schedule (open loop). */
  today?: boolean;
  runtime?: StartingRuntime;
  /** The path of a hosts file. */
  hosts?: string;
  /** The length of a scenario's runs, in seconds. */
  duration?: number;
}

export type CampaignPlan = Omit<Plan, 'name' | 'seed'>;

/** A stopped or finished campaign that is already in the output folder. */
export type ExistingCampaign = Pick<Campaign, 'study'> & { folder: string; blocks?: number };

export interface ReproductionPlan extends Selection {
  /** The name of the campaign and its folders. */
  readonly name: string;
  readonly title?: string | undefined;
  readonly systems: Systems;
  /** Undefined if any runtime will do. */
  readonly runtime: StartingRuntime | undefined;
  readonly notes: readonly string[];
  /**
   * Plans the campaign, once the machines are set up.
   * @param possible what the machines can run
   * @throws UserError if the existing campaign has a different study
   */
  campaign(possible: Selection, existing?: ExistingCampaign): CampaignPlan;
}
