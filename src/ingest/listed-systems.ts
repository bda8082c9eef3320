import { parse, resolve } from 'node:path';
import { parse as parseYaml } from 'yaml';
import { groupBy } from '../common/group.js';
import type { StudyFile } from '../dataset/files.js';
import type { RunToIngest } from './run.js';

/**
 * Returns the databases in the order of the files that list several: tables, logs and studies. Failing that, it is the order of `paths`.
 * @param runs in the order in which they were read
 */
export function listedSystems(
  runs: readonly RunToIngest[],
  studies: readonly StudyFile[],
  paths: readonly string[],
): string[] {
  const databaseOf = ({ row }: RunToIngest): string => row.database ?? 'dqlite';
  const databases = new Set(runs.map(databaseOf));
  const ofStudies = studies.map((study) => systemsIn(study).filter((name) => databases.has(name)));
  const ofFiles = [...groupBy(runs, ({ folder }) => folder).values()].map((own) => own.map(databaseOf));
  const firstRuns = paths.flatMap(
    (path) => runs.find(({ folder }) => resolve(folder) === resolve(path)) ?? [],
  );
  const lists = [...ofStudies, ...ofFiles, firstRuns.map(databaseOf)].filter(
    (names) => new Set(names).size > 1,
  );
  return [...new Set(lists.flat())];
}

/** A driver's database is named after its file. A study file is copied even if it is not valid. */
function systemsIn({ content }: StudyFile): string[] {
  const { systems } = Object(parseYaml(content.toString(), { logLevel: 'silent' }));
  return Array.isArray(systems) ? systems.map((entry) => parse(String(entry)).name) : [];
}
