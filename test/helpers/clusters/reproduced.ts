import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { withDataset } from '../../../src/open/dataset.js';
import { repeats2022 } from '../../../src/results/core/run-filters.js';
import { published } from '../../../src/results/derived/published.js';
import { hasRatios } from '../../../src/results/performance/harm.js';
import { measuredSummaries } from '../../../src/results/performance/summaries.js';
import { isLimit } from '../../../src/vocabulary/faults.js';
import { EXAMPLE } from '../data/example.js';

/** Ratios may be this many times larger or smaller than in the example, because machines differ. */
const MAX_FACTOR = 4;

/** Compares the results of `npm run reproduce` with the example dataset, and returns a line for each problem. */
export async function reproductionProblems(dataset: string, pictures: string): Promise<string[]> {
  const plots = new Set(published().map(({ figure }) => `${figure}.png`));
  const missing = [...plots].filter((plot) => !existsSync(join(pictures, plot)));
  const measured = await throughputRatiosOf(dataset);
  const deviations = [...(await throughputRatiosOf(EXAMPLE))].flatMap(([label, expected]) => {
    const actual = measured.get(label);
    if (actual !== undefined && actual > expected / MAX_FACTOR && actual < expected * MAX_FACTOR) return [];
    const actualText = actual === undefined ? 'nothing was measured' : `× ${actual.toFixed(2)}`;
    return [`${label}: ${actualText}, expected about × ${expected.toFixed(2)}`];
  });
  return [...missing.map((plot) => `${plot} is missing`), ...deviations];
}

/** For each fault, returns the share of reads. The example has other limits than a study, so those are left out. */
async function throughputRatiosOf(dataset: string): Promise<Map<string, number>> {
  const means = await withDataset(dataset, measuredSummaries);
  const compared = means.filter(
    (one) => one.kind === 'read' && hasRatios(one) && repeats2022(one) && !isLimit(one.fault),
  );
  return new Map(
    compared.map(({ scenario, severity, kind, ratios }) => [
      [scenario, severity, kind].filter((part) => part !== null).join(' '),
      ratios.throughput_per_s?.value ?? 0,
    ]),
  );
}
