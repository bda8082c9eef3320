import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { type Duck, runSql } from '../../dataset/duck.js';
import { isFlag } from './column-names.js';
import { isKnownFailure, isUsualSuccess } from './meanings.js';
import type { PlainFile } from './plain-file.js';
import { shellWord } from './shell-word.js';
import type { Totals } from './totals.js';

const SHOWN_VALUES = 4;

/**
 * Holds the outcomes of a run against the words that its file has for them. `requests` is SQL for its rows of `staged`. Returns notes.
 * @throws UserError if successes must have been read as failures
 */
export async function doubtOutcomes(
  duck: Duck,
  requests: string,
  { path, layout }: PlainFile,
  totals: Totals,
): Promise<string[]> {
  const { tool, fields, values } = layout;
  const successes = totals.outcomes['ok'] ?? 0;
  const column = fields.outcome ?? fields.error;
  if (!column || successes === totals.requests || (!values.ok && (tool || successes > 0))) return [];
  const failures = await runSql<{ value: string; n: number }>(
    duck,
    `SELECT error AS value, count(*)::DOUBLE AS n FROM (${requests}) WHERE error IS NOT NULL GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT ${SHOWN_VALUES}`,
  );
  const shown = failures
    .map(({ value, n }) => `${JSON.stringify(value.slice(0, 40))} (${counted(n, 'time')})`)
    .join(', ');
  const doubtful = failures.filter(({ value }) => !isKnownFailure(value, values, !fields.outcome));
  const word = ({ value }: { value: string }) => value.trim().slice(0, 40);
  if (successes === 0 && doubtful[0]) {
    const doubt =
      fields.outcome && fields.error && !tool && !values.ok
        ? `columns ${fields.outcome.label} and ${fields.error.label}: no request succeeded. The commonest values are ${shown}. Let the first decide with --columns error=none, and name its successes like this: --values ok=VALUE`
        : `column ${column.label}: no value means success${values.ok && values.ok.length < 9 ? `, not even one of ok=${values.ok.join('+')}` : ''}. The commonest are ${shown}. Name those that do, like this: --values ${shellWord(`ok=${word(doubtful[0])}`)}. If every request failed, name the failures: --values ${shellWord(`fail=${doubtful.map(word).join('+')}`)}`;
    const isAllUnknown = fields.outcome && !values.ok && totals.outcomes['unknown'] === totals.requests;
    // of the two words for yes and no, one is a success
    const hasBothAnswers =
      failures.length === 2 &&
      doubtful.length === 2 &&
      (fields.outcome ? !fields.error && values.ok?.includes('true') : isFlag(column.label));
    const isMistyped = doubtful.some((one) => values.ok?.some((told) => isTypoOf(told, word(one))));
    if (isAllUnknown || hasBothAnswers || isMistyped) throw new UserError(`${path}, ${doubt}`);
    return [doubt];
  }
  const usual = doubtful.find(({ value }) => isUsualSuccess(value));
  if (!usual) return [];
  const advice = `--values ok= takes the place of the usual successes, so ${JSON.stringify(usual.value)} (${counted(usual.n, 'time')}) counts as a failure. To keep it, add +${word(usual)} to ok=`;
  return [advice];
}

/** Whether two words only differ in the order of their letters. */
function isTypoOf(a: string, b: string): boolean {
  const lettersOf = (word: string) => [...word.toLowerCase()].sort().join('');
  return /^\D{4}/.test(a) && a !== b.toLowerCase() && lettersOf(a) === lettersOf(b);
}
