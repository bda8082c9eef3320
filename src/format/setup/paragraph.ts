import { cached, type Queryable } from '../../results/core/query.js';
import { conditionsByRun } from '../../results/runs/conditions.js';
import { allRuns } from '../../results/runs/run.js';
import { describeMachines } from './machines.js';
import { describeSystems } from './systems.js';
import { NOT_RECORDED, type Run } from './values.js';
import { describeWorkloads } from './workloads.js';

/** The setup of some runs, or else of the whole dataset, as running text. */
export async function setupParagraph(data: Queryable, runIds?: readonly string[]): Promise<string> {
  if (!runIds) return describeDataset(data);
  const wanted = new Set(runIds);
  const runs = (await allRuns(data)).filter(({ run_id }) => wanted.has(run_id));
  return describeRuns(data, runs);
}

const describeDataset = cached(async (data) => {
  const runs = (await allRuns(data)).filter(({ repeated: wasReplaced }) => !wasReplaced);
  return describeRuns(data, runs);
});

async function describeRuns(data: Queryable, runs: readonly Run[]): Promise<string> {
  const facts = {
    ...describeSystems(runs),
    ...describeWorkloads(runs),
    ...describeMachines(runs, await conditionsByRun(data)),
  };
  return Object.entries(facts)
    .filter(([, value]) => value !== NOT_RECORDED)
    .map(([name, value]) => `${name}: ${value}.`)
    .join(' ');
}
