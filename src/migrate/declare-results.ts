import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { type Catalog, hasRows, untilSuccess } from '../dataset/catalog.js';
import { defineTable } from '../dataset/views.js';
import { isCurrentSql, type Result, rowsSql } from '../results/core/result.js';
import { ONLY_TOTALS } from '../results/core/run-filters.js';
import { RESULTS } from '../results/index.js';
import { withSilentSeconds } from '../results/seconds.js';
import { MAY_READ_REQUESTS, RESULT_TABLES } from '../results/store/tables.js';
import { completedImpactSql, declareDisruptionOfSeconds, OUTDATED_OWN_LOADS } from './impact-1.js';
import { declareCorrectedWindows, withCorrectedWindows } from './overrun-windows.js';
import { defineResultsOfFormat1 } from './results-1.js';
import { SUPERSEDED_RESULTS } from './superseded-results.js';
import { storedSql, TRANSLATED_VERSION, translatedSql } from './translated.js';

/** The full name finds all runs, even if a temporary table hides those of other databases. */
const RUNS_WITHOUT_REQUESTS = `memory.main.runs WHERE status <> 'failed'
  AND run_id NOT IN (SELECT run_id FROM operations UNION SELECT run_id FROM attempts) AND NOT ${ONLY_TOTALS}`;

async function completedSql(catalog: Catalog, result: Result, sql: string): Promise<string> {
  if (result === RESULTS.service_levels) return withCorrectedWindows(catalog, sql);
  return result === RESULTS.seconds ? withSilentSeconds(sql) : sql;
}

/**
 * Declares the results of a dataset. Their rows are stored, or computed from requests, or converted from the tables of older datasets.
 * @param recomputed results whose stored rows must not be used
 */
export function declareResults(
  catalog: Catalog,
  folder: string,
  format: number,
  recomputed: readonly Result[],
): void {
  const { duck } = catalog;
  for (const result of [...RESULT_TABLES, ...Object.values(SUPERSEDED_RESULTS)]) {
    const view = `stored_${result.name}`;
    catalog.declareHelper(view, async (earlier) => {
      const isDefined = format === 1 && (await defineResultsOfFormat1(earlier, folder, result, view));
      if (!isDefined) await defineTable(duck, folder, result, view);
    });
  }
  const isStored = ({ file }: Result) => format > 1 && existsSync(join(folder, file));
  // older datasets store the tables of `SUPERSEDED_RESULTS` instead of those of `RESULTS`
  const hasNewTables = isStored(RESULTS.service_levels);
  const lacksRequests = untilSuccess(() => hasRows(catalog, RUNS_WITHOUT_REQUESTS));

  const sourceOf = async (result: Result): Promise<string> => {
    const { name, from, mayMixVersions } = result;
    const isUpToDate = !(await hasRows(catalog, `stored_${name} WHERE NOT ${isCurrentSql(result)}`));
    const stored = isUpToDate ? `FROM stored_${name}` : storedSql(result);
    const [computed, translated] = [rowsSql(result), translatedSql(result)];
    // Rows with `TRANSLATED_VERSION` came from an older format. They count as current, because they cannot be recomputed without requests.
    const outdatedRows = `stored_${name} WHERE NOT ${isCurrentSql(result)} AND definition <> ${TRANSLATED_VERSION}`;
    const isCurrent = isStored(result) && (isUpToDate || !(await hasRows(catalog, outdatedRows)));
    // Runs with requests get freshly computed rows, and the other runs keep their stored rows.
    const isPartial = isStored(result) && mayMixVersions && !(hasNewTables && isCurrent);
    if (isPartial || (result.replacesRequests && format > 1))
      return `${computed} UNION ALL BY NAME ${stored} WHERE run_id NOT IN (SELECT run_id FROM requests)`;
    if (result === RESULTS.outage_intervals && !isCurrent) return computed;
    if (result === RESULTS.impact && (!isCurrent || (await hasRows(catalog, OUTDATED_OWN_LOADS))))
      return completedImpactSql(computed);
    if (isCurrent || (isStored(result) && from === 'requests' && (await lacksRequests()))) return stored;
    if (from === 'samples' || !(await lacksRequests())) return computed;
    // in format 1, `translated` only has the runs whose requests were left out of the dataset, so the other runs are computed
    return format > 1 ? translated : `${translated} UNION ALL BY NAME ${computed}`;
  };
  for (const result of RESULT_TABLES) {
    if (result === RESULTS.impact) declareDisruptionOfSeconds(catalog);
    if (result === RESULTS.service_levels) declareCorrectedWindows(catalog, sourceOf);
    // a list of all tables must not read the requests
    const declare = MAY_READ_REQUESTS.includes(result) ? catalog.declareHelper : catalog.declare;
    declare(result.name, async (earlier) => {
      const sql = recomputed.includes(result) ? rowsSql(result) : await sourceOf(result);
      await earlier.query(`CREATE VIEW ${result.name} AS ${await completedSql(earlier, result, sql)}`);
    });
  }
}
