// Compares the runs of a dataset with those of the dataset that is to replace it.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { counted } from '../common/counted.js';
import { groupBy } from '../common/group.js';
import { type CsvRow, readIntactRows } from '../dataset/csv-rows.js';
import { openDuck, readFilesSql, runSql, settingsFor } from '../dataset/duck.js';
import { TABLES, type TableDef } from '../dataset/schema.js';

export interface RunChanges {
  /** Such as `1 run added, 2 runs changed`. Empty if the runs are the same. */
  summary: string;
  /** The same for the runs that lose a value. Empty if none does. */
  losses: string;
  /** Whether both datasets have a run with the same content, or from the same file. */
  sharesRun: boolean;
}

/** The cells of a run's rows that are not empty. */
type RunContent = [column: string, value: string][];

/** The runs of a table are named and numbered by their lines, so these change for all that follow a removed one. */
const POSITIONS = ['run_id', 'trial'];
/** An import takes these from the names of files and folders. */
const NAMES = ['campaign', 'status_reason'];
const CSV_TABLES = [TABLES.run_totals, TABLES.stated_outages, TABLES.slices, TABLES.events, TABLES.evidence];
const LARGE_TABLES = [
  TABLES.attempts,
  TABLES.operations,
  TABLES.series,
  TABLES.slice_requests,
  TABLES.samples,
];

export async function runChanges(oldFolder: string, newFolder: string): Promise<RunChanges> {
  const before = await runContents(oldFolder, scenariosIn(newFolder));
  const after = await runContents(newFolder, scenariosIn(oldFolder));
  const all = countChanges(before, after);
  // added rows can turn a constant column into a parameter, which takes nothing from the other runs
  const oldColumns = new Set(before.flatMap((run) => run.map(([column]) => column)));
  const inOldColumns = after.map((run) => run.filter(([column]) => oldColumns.has(column)));
  const { removed, changed } = countChanges(before, inOldColumns);
  const oldFiles = new Set(readIntactRows(oldFolder, TABLES.sources).map((source) => source['sha256']));
  const sharesFile = readIntactRows(newFolder, TABLES.sources).some((source) =>
    oldFiles.has(source['sha256']),
  );
  return {
    summary: formatCounts(all),
    losses: formatCounts({ removed, changed }),
    sharesRun: removed + changed < before.length || sharesFile,
  };
}

function countChanges(
  runsBefore: readonly RunContent[],
  runsAfter: readonly RunContent[],
): Record<'added' | 'removed' | 'changed', number> {
  const byContent = (runs: readonly RunContent[]) => groupBy(runs, (run) => JSON.stringify(run));
  const [before, after] = [byContent(runsBefore), byContent(runsAfter)];
  const [onlyBefore, onlyAfter] = [countSurplus(before, after), countSurplus(after, before)];
  const changed = Math.min(onlyBefore, onlyAfter);
  return { added: onlyAfter - changed, removed: onlyBefore - changed, changed };
}

function countSurplus(
  own: ReadonlyMap<string, RunContent[]>,
  other: ReadonlyMap<string, RunContent[]>,
): number {
  return [...own].flatMap(([content, runs]) => runs.slice(other.get(content)?.length ?? 0)).length;
}

function formatCounts(counts: Record<string, number>): string {
  const parts = Object.entries(counts).filter(([, count]) => count > 0);
  return parts.map(([verb, count]) => `${counted(count, 'run')} ${verb}`).join(', ');
}

function scenariosIn(folder: string): Set<string | null | undefined> {
  return new Set(readIntactRows(folder, TABLES.runs).map((run) => run['scenario']));
}

async function runContents(folder: string, otherScenarios: ReadonlySet<unknown>): Promise<RunContent[]> {
  const runs = readIntactRows(folder, TABLES.runs)
    .map(withSettingsAsColumns)
    .map((run) => withScenarioAsColumns(run, otherScenarios));
  const rows = [...runs, ...CSV_TABLES.flatMap((table) => readIntactRows(folder, table))];
  for (const table of LARGE_TABLES) rows.push(...(await checksumsByRun(folder, table)));
  for (const { run_id = null, role, name, kind, value = null } of readIntactRows(folder, TABLES.run_values))
    if (role !== 'origin') rows.push({ run_id, [`${role} ${name} ${kind}`]: value });
  return [...groupBy(rows, (row) => row['run_id']).values()].map((ofRun) => {
    const ignored = ofRun[0]?.['source'] === 'imported' ? [...POSITIONS, ...NAMES] : POSITIONS;
    const cells = ofRun.flatMap((row) => Object.entries(row));
    return cells.filter((cell): cell is [string, string] => cell[1] !== null && !ignored.includes(cell[0]));
  });
}

/**
 * Each part of a scenario's name is a column, because added runs can add parts. A name that comes from the run's file only counts if the
 * other dataset has it too, as when two files were swapped.
 */
function withScenarioAsColumns({ scenario, ...run }: CsvRow, otherScenarios: ReadonlySet<unknown>): CsvRow {
  const partsOf = (name?: string | null): string[] => name?.split(/\/|, /) ?? [];
  const parts = partsOf(scenario);
  const isFileName = run['source'] === 'imported' && parts[0] === partsOf(run['run_id'])[0];
  if (isFileName && !otherScenarios.has(scenario)) return { ...run, scenario: 'named after its file' };
  return { ...run, ...Object.fromEntries(parts.map((part) => [`scenario.${part}`, part])) };
}

/** The parameters of an imported run are fields of one JSON text. */
function withSettingsAsColumns({ client_settings: json, ...run }: CsvRow): CsvRow {
  const settings = Object.entries(JSON.parse(json || '{}'));
  return {
    ...run,
    ...Object.fromEntries(
      settings.map(([name, value]) => [`client_settings.${name}`, JSON.stringify(value)]),
    ),
  };
}

/** The text of errors does not count, because passwords are removed from it. A file that cannot be read has nothing left to lose. */
async function checksumsByRun(folder: string, { name, file }: TableDef): Promise<CsvRow[]> {
  const path = join(folder, file);
  if (!existsSync(path)) return [];
  using duck = await openDuck(settingsFor([path]));
  const sql = `SELECT run_id, sum(hash(*COLUMNS(lambda name: name NOT IN ('run_id', 'error'))))::VARCHAR AS ${name} FROM ${readFilesSql(path)} GROUP BY run_id`;
  return await runSql<CsvRow>(duck, sql).catch(() => []);
}
