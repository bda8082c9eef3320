// Makes the dataset from which every file of a package is derived, so that none of them can have its private text.

import { existsSync, readFileSync } from 'node:fs';
import { copyFile, mkdir, symlink, writeFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { checksum } from '../common/checksum.js';
import { csv } from '../common/csv.js';
import { parseLenientJson } from '../common/parse-json.js';
import { readText } from '../common/read-text.js';
import { type CsvRow, readRows } from '../dataset/csv-rows.js';
import { type DataPackage, README_FILE, readDataPackage, updateDataPackage } from '../dataset/datapackage.js';
import { settingsForDatasets } from '../dataset/define-tables.js';
import { openDuck } from '../dataset/duck.js';
import { PACKAGE_FILE } from '../dataset/files.js';
import { rewriteErrors } from '../dataset/rewrite-errors.js';
import { TABLES, type TableDef } from '../dataset/schema.js';
import { readStudyFiles, writeStudyFiles } from '../dataset/study-files.js';
import { hostAlias, type RecordedMachine } from '../vocabulary/machines.js';
import { messageCleaner, publicQuery, publicStudy } from './private-text.js';

type CellRewrites = Record<string, (text: string) => string>;

/** Writes the dataset in `folder` to `out` without host names, home folders and passwords. Unchanged tables are links. */
export async function publicCopy(folder: string, out: string): Promise<void> {
  const description = await readDataPackage(folder);
  await mkdir(join(out, 'results'), { recursive: true });
  const rewritten = await rewriteTables(folder, out);
  // validation reorders the keys, and a package that is packed again must keep its bytes
  const stored = parseLenientJson(readText(join(folder, PACKAGE_FILE))) as Pick<DataPackage, 'resources'>;
  const resources: DataPackage['resources'] = [];
  for (const resource of stored.resources) {
    const [from, to] = [resolve(folder, resource.path), join(out, resource.path)];
    if (rewritten.some(({ file }) => file === resource.path)) {
      const { bytes, sha256 } = await checksum(to);
      resources.push({ ...resource, bytes, hash: `sha256:${sha256}` });
    } else {
      await symlink(from, to).catch(() => copyFile(from, to)); // FAT and exFAT have no symbolic links
      resources.push(resource);
    }
  }

  const studyFiles = readStudyFiles(folder, description).map((file) => ({
    ...file,
    content: Buffer.from(publicStudy(file.content.toString())),
  }));
  for (const name of [PACKAGE_FILE, README_FILE])
    if (existsSync(join(folder, name))) await writeFile(join(out, name), readFileSync(join(folder, name)));
  const studies = await writeStudyFiles(out, studyFiles);
  await updateDataPackage(out, { resources, studies, queries: description.queries?.map(publicQuery) });
}

/** Writes the tables that have private text, and returns them. */
async function rewriteTables(folder: string, out: string): Promise<TableDef[]> {
  const runs = readRows(folder, TABLES.runs);
  const hasImports = runs.some((run) => run['source'] === 'imported');
  const cleanMessage = messageCleaner(hostNamesIn(runs), hasImports);
  const settings = settingsIn(runs);
  const rewritesByTable = new Map<TableDef, CellRewrites>([
    [TABLES.runs, { host: hostAlias, machines: publicMachines, status_reason: cleanMessage }],
    [TABLES.events, { detail: cleanMessage }],
    [TABLES.run_values, { value: (text) => (settings.has(text) ? text : cleanMessage(text)) }],
  ]);
  using duck = await openDuck(settingsForDatasets(folder));
  const rewritten = await rewriteErrors(duck, folder, out, cleanMessage);
  for (const [table, rewrites] of rewritesByTable)
    if (await rewriteCells(folder, out, table, rewrites)) rewritten.push(table);
  return rewritten;
}

/** The values that tell configurations apart. They are part of their names, and two that were made equal would be pooled. */
function settingsIn(runs: readonly CsvRow[]): Set<unknown> {
  return new Set(runs.flatMap((run) => Object.values(JSON.parse(run['client_settings'] || '{}'))));
}

function hostNamesIn(runs: readonly CsvRow[]): string[] {
  const names = runs.flatMap((run) => run['host']?.split('+') ?? []);
  return [...new Set(names)].filter(Boolean);
}

/** A hosts file often calls a machine by its host name. */
function publicMachines(json: string): string {
  const machines: RecordedMachine[] = JSON.parse(json);
  return JSON.stringify(
    machines.map((machine) => ({
      ...machine,
      name: machine.is_docker_vm ? machine.name : hostAlias(machine.name),
      host: machine.host && hostAlias(machine.host),
    })),
  );
}

/** Returns whether a cell changed. Otherwise, it writes nothing. */
async function rewriteCells(
  folder: string,
  out: string,
  table: TableDef,
  rewrites: CellRewrites,
): Promise<boolean> {
  const rows = readRows(folder, table);
  let hasChanged = false;
  for (const row of rows)
    for (const [column, rewrite] of Object.entries(rewrites)) {
      const text = row[column];
      if (!text) continue;
      row[column] = rewrite(text);
      hasChanged ||= row[column] !== text;
    }
  if (hasChanged) await writeFile(join(out, table.file), csv(Object.keys(rows[0] ?? {}), rows));
  return hasChanged;
}
