import type { Queryable } from '../../results/core/query.js';
import { impactByRun } from '../../results/derived/impacts.js';
import { configurationSummaries } from '../../results/performance/summaries.js';
import { allRuns } from '../../results/runs/run.js';
import { seriesByRun } from '../../results/runs/series-summary.js';
import { outageTable } from '../outage-table.js';
import { formatRunResults, unmeasuredLine } from '../run-results.js';
import { TABLE_FORMATS } from './formats.js';
import { EACH_RUN_NOTE, failureTable } from './performance-text.js';
import { MAX_LISTED_RUNS, seriesTables } from './series.js';

/** Like `formatRunResults` for a few runs. More get the tables over their configurations. */
export async function formatMainResults(data: Queryable): Promise<string> {
  const runCount = (await impactByRun(data)).size + (await seriesByRun(data)).size;
  if (runCount <= MAX_LISTED_RUNS) return formatRunResults(data);
  const tables = [
    await outageTable(data),
    ...(await seriesTables(data, true)),
    failureTable(await configurationSummaries(data)),
  ];
  const invalid = (await allRuns(data)).filter(({ consistency }) => consistency === 'invalid');
  const remarks = [
    ...(invalid.length > 0 ? [`Inconsistent: ${invalid.map(({ run_id }) => run_id).join(', ')}`] : []),
    EACH_RUN_NOTE,
  ];
  const { table, remark } = TABLE_FORMATS.table;
  const blocks = [...tables.filter(({ rows }) => rows.length > 0).map(table), ...remarks.map(remark)];
  return blocks.join('\n') + (await unmeasuredLine(data));
}
