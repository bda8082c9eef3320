import { groupBy } from '../common/group.js';
import { createTable } from '../dataset/append.js';
import { type Duck, runSql } from '../dataset/duck.js';
import { boolean, type Row, TABLES, type TableDef, varchar } from '../dataset/schema.js';
import { defineTable } from '../dataset/views.js';
import { confirmsFault } from '../vocabulary/evidence.js';
import { evidence1 } from './evidence-1.js';

/**
 * Presents a dataset in the old format 1 as the tables of the current format. Format 1 has no table `evidence`; instead, `runs` describes
 * the evidence in an English sentence. Its columns `fault_proven` and `flags` are now `fault_confirmed` and `run_flags`.
 */
export async function defineTables1(duck: Duck, folder: string): Promise<void> {
  for (const table of [
    TABLES.operations,
    TABLES.attempts,
    TABLES.samples,
    TABLES.sources,
    TABLES.run_totals,
    TABLES.slices,
    TABLES.slice_requests,
    TABLES.series,
    TABLES.stated_outages,
    TABLES.run_values,
  ])
    await defineTable(duck, folder, table);
  await defineTable(duck, folder, RUNS_1, 'runs_1');
  await defineTable(duck, folder, TABLES.events, 'events_1');
  await duck.connection.run(`
    CREATE TABLE events AS
    SELECT * REPLACE (if(event = 'fault_proven', 'fault_confirmed', event) AS event) FROM events_1`);
  const evidence = await evidenceOfRuns(duck);
  await createTable(duck, TABLES.evidence, 'evidence', evidence);
  const confirmed = { columns: TABLES.evidence.columns.filter(({ name }) => name === 'run_id') };
  await createTable(duck, confirmed, 'confirmed', evidence.filter(confirmsFault));
  await duck.connection.run(`
    CREATE TABLE runs AS
    SELECT ${TABLES.runs.columns.map(({ name }) => `${NEW_COLUMNS_SQL[name] ?? `"${name}"`} AS "${name}"`).join(', ')}
    FROM runs_1`);
  await duck.connection.run('DROP TABLE runs_1; DROP TABLE events_1; DROP TABLE confirmed');
}

async function evidenceOfRuns(duck: Duck): Promise<Row<'evidence'>[]> {
  const runs = await runSql<Parameters<typeof evidence1>[0] & { fault_evidence: string | null }>(
    duck,
    `SELECT run_id, fault, target_node, fault_proven AS fault_confirmed, fault_evidence,
       if(flags LIKE '%driver_killed_for_memory%', 'killed_for_memory', NULL) AS failure
     FROM runs_1 WHERE fault_proven IS NOT NULL ORDER BY run_id`,
  );
  // only the evidence of a CPU limit needs events and samples
  const rowsByRun = async <T extends 'events' | 'samples'>(table: T) => {
    const sql = `FROM ${table} WHERE run_id IN (SELECT run_id FROM runs_1 WHERE fault = 'cpu-limit') ORDER BY time_ns`;
    return groupBy(await runSql<Row<T> & { run_id: string }>(duck, sql), ({ run_id }) => run_id);
  };
  const [events, samples] = [await rowsByRun('events'), await rowsByRun('samples')];
  return runs.flatMap((run) =>
    evidence1(run, run.fault_evidence, events.get(run.run_id) ?? [], samples.get(run.run_id) ?? []),
  );
}

export const RUNS_1: TableDef = {
  ...TABLES.runs,
  columns: [
    ...TABLES.runs.columns.filter(({ name }) => !['failure', 'fault_confirmed', 'run_flags'].includes(name)),
    boolean('fault_proven', 'As in format 1', { optional: true }),
    ...['flags', 'fault_evidence'].map((name) => varchar(name, 'As in format 1', { optional: true })),
  ],
};

/** SQL that computes the columns of `runs` that format 1 lacks. */
const NEW_COLUMNS_SQL: Record<string, string> = {
  failure: `CASE WHEN status <> 'failed' THEN NULL
      WHEN flags LIKE '%driver_killed_for_memory%' THEN 'killed_for_memory'
      WHEN status_reason LIKE 'the workload did not start%' THEN 'workload_not_started'
      WHEN status_reason LIKE 'there was no leader%' THEN 'no_leader'
      WHEN status_reason LIKE 'the driver % ended with%' THEN 'driver_failed'
      WHEN status_reason LIKE 'the driver did not end%' THEN 'not_ended'
      WHEN status_reason LIKE 'the driver left no results%' THEN 'no_results'
      WHEN status_reason LIKE 'no leader answered%' THEN 'not_counted'
      WHEN status_reason LIKE 'the system% clock was set%' THEN 'clock_stepped' END`,
  fault_confirmed: 'if(fault_proven IS NULL, NULL, run_id IN (SELECT run_id FROM confirmed))',
  run_flags: `if(flags = 'driver_killed_for_memory', NULL, flags)`,
};
