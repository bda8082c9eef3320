import { MAIN_FIGURES } from '../figures/index.js';
import type { Queryable } from '../results/core/query.js';
import { allRuns } from '../results/runs/run.js';
import { databaseKey } from '../vocabulary/databases.js';

/** `node-…` take the place of the five plots where the role of the node is unknown. */
const OTHERS = [
  'published',
  'node-throughput',
  'node-latency',
  'severity-levels',
  'at-a-glance',
  'stated-outages',
];

/**
 * The built-in figures that the terminal and index.html present. The rest are diagnostics.
 * @param outages the dataset of the figure `databases`, if that is drawn
 */
export async function presentedFigures(outages?: Queryable): Promise<string[]> {
  const systems = new Set(outages && (await allRuns(outages)).map(databaseKey));
  return [...MAIN_FIGURES, ...OTHERS, ...(systems.size > 1 ? ['databases'] : [])];
}
