import { basename } from 'node:path';
import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { firstRepeated } from '../../common/repeated.js';
import { say } from '../../common/say.js';
import type { Row } from '../../dataset/schema.js';

interface DatasetRuns {
  readonly folder: string;
  readonly runs: readonly Row<'runs'>[];
}

/**
 * Makes run IDs unique. If two are equal, every ID gets its campaign as a prefix: `pause-1` of `monday` becomes `monday/pause-1`. A
 * campaign whose name occurs in several datasets is first renamed after the folder of its dataset.
 */
export function withUniqueRunIds(datasets: readonly DatasetRuns[]): Row<'runs'>[][] {
  refuseDuplicateRuns(datasets);
  const unchanged = datasets.map(({ runs }) => [...runs]);
  if (duplicateRunId(unchanged) === undefined) return unchanged;
  const renamed = datasets.map((dataset) => {
    const others = datasets.filter((one) => one !== dataset).flatMap(({ runs }) => runs);
    const otherCampaigns = new Set(others.map(({ campaign }) => campaign));
    const hasOneCampaign = new Set(dataset.runs.map(({ campaign }) => campaign)).size === 1;
    return dataset.runs.map((run) => {
      // the new name is that of the dataset's folder. If the dataset has several campaigns, their old names are added to keep them apart
      const newName = `${basename(dataset.folder)}${hasOneCampaign ? '' : `-${run.campaign}`}`;
      const campaign = otherCampaigns.has(run.campaign) ? newName : run.campaign;
      return { ...run, campaign, run_id: `${campaign}/${run.run_id}` };
    });
  });
  const duplicate = duplicateRunId(renamed);
  if (duplicate === undefined) return renamed;
  throw new UserError(`two runs would be called ${duplicate}: rename the folder of one dataset`);
}

/** @throws UserError if two datasets have the same run, even if an earlier merge put a prefix before its name in one of them */
function refuseDuplicateRuns(datasets: readonly DatasetRuns[]): void {
  const startedRuns = datasets.flatMap(({ folder, runs }) => {
    const started = runs
      // a run is recognised by its ID and the time at which its load began. Runs that failed before their load began are skipped
      .filter(({ started_at }) => started_at !== null)
      .map(({ run_id, started_at }) => ({
        folder,
        run_id,
        key: `${run_id.split('/').at(-1)} ${started_at}`,
      }));
    // duplicates within one dataset are allowed: `ingest` may have read two copies of the 2022 benchmark's output files
    return [...groupBy(started, ({ key }) => key).values()].flatMap((copies) => copies.slice(0, 1));
  });
  const duplicate = firstRepeated(startedRuns.map(({ key }) => key));
  const [one, other] = startedRuns.filter(({ key }) => key === duplicate);
  if (one)
    throw new UserError(
      `the run ${one.run_id} is in both ${one.folder} and ${other!.folder}: merge only one of them, or a subset without this run`,
    );
}

function duplicateRunId(datasets: readonly Row<'runs'>[][]): string | undefined {
  return firstRepeated(datasets.flat().map(({ run_id }) => run_id));
}

/** Renames the campaign of a dataset. Several campaigns keep their names after the new one. */
export function withName(dataset: DatasetRuns, name: string | undefined): DatasetRuns {
  if (name === undefined) return dataset;
  const hasOneCampaign = new Set(dataset.runs.map(({ campaign }) => campaign)).size === 1;
  const runs = dataset.runs.map((run) => ({
    ...run,
    campaign: hasOneCampaign ? name : `${name}-${run.campaign}`,
  }));
  return { ...dataset, runs };
}

/** Runs of different machines are kept apart, but imported runs do not name theirs. */
export function notePooledCampaigns(datasets: readonly Row<'runs'>[][]): void {
  const campaigns = datasets.flatMap((runs) => [
    ...new Set(
      runs.filter(({ host, host_cpu_model }) => !host && !host_cpu_model).map(({ campaign }) => campaign),
    ),
  ]);
  const shared = firstRepeated(campaigns);
  if (shared !== undefined)
    say(
      `note: several datasets have the campaign ${shared}, so their runs are pooled. If they come from different machines, add --names`,
    );
}
