import { counted } from '../../common/counted.js';
import { type Duck, literal } from '../../dataset/duck.js';
import { AmbiguousColumns, optionName } from '../ambiguous-columns.js';
import { DATA_BLOCK } from './gnuplot-rows.js';
import { FAILURE_WORD } from './meanings.js';
import { type PlainFile, plainFileOf } from './plain-file.js';
import { shellWord } from './shell-word.js';
import { wholeFile } from './survey.js';

interface WordCounts {
  example: string;
  failures: number;
  successes: number;
  blanks: number;
}

/** Returns a note on each unused column with words for failure, in a log without outcomes. @throws UserError if it also says “ok” */
export async function doubtUnusedFailures(duck: Duck, file: PlainFile, copyPath: string): Promise<string[]> {
  const { fields, otherColumns = [], isCaptured } = file.layout;
  if (fields.outcome || fields.error || isCaptured) return [];
  const notes: string[] = [];
  for (const { label, sql, mayBeOutcome } of otherColumns) {
    if (!mayBeOutcome || label === DATA_BLOCK) continue;
    // the copy has one kind of line end, and no bytes that are not UTF-8
    const [counts] = await countWords(duck, file, sql).catch(async () =>
      countWords(duck, await plainFileOf(file, copyPath, true), sql),
    );
    if (!counts?.failures) continue;
    const doubt = `the unused column ${label} has a word for failure in ${counted(counts.failures, 'row')}, such as ${JSON.stringify(counts.example.slice(0, 40))}`;
    const pair = `${counts.blanks > 0 ? 'error' : 'outcome'}=${optionName(label)}`;
    if (counts.successes > 0)
      throw new AmbiguousColumns(`${file.path}: ${doubt}`, [
        { when: 'If these requests failed', pairs: [pair] },
        { when: 'If all requests succeeded', pairs: ['outcome=none'] },
      ]);
    notes.push(`${doubt}. If these requests failed, add --columns ${shellWord(pair)}`);
  }
  return notes;
}

function countWords(duck: Duck, file: PlainFile, column: string): Promise<WordCounts[]> {
  return wholeFile(duck, file, 'columns').query<WordCounts>(
    `SELECT arg_max(word, n) FILTER (is_failure) AS example, sum(n * is_failure::INTEGER)::DOUBLE AS failures,
       count_if(word IN ('ok', 'success', 'succeeded'))::DOUBLE AS successes, count_if(word = '')::DOUBLE AS blanks
     FROM (SELECT coalesce(lower(trim(cell)), '') AS word, n, regexp_matches(word, ${literal(FAILURE_WORD.source)}) AS is_failure
       FROM (SELECT (${column})::VARCHAR AS cell, count(*) AS n FROM file GROUP BY 1))`,
  );
}
