import { join } from 'node:path';
import { scratchFolder } from '../common/files.js';
import { withDataset } from '../compat/open.js';
import { ingest } from '../ingest/ingest.js';
import { makeEstimates } from '../results/derived/make-estimates.js';
import { NO_FAULT } from '../vocabulary/faults.js';

/**
 * Tells --until how precise the runs so far are. Estimates the throughput with each fault as a fraction of the baseline's, and returns the
 * half width of each confidence interval, or null where there is no interval yet.
 */
export async function halfWidthsOf(captures: string, confidenceLevel: number): Promise<(number | null)[]> {
  using scratch = await scratchFolder();
  const out = join(scratch.path, 'data');
  await ingest({ paths: [captures], out, partial: true });
  const estimates = await withDataset(out, (data) => makeEstimates(data, confidenceLevel));
  const throughputs = estimates.filter(
    ({ claim, fault, measure }) => claim === null && fault !== NO_FAULT && measure === 'answered',
  );
  const ratios = throughputs.filter((one) => one.baseline);
  const meanThroughputs = throughputs.filter((one) => !one.baseline);
  return ratios.map(({ configuration, kind, value, low, high }) => {
    if (low !== null && high !== null) return Math.max(value! - low, high - value!);
    // If a fault stopped all requests in every trial, more trials will never give an interval, so the width counts as 0. The mean
    // throughput shows this case. The ratio does not, because it can be a median, which is 0 even if some trials had answers.
    const mean = meanThroughputs.find((one) => one.configuration === configuration && one.kind === kind);
    return mean?.value === 0 ? 0 : null;
  });
}
