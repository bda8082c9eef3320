import { groupBy } from '../../common/group.js';
import type { Row } from '../../dataset/schema.js';
import { hostAlias } from '../../vocabulary/machines.js';
import { cached } from '../core/query.js';

type Host = Pick<
  Row<'runs'>,
  'run_id' | 'campaign' | 'seed' | 'part' | 'host' | 'host_cpu_model' | 'host_cpus'
>;

/** The machine of a campaign whose blocks were divided among machines on purpose. Each block, and so each pair, is still of one. */
export const SEVERAL_MACHINES = 'several machines';

/** Names the machine of each run: its host name, with its CPU if that is ambiguous. Empty where it was not recorded. */
export const machineByRun = cached(async (data): Promise<ReadonlyMap<string, string>> => {
  const runs = await data.query<Host>(
    `SELECT run_id, campaign, seed, part, host_cpu_model, host_cpus,
       -- the oldest runs have no host name
       coalesce(host, min(host) OVER (PARTITION BY campaign, host_cpu_model, host_cpus)) AS host
     FROM runs`,
  );
  const names = new Map<string, string>();
  // runs that came back in a package have the alias of their host
  for (const ofHost of groupBy(runs, (run) => run.host && hostAlias(run.host)).values()) {
    const host = ofHost[0]?.host;
    const models = groupBy(ofHost, (run) => run.host_cpu_model);
    for (const [model, ofModel] of models) {
      const differInCores = new Set(ofModel.map((run) => run.host_cpus)).size > 1;
      for (const { run_id, host_cpus } of ofModel) {
        const words = [host, (!host || models.size > 1) && model, differInCores && `${host_cpus} CPUs`];
        names.set(run_id, words.filter(Boolean).join(' '));
      }
    }
  }
  const inParts = runs.filter(({ part }) => part !== null);
  for (const session of groupBy(inParts, ({ campaign, seed }) => `${campaign}\n${seed}`).values())
    if (new Set(session.map(({ run_id }) => names.get(run_id))).size > 1)
      for (const { run_id } of session) names.set(run_id, SEVERAL_MACHINES);
  return names;
});
