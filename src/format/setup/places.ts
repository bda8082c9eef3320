import type { Queryable } from '../../results/core/query.js';
import { measuredSummaries } from '../../results/performance/summaries.js';
import { hostOf } from './machines.js';
import { distinct, listAll, NOT_RECORDED, type Run } from './values.js';

/** Says what labels such as `machine A` and `session 1` stand for. Empty if no label of these runs has one. */
export async function placesLegend(data: Queryable, runs: readonly Run[]): Promise<string> {
  const runById = new Map(runs.map((run) => [run.run_id, run]));
  const machines: string[] = [];
  let hasSessions = false;
  for (const { trials, places = {}, machine, origin, setting } of await measuredSummaries(data)) {
    const run = trials.map(({ run_id }) => runById.get(run_id)).find(Boolean);
    if (!run) continue;
    const name = places[`machine=${machine}`];
    const isNamed = origin?.endsWith(machine) || setting.includes(`machine=${machine}`);
    if (name && isNamed) machines.push(`${name} (${hostOf(run) || `hardware ${NOT_RECORDED}`})`);
    hasSessions ||= Object.keys(places).some((part) => part.startsWith('seed=') && setting.includes(part));
  }
  const clauses = [
    machines.length > 0 && `results are given for ${listAll(distinct(machines))}`,
    hasSessions && 'each numbered session is a separate series of runs with its own random seed',
  ];
  return clauses.filter(Boolean).join('; ');
}
