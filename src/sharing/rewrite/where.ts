// The option --where of `subset`.

import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { TABLES } from '../../dataset/schema.js';
import { withDataset } from '../../open/dataset.js';
import { PERFORMANCE } from '../../results/performance/table.js';

const RUN_COLUMNS: readonly string[] = TABLES.runs.columns.map(({ name }) => name);
const FURTHER_COLUMNS = PERFORMANCE.columns
  .map(({ name }) => name)
  .filter((name) => !RUN_COLUMNS.includes(name));

/** Older runs leave `database` empty for dqlite. */
const CANDIDATES = `
  SELECT runs.* REPLACE (coalesce(database, 'dqlite') AS database), measured.* EXCLUDE (run_id)
  FROM runs LEFT JOIN (SELECT run_id, ${FURTHER_COLUMNS.join(', ')} FROM performance) measured USING (run_id)`;

/** Returns the IDs of the runs for which a condition on the columns of `runs` and `performance` holds. */
export async function runsWhere(folder: string, condition: string): Promise<string[]> {
  // the line break ends a comment in the condition
  const sql = `SELECT run_id, bool_or(${condition}\n) AS matches, count(kind) = 0 AS is_unmeasured
    FROM (${CANDIDATES}) GROUP BY run_id`;
  const runs = await withDataset(folder, (data) =>
    data
      .query<{ run_id: string; matches: boolean | null; is_unmeasured: boolean }>(sql)
      .catch((cause: Error) => {
        throw new UserError(
          `--where: ${cause.message.split('\nLINE')[0]?.trim()}\nExpected: a condition on columns of runs or performance, such as "target_role <> 'follower' and kind = 'write'"`,
          { cause },
        );
      }),
  );
  const undecided = runs.filter(({ matches, is_unmeasured }) => matches === null && is_unmeasured);
  if (undecided.length > 0)
    say(
      `note: --where leaves out ${counted(undecided.length, 'run')} without results, such as ${undecided[0]?.run_id}. To keep failed runs, add: or status = 'failed'`,
    );
  return runs.filter(({ matches }) => matches).map(({ run_id }) => run_id);
}
