import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { campaignPaths } from '../../../collect/campaign/campaign.js';
import type { Runtime } from '../../../collect/model/runtime.js';
import { localResources } from '../../../collect/observe/resources.js';
import { planCampaign } from '../../../collect/planning/plan.js';
import { parseScenario } from '../../../collect/reading/read-scenario.js';
import { RUNTIME_KINDS } from '../../../collect/runtimes/index.js';
import type { Row } from '../../../src/dataset/schema.js';
import { ingest } from '../../../src/ingest/ingest.js';
import { withDataset } from '../../../src/open/dataset.js';
import { runStrictCampaign } from './strict-campaign.js';

export interface RecordedRun {
  data: string;
  run: Row<'runs'>;
  events: Row<'events'>[];
  evidence: Row<'evidence'>[];
  samples: Row<'samples'>[];
}

/** Runs scenarios in `folder` as one campaign, so that they can share clusters. Each scenario has the fields of a scenario's YAML file. */
export async function runScenarios(
  folder: string,
  runtime: Runtime,
  scenariosToRun: readonly { scenario: object; durationS: number; trial?: number }[],
  release?: string,
): Promise<RecordedRun[]> {
  const out = await mkdtemp(join(folder, 'run-'));
  const { captures } = campaignPaths(out);
  const data = join(out, 'data');
  const releases = RUNTIME_KINDS[runtime.name].releases(release ? [release] : undefined);
  const plans = scenariosToRun.map(({ scenario, durationS, trial = 1 }, i) => {
    const scenarios = [parseScenario(JSON.stringify(scenario), `played-${i}.yml`)];
    return planCampaign({ scenarios, releases, trials: trial, durationS, seed: 1 }).filter(
      ({ block }) => block === trial,
    );
  });
  const campaign = { name: 'once', seed: 1, created_at: '', runtime: runtime.name, runs: plans.flat() };
  await runStrictCampaign(campaign, out, { runtime, machine: localResources }).finally(() =>
    runtime.close?.(),
  );
  await ingest({ paths: [captures], out: data, partial: true });
  await rm(captures, { recursive: true });
  return withDataset(data, (dataset) =>
    Promise.all(
      plans.map(async (runs) => {
        const { run_id } = runs.at(-1)!;
        const rows = <R extends object>(table: string) =>
          dataset.query<R>(`FROM ${table} WHERE run_id = $run_id`, { run_id });
        return {
          data,
          run: (await rows<Row<'runs'>>('runs'))[0]!,
          events: await rows('(FROM events ORDER BY time_ns)'),
          evidence: await rows('evidence'),
          samples: await rows('(FROM samples ORDER BY time_ns)'),
        };
      }),
    ),
  );
}
