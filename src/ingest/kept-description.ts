// Another ingest into the folder of a dataset corrects that dataset, so what its owner wrote about it stays.

import { existsSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { parse } from 'csv-parse/sync';
import { counted } from '../common/counted.js';
import { groupBy } from '../common/group.js';
import { readIfThere } from '../common/read-if-there.js';
import { type DatasetMetadata, readDataPackage } from '../dataset/datapackage.js';
import { openDuck, readFilesSql, runSql, settingsFor } from '../dataset/duck.js';
import { licensingOf } from '../dataset/licence.js';
import { type Row, TABLES, type TableDef } from '../dataset/schema.js';
import { isDefaultTitle } from '../dataset/title.js';

interface KeptDescription {
  kept: Partial<DatasetMetadata>;
  /** Only if the runs differ. */
  note?: string;
}

type CsvRow = Record<string, string | null>;

/** The runs of a table are named and numbered by their lines, so these change for all that follow a removed one. */
const POSITIONS = ['run_id', 'trial'];

/** @param folder has the tables of the new dataset, which will replace the one at `out` */
export async function keptDescription(out: string, folder: string): Promise<KeptDescription> {
  const previous = await readDataPackage(out).catch(() => undefined);
  if (!previous) return { kept: {} };
  const { title, contributors, summary, version, id, created, changes = [] } = previous;
  // the title only depends on columns of text
  const previousRuns = readRows(out, TABLES.runs) as unknown as Row<'runs'>[];
  const isOwnTitle = previousRuns.length > 0 && !isDefaultTitle(title, previousRuns, basename(resolve(out)));
  const kept = { ...(isOwnTitle && { title }), contributors, summary, ...licensingOf(previous) };

  const change = describeChange(await runContents(out), await runContents(folder));
  if (!change) return { kept: { ...kept, version, id, created, changes } };
  const next = nextVersion(version);
  const line = `${version} to ${next}: ${change}`;
  const isDescribed = isOwnTitle || contributors.length > 0 || summary || previous.licenses.length > 0;
  const remarks = [
    `version ${line}`,
    isDescribed &&
      'Its title, authors, licence and summary stay: if they no longer fit, use "dataset describe"',
    id && `${id} names the earlier version, so it is left out`,
  ];
  return {
    kept: { ...kept, version: next, changes: [...changes, line] },
    note: remarks.filter(Boolean).join('. '),
  };
}

/** A version that was written by hand may have any form. */
function nextVersion(version: string): string {
  const [, major, minor = '0'] = /^(\d+)(?:\.(\d+))?(?:\.\d+)?$/.exec(version) ?? [];
  return major ? `${major}.${Number(minor) + 1}.0` : `${version}.1`;
}

function describeChange(runsBefore: readonly string[], runsAfter: readonly string[]): string {
  const [before, after] = [groupBy(runsBefore, String), groupBy(runsAfter, String)];
  const [onlyBefore, onlyAfter] = [countSurplus(before, after), countSurplus(after, before)];
  const changed = Math.min(onlyBefore, onlyAfter);
  const counts = { added: onlyAfter - changed, removed: onlyBefore - changed, changed };
  const parts = Object.entries(counts).filter(([, count]) => count > 0);
  return parts.map(([verb, count]) => `${counted(count, 'run')} ${verb}`).join(', ');
}

function countSurplus(own: ReadonlyMap<string, string[]>, other: ReadonlyMap<string, string[]>): number {
  return [...own].flatMap(([content, runs]) => runs.slice(other.get(content)?.length ?? 0)).length;
}

/** What a dataset has of each run, as a text. Empty cells do not count, so a new column changes nothing. */
async function runContents(folder: string): Promise<string[]> {
  const tables = [TABLES.runs, TABLES.run_totals, TABLES.stated_outages];
  const rows = tables.flatMap((table) => readRows(folder, table));
  for (const table of [TABLES.attempts, TABLES.operations, TABLES.series])
    rows.push(...(await checksumsByRun(join(folder, table.file))));
  return [...groupBy(rows, (row) => row['run_id']).values()].map((ofRun) => {
    const cells = ofRun.flatMap((row) => Object.entries(row));
    return JSON.stringify(cells.filter(([name, cell]) => cell !== null && !POSITIONS.includes(name)));
  });
}

/** The runs of a file that cannot be read count as changed. */
async function checksumsByRun(path: string): Promise<CsvRow[]> {
  if (!existsSync(path)) return [];
  using duck = await openDuck(settingsFor([path]));
  const sql = `SELECT run_id, sum(hash(*COLUMNS(* EXCLUDE run_id)))::VARCHAR AS checksum FROM ${readFilesSql(path)} GROUP BY run_id`;
  return await runSql<CsvRow>(duck, sql).catch(() => []);
}

/** The dataset that is replaced may be damaged. */
function readRows(folder: string, { file }: TableDef): CsvRow[] {
  return parse(readIfThere(join(folder, file)) ?? '', {
    bom: true,
    columns: true,
    skip_records_with_error: true,
    cast: (text) => text || null,
  });
}
