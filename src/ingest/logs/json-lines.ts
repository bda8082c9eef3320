import { UserError } from '../../common/errors.js';
import { findColumn, isSameName } from './column-names.js';
import { type Head, objectIn } from './head.js';
import type { Layout, Refusal } from './layout.js';
import type { Told } from './options.js';
import { shellWord } from './shell-word.js';
import { layoutOfTable, NO_COLUMN } from './table.js';
import { jsonTable } from './tables.js';

/** Describes JSON Lines. Programs write some keys only for failures, which the first rows lack, so the survey takes the keys of all rows. */
export function layoutOfJsonLines(head: Head, told: Told): Layout | Refusal {
  const { outcome, error, ...early } = told.columns;
  const first = layoutOfTable(jsonTable(head), { ...told, columns: early });
  if ('refusal' in first) return first;
  const { path } = head;
  const start = { ...head, lines: head.lines.slice(0, 200) };
  return {
    ...first,
    notes: [],
    async survey(file) {
      const examples = await file.query<{ line: string }>(
        `SELECT first(json)::VARCHAR AS line FROM file WHERE json_type(json) = 'OBJECT' GROUP BY json_keys(json) ORDER BY count(*) DESC, line`,
      );
      const lines = examples.map(({ line }) => line);
      const table = jsonTable(start, lines);
      // a run in which all requests succeeded lacks the key of errors
      const isErrorAbsent =
        error && error.name !== NO_COLUMN && !table.columns.some(({ name }) => isSameName(name, error.name));
      const layout = layoutOfTable(table, isErrorAbsent ? { ...told, columns: { ...early, outcome } } : told);
      if ('refusal' in layout) throw new UserError(`${path} ${layout.refusal}`);
      if (told.isCaptured) return layout;
      const rows = lines.map((line) => objectIn(line) ?? {});
      requireOneSpelling(path, rows);
      if (!layout.fields.outcome && !layout.fields.error && !outcome && (!error || isErrorAbsent))
        requireNoMarkOfFailure(path, rows, layout);
      return layout;
    },
  };
}

type Rows = readonly Record<string, unknown>[];

function requireOneSpelling(path: string, rows: Rows): void {
  const keys = [...new Set(rows.flatMap(Object.keys))].filter((key) =>
    (['outcome', 'error'] as const).some((role) => findColumn([key], role) === 0),
  );
  const twins = keys.filter((key) =>
    keys.some((one) => one !== key && one.toLowerCase() === key.toLowerCase()),
  );
  if (twins.length > 0)
    throw new UserError(`${path} has the keys ${twins.join(' and ')}: expected one spelling in all rows`);
}

/** `rows` has one for each set of keys, the commonest first. */
function requireNoMarkOfFailure(path: string, rows: Rows, { fields }: Layout): void {
  const isUsed = (key: string) => Object.values(fields).some(({ label }) => label === key);
  const [key, value] =
    rows.flatMap(Object.entries).find(([one, its]) => its && !isUsed(one) && !(one in rows[0]!)) ?? [];
  if (key === undefined) return;
  throw new UserError(
    `${path}: no key tells the outcome, but only some rows have the key ${key}, such as ${JSON.stringify(value).slice(0, 60)}. If it marks failures, add --columns ${shellWord(`error=${key}`)}. If all requests succeeded, add --columns error=none`,
  );
}
