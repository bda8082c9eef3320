// The option --where.

import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { confineToFolder, selectOnly } from '../../dataset/confined-query.js';
import { TABLES } from '../../dataset/schema.js';
import { withDataset } from '../../open/dataset.js';
import { unmeasuredValuesSql } from '../../open/own-columns.js';
import { PERFORMANCE } from '../../results/performance/table.js';

const RUN_COLUMNS: readonly string[] = TABLES.runs.columns.map(({ name }) => name);
const SHARED_COLUMNS = PERFORMANCE.columns
  .map(({ name }) => name)
  .filter((name) => RUN_COLUMNS.includes(name));

/** Older runs leave `database` empty for dqlite. With `hasBothSources`, `source` is ambiguous on purpose. */
const candidatesSql = (hasBothSources: boolean, unmeasuredSql: string): string => `
  (SELECT * REPLACE (coalesce(database, 'dqlite') AS database) FROM runs) runs LEFT JOIN
  (SELECT run_id, ${hasBothSources ? 'source, ' : ''}* EXCLUDE (${SHARED_COLUMNS.join(', ')}) FROM performance UNION ALL BY NAME ${unmeasuredSql}) performance USING (run_id)`;

function adviceOn({ message }: Error): string {
  if (/Ambiguous reference to column name "source"/i.test(message))
    return "which source do you mean? Write campaign for the name of a merged dataset, which performance calls source, or runs.source for 'measured' and 'imported'";
  return `${message.split('\nLINE')[0]?.trim()}\nExpected: a condition on columns of runs or performance, such as "target_role <> 'follower' and kind = 'write'"`;
}

interface Match {
  run_id: string;
  /** Whether the condition also fails for a row of the run, such as that of its reads. */
  is_partial: boolean;
}

/** Returns the IDs of the runs for which a condition on the columns of `runs` and `performance` holds. */
export async function runsWhere(folder: string, condition: string): Promise<string[]> {
  return (await matchesOf(folder, condition)).map(({ run_id }) => run_id);
}

export async function matchesOf(folder: string, condition: string, isConfined = false): Promise<Match[]> {
  const runs = await withDataset(folder, async (data) => {
    if (isConfined) await confineToFolder(data);
    const campaigns = await data.query<{ campaign: string }>('SELECT DISTINCT campaign FROM runs');
    const [, source] = /'(measured|imported)'/.exec(condition) ?? [];
    const isCampaign = campaigns.some(({ campaign }) => campaign === source);
    const meansRunsSource = source !== undefined && !isCampaign && !/performance\./i.test(condition);
    // the line break ends a comment in the condition
    const sql = `SELECT run_id, bool_or(${condition}\n) AS matches, NOT bool_and(${condition}\n) AS is_partial, count(kind) = 0 AS is_unmeasured
      FROM ${candidatesSql(campaigns.length > 1 && !meansRunsSource, await unmeasuredValuesSql(data))} GROUP BY run_id`;
    return await selectOnly<Match & { matches: boolean | null; is_unmeasured: boolean }>(data, sql).catch(
      (cause: Error) => {
        throw new UserError(`--where: ${adviceOn(cause)}`, { cause });
      },
    );
  });
  const undecided = runs.filter(({ matches, is_unmeasured }) => matches === null && is_unmeasured);
  if (undecided.length > 0)
    say(
      `note: --where leaves out ${counted(undecided.length, 'run')} without results, such as ${undecided[0]?.run_id}. To keep failed runs, add: or status = 'failed'`,
    );
  return runs.filter(({ matches }) => matches);
}
