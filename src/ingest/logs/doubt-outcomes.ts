import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { type Duck, runSql } from '../../dataset/duck.js';
import { isKnownFailure, isUsualSuccess } from './meanings.js';
import type { PlainFile } from './plain-file.js';
import { shellWord } from './shell-word.js';
import type { Totals } from './totals.js';

const SHOWN_VALUES = 4;

/**
 * Holds the outcomes of a run against the words that its file has for them. `requests` is SQL for its rows of `staged`. Returns notes.
 * @throws UserError if successes seem to have been read as failures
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
  if (successes === 0 && doubtful[0] && fields.outcome && fields.error && !tool && !values.ok)
    throw new UserError(
      `${path}: by the columns ${fields.outcome.label} and ${fields.error.label}, no request succeeded. The commonest values are ${shown}. Let the first decide with --columns error=none, and name its successes like this: --values ok=VALUE`,
    );
  if (successes === 0 && doubtful[0])
    throw new UserError(
      `${path}, column ${column.label}: no value means success${values.ok && values.ok.length < 9 ? `, not even one of ok=${values.ok.join('+')}` : ''}. The commonest are ${shown}. Name those that do, like this: --values ${shellWord(`ok=${word(doubtful[0])}`)}. If every request failed, name the failures: --values ${shellWord(`fail=${doubtful.map(word).join('+')}`)}`,
    );
  const usual = doubtful.find(({ value }) => isUsualSuccess(value));
  if (!usual) return [];
  const advice = `--values ok= takes the place of the usual successes, so ${JSON.stringify(usual.value)} (${counted(usual.n, 'time')}) counts as a failure. To keep it, add +${word(usual)} to ok=`;
  if (usual.n <= successes) return [advice];
  throw new UserError(
    `${path}, column ${column.label}: ${advice}. If it is a failure, add fail=${word(usual)}`,
  );
}
