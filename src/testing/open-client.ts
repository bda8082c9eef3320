import { join } from 'node:path';
import { packagePath } from '../common/paths.js';
import type { Dataset } from '../dataset/open.js';
import type { Figure } from '../figures/parts/figure.js';
import { ingest } from '../ingest/ingest.js';
import { openDataset, withDataset } from '../results/core/open.js';
import { orEmpty, type Queryable } from '../results/core/query.js';
import { type MadeUpLoad, madeUpClient } from './made-up-client.js';
import { writeClientCampaign } from './made-up-client-campaign.js';
import { ingestInto } from './made-up-dataset.js';
import { makeSharedFolder } from './made-up-once.js';
import { type Cleanup, temporaryFolder, writeCapture } from './made-up-runs.js';

/** Opens the dataset of a made-up campaign that used the client. Tests share the dataset, so no test may change it. */
export async function openClientDataset(context: Cleanup): Promise<Dataset> {
  const folder = await makeSharedFolder(context, 'client', async (sharedFolder) => {
    const captures = temporaryFolder(context);
    writeClientCampaign(captures);
    await ingest({ paths: [captures], out: join(sharedFolder, 'data') });
  });
  const data = await openDataset(join(folder, 'data'));
  context.after(() => data.close());
  return data;
}

/** Opens a dataset that has a made-up run for each of `loads`. */
export async function openDatasetOfLoads(
  context: Cleanup,
  loads: Readonly<Record<string, MadeUpLoad>>,
): Promise<Dataset> {
  const folder = temporaryFolder(context);
  for (const [name, load] of Object.entries(loads))
    writeCapture(join(folder, 'in', name), madeUpClient(load));
  await ingestInto(folder, join(folder, 'data'));
  const data = await openDataset(join(folder, 'data'));
  context.after(() => data.close());
  return data;
}

/** Returns the data of a figure, or undefined if the dataset has none. */
export async function queryFigure(figure: Figure, data: Queryable): Promise<unknown> {
  const [answer] = await orEmpty(figure.query(data, {}).then((one) => [one]));
  return answer;
}

/** Returns the data of a figure from the first dataset that has any: `benchmark`, `client`, or data/shipped/databases. */
export async function queryFigureInAny(
  figure: Figure,
  benchmark: Queryable,
  client: Queryable,
): Promise<unknown> {
  return (
    (await queryFigure(figure, benchmark)) ??
    (await queryFigure(figure, client)) ??
    withDataset(packagePath('data/shipped/databases'), (data) => figure.query(data, {}))
  );
}
