// Reads the table `estimates` as a user's program would: by the first run of each configuration.

import { groupBy } from '../../../src/common/group.js';
import type { Queryable } from '../../../src/results/core/query.js';
import { type Configuration, confirmedConfigurations } from '../../../src/results/derived/configurations.js';
import type { EstimatedMetric, EstimateRow } from '../../../src/results/derived/estimates.js';

interface ReadEstimates extends Configuration {
  kind: EstimateRow['kind'];
  baseline: Configuration | undefined;
  /** Null if the row has no value. */
  estimates: Partial<Record<EstimatedMetric, (EstimateRow & { value: number }) | null>>;
}

async function readEstimates(data: Queryable, condition: string): Promise<ReadEstimates[]> {
  const rows = await data.query<EstimateRow>(
    `FROM estimates WHERE claim IS NULL AND kind <> 'all' AND ${condition} ORDER BY kind, measure`,
  );
  const configurations = await confirmedConfigurations(data);
  return configurations.flatMap((configuration) => {
    const own = rows.filter((row) => row.configuration === configuration.trials[0]?.run_id);
    return [...groupBy(own, ({ kind }) => kind)].map(([kind, ofKind]) => ({
      ...configuration,
      kind,
      baseline: configurations.find(({ trials }) => trials[0]?.run_id === ofKind[0]?.baseline),
      estimates: Object.fromEntries(ofKind.map((row) => [row.measure, row.value === null ? null : row])),
    }));
  });
}

export const ratioEstimates = (data: Queryable): Promise<ReadEstimates[]> =>
  readEstimates(data, 'baseline IS NOT NULL');

export const absoluteEstimates = (data: Queryable): Promise<ReadEstimates[]> =>
  readEstimates(data, 'baseline IS NULL');
