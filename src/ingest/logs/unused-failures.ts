import { counted } from '../../common/counted.js';
import { type Duck, literal } from '../../dataset/duck.js';
import { UnclearFile } from '../unclear-file.js';
import { DATA_BLOCK } from './gnuplot-rows.js';
import { FAILURE_WORD } from './meanings.js';
import { type PlainFile, plainFileOf } from './plain-file.js';
import { wholeFile } from './survey.js';

interface WordCounts {
  example: string;
  failures: number;
}

/** These say in which part of an experiment a request was sent. */
const PERIOD = /phase|stage|period|scenario|experiment/i;

/** @throws UnclearFile if a log has no outcomes, but another column has words for failure */
export async function requireNoHiddenFailures(duck: Duck, file: PlainFile, copyPath: string): Promise<void> {
  const { fields, otherColumns = [], isCaptured, isOutcomeTold } = file.layout;
  if (fields.outcome || fields.error || isCaptured || isOutcomeTold) return;
  const unused = otherColumns.filter(
    ({ mayBeOutcome, label }) => mayBeOutcome && label !== DATA_BLOCK && !PERIOD.test(label),
  );
  for (const { label, sql } of [...unused, ...(fields.kind ? [fields.kind] : [])]) {
    // the copy has one kind of line end, and no bytes that are not UTF-8
    const [counts] = await countWords(duck, file, sql).catch(async () =>
      countWords(duck, await plainFileOf(file, copyPath, true), sql),
    );
    if (!counts?.failures) continue;
    throw new UnclearFile(
      file.path,
      `${file.path} has no column outcome, but ${label} has a word for failure in ${counted(counts.failures, 'row')}, such as ${JSON.stringify(counts.example.slice(0, 40))}. If all requests succeeded, add --columns outcome=none. If not, select a condition that is true for a success as outcome`,
    );
  }
}

function countWords(duck: Duck, file: PlainFile, column: string): Promise<WordCounts[]> {
  return wholeFile(duck, file, 'columns').query<WordCounts>(
    `SELECT arg_max(word, n) FILTER (is_failure) AS example, sum(n * is_failure::INTEGER)::DOUBLE AS failures
     FROM (SELECT coalesce(lower(trim(cell)), '') AS word, n, regexp_matches(word, ${literal(FAILURE_WORD.source)}) AS is_failure
       FROM (SELECT (${column})::VARCHAR AS cell, count(*) AS n FROM file GROUP BY 1))`,
  );
}
