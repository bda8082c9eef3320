import { UserError } from '../../common/errors.js';
import { findColumn, isSameName } from './column-names.js';
import { type Head, objectIn } from './head.js';
import type { Layout, Refusal } from './layout.js';
import { TIME_ROLES } from './layout.js';
import { isKnownFailure } from './meanings.js';
import type { Told } from './options.js';
import { otherColumnsOf } from './other-columns.js';
import type { Table } from './table.js';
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
      const whole = jsonTable(start, lines);
      const table = withoutLateExtras(whole, jsonTable(start), told);
      // a run in which all requests succeeded lacks the key of errors
      const isErrorAbsent =
        error && error.name !== NO_COLUMN && !table.columns.some(({ name }) => isSameName(name, error.name));
      const layout = layoutOfTable(table, isErrorAbsent ? { ...told, columns: { ...early, outcome } } : told);
      if ('refusal' in layout) throw new UserError(`${path} ${layout.refusal}`);
      if (told.isCaptured) return layout;
      const rows = lines.map((line) => objectIn(line) ?? {});
      requireOneSpelling(path, rows, layout);
      const extras = whole.columns.filter((column) => !table.columns.includes(column));
      const lateColumns = otherColumnsOf(whole, extras, { ...told, columns: {} });
      return { ...layout, otherColumns: [...(layout.otherColumns ?? []), ...lateColumns] };
    },
  };
}

type Rows = readonly Record<string, unknown>[];

/** Each row needs its times and its outcome. So a key that the first rows lack is neither, unless it is the only sign of failures. */
function withoutLateExtras(table: Table, first: Table, told: Told): Table {
  const known = [...first.columns, ...Object.values(told.columns)];
  const hasRole = ({ columns }: Table, role: 'outcome' | 'error') =>
    findColumn(
      columns.map(({ name }) => name),
      role,
    ) >= 0;
  const showsFailures = told.columns.error || hasRole(table, 'error') || hasRole(first, 'outcome');
  const columns = table.columns.filter(({ name, examples }) => {
    if (known.some((one) => isSameName(one.name, name))) return true;
    if (findColumn([name], 'outcome') === 0)
      return !showsFailures && examples.some((value) => isKnownFailure(value, told.values, false));
    return TIME_ROLES.every((role) => findColumn([name], role) < 0);
  });
  return { ...table, columns };
}

/** @throws UserError if a row has its outcome or its error only under another spelling of the key, where it would not be read */
function requireOneSpelling(path: string, rows: Rows, { fields }: Layout): void {
  for (const used of [fields.outcome, fields.error].flatMap((one) => one?.label.split(' or ') ?? [])) {
    const twin = rows
      .flatMap((row) => (used in row ? [] : Object.keys(row)))
      .find((key) => key.toLowerCase() === used.toLowerCase());
    if (twin)
      throw new UserError(`${path} has the keys ${used} and ${twin}: expected one spelling in all rows`);
  }
}
