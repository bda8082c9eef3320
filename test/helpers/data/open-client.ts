import { join } from 'node:path';
import { packagePath } from '../../../src/common/paths.js';
import type { Dataset } from '../../../src/dataset/open.js';
import type { Figure } from '../../../src/figures/parts/figure.js';
import { withDataset } from '../../../src/open/dataset.js';
import { orEmpty, type Queryable } from '../../../src/results/core/query.js';
import { type MadeUpLoad, madeUpClient } from './made-up-client.js';
import { clientCampaign } from './made-up-client-campaign.js';
import { ingestInto, openShared } from './made-up-dataset.js';
import { type Cleanup, temporaryFolder, writeCapture } from './made-up-runs.js';

/** Opens the dataset of a made-up campaign that used the client. */
export function openClientDataset(context: Cleanup): Promise<Dataset> {
  return openDatasetOfLoads(context, clientCampaign());
}

/** Opens a dataset that has a made-up run for each of `loads`. Tests share the dataset, so no test may change it. */
export function openDatasetOfLoads(context: Cleanup, loads: Record<string, MadeUpLoad>): Promise<Dataset> {
  return openShared(context, loads, (out) => {
    const folder = temporaryFolder(context);
    for (const [name, load] of Object.entries(loads))
      writeCapture(join(folder, 'in', name), madeUpClient(load));
    return ingestInto(folder, out);
  });
}

/** Returns the data of a figure, or undefined if the dataset has none. */
export async function queryFigure(figure: Figure, data: Queryable): Promise<unknown> {
  const [answer] = await orEmpty(figure.query(data, {}).then((one) => [one]));
  return answer;
}

/** Returns the data of a figure from the first dataset that has any: `benchmark`, `client`, or a shipped comparison. */
export async function queryFigureInAny(
  figure: Figure,
  benchmark: Queryable,
  client: Queryable,
): Promise<unknown> {
  return (
    (await queryFigure(figure, benchmark)) ??
    (await queryFigure(figure, client)) ??
    (await withDataset(packagePath('data/shipped/databases'), (data) => queryFigure(figure, data))) ??
    withDataset(packagePath('data/shipped/failover'), (data) => figure.query(data, {}))
  );
}
