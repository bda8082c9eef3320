import { readDataPackage } from './datapackage.js';
import type { Dataset } from './open.js';

export const SUMMARY_LEFT_OUT =
  'does not keep the written summary, which may not fit its runs. To write one, use "dataset describe --summary"';

/** In a dataset that was opened for some of its systems, a temporary table `runs` hides the stored one. */
const HAS_ALL_RUNS_SQL = 'SELECT (SELECT count(*) FROM runs) = count(*) AS hasAllRuns FROM memory.main.runs';

/** Returns what the authors wrote about the result. It is about all runs, so it is undefined if some of them are hidden. */
export async function writtenSummaryOf(data: Dataset): Promise<string | undefined> {
  const { summary } = await readDataPackage(data.folder);
  if (!summary) return undefined;
  const [row] = await data.query<{ hasAllRuns: boolean }>(HAS_ALL_RUNS_SQL);
  return row?.hasAllRuns ? summary : undefined;
}
