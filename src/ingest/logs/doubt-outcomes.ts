import { counted } from '../../common/counted.js';
import { UserError } from '../../common/errors.js';
import { requireDecoded } from '../../common/read-text.js';
import { type Duck, runSql } from '../../dataset/duck.js';
import { isKnownFailure, isUsualSuccess } from './meanings.js';
import type { PlainFile } from './plain-file.js';
import { shellWord } from './shell-word.js';
import type { Totals } from './totals.js';

const SHOWN_VALUES = 4;
const EXAMINED_VALUES = 20;

/**
 * Holds the outcomes of a run against the words that its file has for them. `requests` is SQL for its rows of `staged`.
 * @throws UserError if successes may have been read as failures
 */
export async function requireClearOutcomes(
  duck: Duck,
  requests: string,
  { path, layout }: PlainFile,
  totals: Totals,
): Promise<void> {
  const { tool, fields, values } = layout;
  const successes = totals.outcomes['ok'] ?? 0;
  const column = fields.outcome ?? fields.error;
  if (!column || successes === totals.requests || (!values.ok && (tool || successes > 0))) return;
  const failures = await runSql<{ value: string; n: number }>(
    duck,
    `SELECT error AS value, count(*)::DOUBLE AS n FROM (${requests}) WHERE error IS NOT NULL GROUP BY 1 ORDER BY 2 DESC, 1 LIMIT ${EXAMINED_VALUES}`,
  );
  const commonest = failures.slice(0, SHOWN_VALUES);
  const shown = commonest
    .map(({ value, n }) => `${JSON.stringify(value.slice(0, 40))} (${counted(n, 'time')})`)
    .join(', ');
  const doubtful = commonest.filter(({ value }) => !isKnownFailure(value, values, !fields.outcome));
  const place = `${path}, column ${column.label}`;
  const asFailures = (some: readonly { value: string }[]) =>
    shellWord(`fail=${[...(values.fail ?? []), ...some.map(wordOf)].join('+')}`);
  const usual = failures.filter(
    ({ value }) => isUsualSuccess(value) && !isKnownFailure(value, values, !fields.outcome),
  );
  if (successes > 0 && usual[0])
    throw new UserError(
      `${place}: ${JSON.stringify(usual[0].value)} (${counted(usual[0].n, 'time')}) usually means success, but --values ok= does not name it. If it does here, add +${usual.map(wordOf).join('+')} to ok=. If not, add ${asFailures(usual)} to --values`,
    );
  const mayHaveSucceeded = totals.outcomes['unknown'] !== undefined || !fields.error;
  if (successes > 0 || !doubtful[0] || values.fail || !mayHaveSucceeded) return;
  requireDecoded([doubtful[0].value], path);
  const successOption =
    fields.outcome && fields.error && !tool && !values.ok
      ? `--columns error=none, and for the column ${fields.outcome.label} --values ok=VALUE`
      : `--values ${shellWord(`ok=${wordOf(doubtful[0])}`)}`;
  const told = values.ok && values.ok.length < 9 ? `, not even one of ok=${values.ok.join('+')}` : '';
  throw new UserError(
    `${place}: no value means success${told}. The commonest are ${shown}. Name those that do, like this: ${successOption}. If every request failed, name the failures: --values ${asFailures(doubtful)}`,
  );
}

/** Commas and plus signs separate the parts of `--values`. */
const wordOf = ({ value }: { value: string }): string =>
  value
    .replace(/[,+].*/s, '')
    .trim()
    .slice(0, 40);
