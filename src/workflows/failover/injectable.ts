import { runnableScenarios } from '../../../collect/collect.js';
import { UserError } from '../../common/errors.js';
import { indent, say } from '../../common/say.js';
import { setUpCampaign } from '../../setup/setup.js';
import { DEFAULT_RELEASE } from '../../vocabulary/releases.js';
import { DEFAULT_RUNTIME } from '../../vocabulary/runtimes.js';
import { checkPlan, type Folders, type Plan } from '../measure.js';

/**
 * Leaves out the faults that this machine cannot inject. `leftOut` has a line with the reason for each.
 * @throws UserError if none remains
 */
export async function withInjectableFaults(
  plan: Plan,
  folders: Folders,
): Promise<{ plan: Plan; leftOut: string[] }> {
  if (plan.runtime === 'attached') return { plan, leftOut: [] };
  // probing the machine may install and build, so mistakes in the plan are reported first
  await checkPlan(plan, folders);
  await setUpCampaign({
    runtime: DEFAULT_RUNTIME,
    releases: [DEFAULT_RELEASE],
    workloads: new Set(['registers']),
  });
  const { scenarios, refused } = await runnableScenarios(plan.scenarios, DEFAULT_RUNTIME);
  if (scenarios.length === 0)
    throw new UserError(
      `this machine cannot inject any of the faults:\n${indent(refused.join('\n'))}\nChoose others with --faults, or use another machine`,
    );
  for (const reason of refused) say(`Left out: ${reason}`);
  return { plan: { ...plan, scenarios }, leftOut: refused };
}
