import type { Campaign } from '../../../collect/campaign/campaign.js';
import { SCENARIOS_2022, SCENARIOS_OPEN_LOOP } from '../../../collect/reading/read-scenario.js';
import type { Plan } from '../measure.js';
import { isOnlyDqlite, type StudyChoices, type Systems, studyPlan, studyScenarios } from './study.js';

/** A run lasts `durationS`, or longer if its scenario has a larger `at_least_s`. */
const FULL = { durationS: 60, trials: 3 };
const SHORT = { durationS: 10, trials: 1 };

export interface Method extends StudyChoices {
  full?: boolean;
  /** Whether to replace the load of 2022 with reads and writes that are sent on a fixed schedule (open loop). */
  today?: boolean;
  /** Without `full` and `today`, more trials are added to a finished study. */
  trials?: number;
}

/** Returns the scenarios that the machine is tried with. */
export function scenariosOf({ full, today, faults }: Method): string[] {
  if (today) return SCENARIOS_OPEN_LOOP;
  return full ? SCENARIOS_2022 : studyScenarios({ faults });
}

/**
 * @param scenarios those of `scenariosOf` that the machine can run
 * @param begun the campaign that is in the folder
 */
export function planOf(
  systems: Systems,
  { full, today, trials, ...choices }: Method,
  scenarios: readonly string[],
  begun?: Pick<Campaign, 'study'>,
): Omit<Plan, 'name' | 'seed'> {
  const lengths = full ? FULL : SHORT;
  // a campaign of whole runs goes on with its own plan, which an earlier release may have made
  if (begun && !begun.study) return { ...lengths, trials: trials ?? 1, scenarios: [] };
  if (full || today) return { ...lengths, trials: trials ?? lengths.trials, scenarios };
  const plan = studyPlan(systems, scenarios, { ...choices, trials: trials ?? begun?.study?.trials });
  // the campaign of a stack is not continued if its files have changed
  return begun && isOnlyDqlite(systems) ? { ...plan, scenarios: [] } : plan;
}
