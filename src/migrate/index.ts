import type { Catalog } from '../dataset/catalog.js';
import { type DataPackage, readDataPackage } from '../dataset/datapackage.js';
import { defineTables } from '../dataset/define-tables.js';
import type { Duck } from '../dataset/duck.js';
import { TABLES, type TableDef } from '../dataset/schema.js';
import type { Queryable } from '../results/core/query.js';
import type { Result } from '../results/core/result.js';
import { RESULTS } from '../results/index.js';
import { type ComparableRows, comparableRows, currentCell } from './comparable.js';
import { defineTables1, RUNS_1 } from './dataset-1.js';
import { declareResults } from './declare-results.js';
import { isGarbledTitle } from './description.js';
import { RESULT_TABLES_1 } from './results-1.js';
import { deriveRunValues } from './run-values.js';
import { SUPERSEDED_RESULTS } from './superseded-results.js';
import { TRANSLATED_VERSION } from './translated.js';

export { captureMigrationOf } from './capture.js';
export { isUnchosenLicence } from './description.js';
export { notesOfUnmarkedPage, withoutUnchosenLicence } from './readme.js';

/** How the files of one dataset become today's tables. It only reads them. */
export interface Migration {
  readonly description: DataPackage;
  /** The stored title, unless it is unreadable. */
  readonly title: string | undefined;
  /** Whether the files have other tables than today's. Then they can be opened and upgraded, but not copied or checked row by row. */
  readonly needsUpgrade: boolean;
  /** The stored tables that today's have replaced. */
  readonly replacedTables: readonly TableDef[];
  defineTables(duck: Duck): Promise<void>;
  /** @param recomputed results whose stored rows must not be used */
  declareResults(catalog: Catalog, recomputed: readonly Result[]): void;
  /** The part of a stored result that must equal the recomputed one, if any. The catalog has each stored result as `stored_NAME`. */
  comparableRows(catalog: Catalog, result: Result): Promise<ComparableRows | undefined>;
  /** A cell of `performance.csv` or `performance_summary.csv`, as it is written today. */
  currentCell(column: string, text: string, row: Record<string, unknown>): string;
  /** Whether the results are translated from replaced tables. They then cannot be compared with computed ones. */
  hasTranslatedResults(data: Queryable): Promise<boolean>;
}

export async function migrationOf(folder: string): Promise<Migration> {
  const description = await readDataPackage(folder);
  const { format, title } = description;
  const isListed = ({ file }: TableDef): boolean => description.resources.some(({ path }) => path === file);
  const replacedTables =
    format === 1 ? [RUNS_1, ...RESULT_TABLES_1] : Object.values(SUPERSEDED_RESULTS).filter(isListed);
  return {
    description,
    title: isGarbledTitle(title) ? undefined : title,
    needsUpgrade: replacedTables.length > 0 && !isListed(RESULTS.service_levels),
    replacedTables,
    async defineTables(duck) {
      await (format === 1 ? defineTables1(duck, folder) : defineTables(duck, folder));
      // the package of an older dataset has the newest format, but the same tables
      if (!isListed(TABLES.run_values)) await deriveRunValues(duck);
    },
    declareResults: (catalog, recomputed) => declareResults(catalog, folder, format, recomputed),
    comparableRows: (catalog, result) => comparableRows(catalog, folder, result),
    currentCell,
    hasTranslatedResults,
  };
}

/** Either all results are translated or none, so one table is enough. */
async function hasTranslatedResults(data: Queryable): Promise<boolean> {
  const rows = await data.query(`FROM errors WHERE definition = ${TRANSLATED_VERSION} LIMIT 1`);
  return rows.length > 0;
}
