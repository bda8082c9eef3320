import { join } from 'node:path';
import { scratchFolder } from '../common/files.js';
import { ingest } from '../ingest/ingest.js';
import { withDataset } from '../open/dataset.js';
import { hasOutage } from '../results/performance/notes.js';
import { halfWidth } from '../results/performance/ratio.js';
import { measuredSummaries } from '../results/performance/summaries.js';

/**
 * Tells --until how precise the runs so far are. Estimates the throughput with each fault as a fraction of the baseline's, and returns the
 * half width of each confidence interval, or null where there is no interval yet.
 */
export async function halfWidthsOf(captures: string, confidenceLevel: number): Promise<(number | null)[]> {
  using scratch = await scratchFolder();
  const out = join(scratch.path, 'data');
  await ingest({ paths: [captures], out, partial: true });
  const means = await withDataset(out, measuredSummaries);
  const ratios = means.flatMap((mean) => (hasOutage(mean) ? [] : (mean.ratios.throughput_per_s ?? [])));
  return ratios.map((ratio) => halfWidth(ratio, confidenceLevel));
}
