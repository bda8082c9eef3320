import { counted } from '../../common/counted.js';
import type { Queryable } from '../../results/core/query.js';
import { measuredSummaries } from '../../results/performance/summaries.js';
import { allRuns } from '../../results/runs/run.js';
import { distinctLabels } from '../../vocabulary/databases.js';
import { NOT_KNOWN } from '../../vocabulary/not-known.js';
import { formatVersion } from '../labels.js';
import { sizeOf } from './systems.js';
import { distinct } from './values.js';

const MAX_NAMED_SYSTEMS = 4;

/** Returns `dqlite 1.18.1 · 3 nodes · 1 to 16 workers · 20 trials per configuration`, without what was not recorded. */
export async function setupLine(data: Queryable): Promise<string> {
  const runs = (await allRuns(data)).filter(({ repeated }) => !repeated);
  const labelOf = distinctLabels(runs);
  const named = runs.filter((run) => run.database !== NOT_KNOWN || run.database_label);
  const labels = distinct(named.map(labelOf));
  const systems =
    labels.length === 1 ? distinct(named.map((run) => formatVersion(run) ?? labelOf(run))) : labels;
  const sizes = distinct(runs.map(sizeOf));
  const workers = runs.flatMap((run) => run.workers ?? []);
  const trials = (await measuredSummaries(data)).map(({ rows }) => rows.length);
  const facts = [
    systems.length <= MAX_NAMED_SYSTEMS && systems.join('; '),
    sizes.length === 1 && sizes[0],
    workers.length > 0 && countedRange(workers, 'worker'),
    trials.length > 0 && `${countedRange(trials, 'trial')} per configuration`,
  ];
  return facts.filter(Boolean).join(' · ');
}

function countedRange(counts: readonly number[], noun: string): string {
  const [least, most] = [Math.min(...counts), Math.max(...counts)];
  return least === most ? counted(most, noun) : `${least} to ${counted(most, noun)}`;
}
