import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { move } from '../../common/move.js';
import {
  type Duck,
  literal,
  REQUESTS_PARQUET_OPTIONS,
  readFilesSql,
  runSql,
  withSettings,
} from '../../dataset/duck.js';
import { TABLES } from '../../dataset/schema.js';
import { OPS } from './meanings.js';
import { ENDINGS } from './rows-sql.js';

/** The lowest level saves 40 % of the time, for some more bytes. */
const FAST_PARQUET = `${REQUESTS_PARQUET_OPTIONS}, COMPRESSION_LEVEL 1`;

export interface StagedRun {
  runId: string;
  /** Its numbers in the column `part` of the table `staged`. They follow each other. */
  parts: number[];
  requests: number;
  /** What turns the times of its files into Unix time. */
  offsetNs: bigint;
  hasNamedClients: boolean;
}

/** Writes the table `staged` as attempts. `runs` are in the order of their names and of their parts. */
export async function writeAttempts(
  duck: Duck,
  runs: readonly StagedRun[],
  path: string,
  hasKeys = false,
): Promise<void> {
  const firstRows = [0];
  for (const { requests } of runs) firstRows.push(firstRows.at(-1)! + requests);
  /** SQL that looks a value up by the part of a row. A join would reorder the rows. */
  const ofRun = (sqlOf: (run: StagedRun, i: number) => string | number | bigint | boolean) => {
    const values = runs.flatMap((run, i) => run.parts.map(() => sqlOf(run, i)));
    return new Set(values).size === 1 ? `(${values[0]})` : `[${values.join(', ')}][part + 1]`;
  };
  const runNo = ofRun((_, i) => i);
  if (runs.some(({ hasNamedClients }) => hasNamedClients))
    await duck.connection.run(
      `UPDATE staged SET client = number FROM (
         SELECT ${runNo} AS run, client AS name, row_number() OVER (PARTITION BY run ORDER BY min(due_ns), name) - 1 AS number
         FROM staged WHERE client IS NOT NULL AND ${ofRun((run) => run.hasNamedClients)} GROUP BY run, name
       ) WHERE ${runNo} = run AND client = name`,
    );
  if (hasKeys) await numberKeys(duck, runNo);
  const disorder = await runSql(
    duck,
    `SELECT 1 FROM (SELECT run, due_ns, lag(run) OVER () AS last_run, lag(due_ns) OVER () AS last_ns FROM (SELECT ${runNo} AS run, due_ns FROM staged))
     WHERE run < last_run OR (run = last_run AND due_ns < last_ns) LIMIT 1`,
  );
  const ordered =
    // final reads were moved, which leaves gaps among the ids of rows
    disorder.length === 0 && !hasKeys
      ? 'SELECT *, rowid AS position FROM staged'
      : `SELECT *, row_number() OVER () - 1 AS position FROM (FROM staged ORDER BY ${runNo}::INTEGER, due_ns, rowid)`;
  const pick = (values: readonly (string | null)[], index: string) =>
    `CASE ${index} ${values.map((value, i) => `WHEN ${i + 1} THEN ${value === null ? 'NULL' : literal(value)}`).join(' ')} END`;
  const due = `due_ns + ${ofRun(({ offsetNs }) => `${offsetNs}::BIGINT`)}`;
  const values: Partial<Record<string, string>> = {
    run_id: ofRun(({ runId }) => literal(runId)),
    operation: `position - ${ofRun((_, i) => firstRows[i]!)}`,
    attempt: 'ending <> 2',
    client: 'if(ending = 2, NULL, client)',
    op: pick(OPS, 'op'),
    ...(hasKeys && {
      key: 'key',
      argument: `if(op = 2 AND key IS NOT NULL, ${VALUE_JSON}, NULL)`,
      result: `if(op = 1 AND ending = 1 AND key IS NOT NULL, ${VALUE_JSON}, NULL)`,
    }),
    intended_ns: due,
    sent_ns: `if(ending = 2, NULL, ${due} + coalesce(lag_ns, 0))`,
    done_ns: `if(ending = 2, NULL, ${due} + latency_ns)`,
    outcome: pick(
      ENDINGS.map(([outcome]) => outcome),
      'ending',
    ),
    reason: pick(
      ENDINGS.map(([, reason]) => reason),
      'ending',
    ),
    error: 'error',
    final: 'true',
  };
  const columns = TABLES.attempts.columns.map(
    ({ name, type }) => `(${values[name] ?? 'NULL'})::${type} AS "${name}"`,
  );
  await duck.connection.run(
    `COPY (SELECT ${columns.join(', ')} FROM (${ordered})) TO ${literal(path)} (${FAST_PARQUET})`,
  );
}

const VALUE_JSON = `CASE WHEN value IS NULL THEN 'null' WHEN regexp_full_match(value, '0|[1-9]\\d{0,14}') THEN value ELSE to_json(value)::VARCHAR END`;

/** The column `key` of a dataset holds integers. So the keys of a run are numbered in the order of their first use, unless all are such. */
async function numberKeys(duck: Duck, runNo: string): Promise<void> {
  await duck.connection.run(
    `UPDATE staged SET key = number FROM (
       SELECT ${runNo} AS run, key AS name, row_number() OVER (PARTITION BY run ORDER BY min(due_ns), name) - 1 AS number
       FROM staged WHERE key IS NOT NULL GROUP BY run, name
       QUALIFY NOT bool_and(regexp_full_match(name, '0|[1-9]\\d{0,8}')) OVER (PARTITION BY run)
     ) WHERE ${runNo} = run AND key = name`,
  );
}

/** Moves the attempts in the Parquet file `more` into the one at `path`, which may not exist yet. */
export async function addAttempts(duck: Duck, path: string, more: string): Promise<void> {
  if (!existsSync(path)) return move(more, path);
  const all = `FROM ${readFilesSql([path, more])} ORDER BY ${TABLES.attempts.sortedBy.join(', ')}`;
  await withSettings(duck, { threads: '2', memory_limit: '400MB' }, () =>
    duck.connection.run(`COPY (${all}) TO ${literal(`${path}.all`)} (${FAST_PARQUET})`),
  );
  await move(`${path}.all`, path);
  await rm(more);
}
