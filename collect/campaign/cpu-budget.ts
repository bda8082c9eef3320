// Gives the nodes of a campaign's study equal CPU budgets, if they would compete for CPU time.

import type { Runtime } from '../model/runtime.js';
import { systemOf } from '../model/system.js';
import type { NormalUsage } from '../study/configurations.js';
import { canInheritCpuTime, chooseCpuBudget, whyBudgetConflicts } from '../study/cpu-budget.js';
import type { Campaign } from './campaign.js';
import { type Subject, subjectsOf } from './subjects.js';

/** It is chosen once, before anything is measured. */
export function mustChooseCpuBudget(campaign: Campaign): boolean {
  const subjects = subjectsOf(campaign);
  if (subjects.some(({ study }) => !study.sharedCpus || study.cpuBudget || study.usual)) return false;
  return subjects.some((subject) => canInheritCpuTime(systemOf(subject), subject.study));
}

/** Sets the budget of the study and of its leader crashes, if they need one. Returns a sentence that says so, or why they get none. */
export async function setCpuBudget(
  { study, runs }: Campaign,
  usageBySubject: ReadonlyMap<Subject, NormalUsage>,
  runtime: Pick<Runtime, 'whyUnavailable'>,
): Promise<string | undefined> {
  if (!study?.sharedCpus) return undefined;
  const measured = [...usageBySubject].flatMap(([subject, { underWrites }]) =>
    underWrites ? { system: systemOf(subject), study: subject.study, use: underWrites } : [],
  );
  const budget = chooseCpuBudget(measured, study.sharedCpus);
  if (budget === undefined) return undefined;

  const obstacle = whyBudgetConflicts(measured, budget) ?? (await runtime.whyUnavailable('cpu-limit'));
  if (obstacle)
    return `writes fill the CPUs, so a slow follower can speed up the other nodes. They get no CPU budget, because ${obstacle}`;
  for (const part of [study, ...(study.combinations ?? [])]) part.cpuBudget = budget;
  for (const run of runs) run.nodeSettings = { ...run.nodeSettings, cpus: budget };
  return (
    `writes would fill the CPUs, so each node gets ${budget} CPU in all runs, and cannot inherit the CPU time ` +
    'of a slow follower. To choose the budget, set nodes.cpus'
  );
}
