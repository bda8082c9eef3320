import type { Queryable } from '../../../src/results/core/query.js';
import { type ConfigurationSummary, measuredSummaries } from '../../../src/results/performance/summaries.js';

/** The configurations and operation types that have a ratio to a baseline. */
export async function summariesWithRatio(data: Queryable): Promise<ConfigurationSummary[]> {
  return (await measuredSummaries(data)).filter(({ ratios }) => ratios.throughput_per_s);
}
