// Turns the rows of `run_values` into further columns of `performance` and `performance_summary`.

import { naturalOrder } from '../common/natural-order.js';
import { type Duck, literal, quoteName, runSql } from '../dataset/duck.js';
import { ORIGIN, type RunValue, typeOfValues } from '../dataset/run-values.js';
import type { Column, SqlType, TableDef } from '../dataset/schema.js';
import type { Queryable } from '../results/core/query.js';
import { PERFORMANCE_SUMMARY } from '../results/performance/summary-table.js';
import { PERFORMANCE } from '../results/performance/table.js';

interface OwnColumn extends Column {
  /** Its name in `run_values`. */
  readonly heading: string;
  readonly role: RunValue['role'];
}

interface Heading {
  heading: string;
  role: RunValue['role'];
  is_text: boolean;
  /** Its different values, as a JSON list. Any fraction stands for those of a result, which is always a DOUBLE. */
  texts: string;
}

/** A heading is a parameter if it is one in any of the merged datasets. */
const HEADINGS_SQL = `
  SELECT name AS heading, min(role) AS role, bool_or(is_text) AS is_text,
    to_json(list(DISTINCT if(role = 'parameter', value, '0.5')))::VARCHAR AS texts
  FROM run_values GROUP BY name, role = 'origin'`;

const ABOUT: Record<OwnColumn['role'], string> = {
  parameter: 'A parameter of the imported runs',
  result: 'A further result of the imported runs',
  origin: 'The dataset that an imported run was in before it was first merged',
};
const ROLES = Object.keys(ABOUT);

/** `rowid` is DuckDB's name for the position of a row. */
const STANDARD_NAMES = [
  ...[...PERFORMANCE.columns, ...PERFORMANCE_SUMMARY.columns].map(({ name }) => name),
  ORIGIN,
  'rowid',
];

async function ownColumns(duck: Duck): Promise<OwnColumn[]> {
  return columnsOf(await runSql<Heading>(duck, HEADINGS_SQL));
}

function columnsOf(headings: Heading[]): OwnColumn[] {
  headings.sort(
    (a, b) => ROLES.indexOf(a.role) - ROLES.indexOf(b.role) || naturalOrder(a.heading, b.heading),
  );
  const names = columnNames(headings.filter(({ role }) => role !== 'origin').map(({ heading }) => heading));
  return headings.map((one) => {
    const { heading, role } = one;
    const name = role === 'origin' ? ORIGIN : (names.get(heading) ?? heading);
    const about = name === heading ? ABOUT[role] : `${ABOUT[role]}, whose heading was ${heading}`;
    return { name, type: typeOf(one), about, optional: true, heading, role };
  });
}

/** SQL ignores the case of names. A heading whose name is taken gets the prefix `own_`. */
function columnNames(headings: readonly string[]): Map<string, string> {
  const taken = new Set(STANDARD_NAMES);
  const names = new Map<string, string>();
  for (let prefix = ''; names.size < headings.length; prefix += 'own_') {
    for (const heading of headings) {
      const name = prefix + heading;
      if (names.has(heading) || taken.has(name.toLowerCase())) continue;
      names.set(heading, name);
      taken.add(name.toLowerCase());
    }
  }
  return names;
}

function typeOf({ heading, is_text, texts }: Heading): SqlType {
  const type = is_text ? 'VARCHAR' : typeOfValues(JSON.parse(texts));
  // a query would return these as bigint, and a frame as text
  return type === 'BIGINT' && heading.endsWith('_ns') ? 'DOUBLE' : type;
}

/** The own columns that a table has. */
function columnsIn({ name }: TableDef, own: readonly OwnColumn[]): readonly OwnColumn[] {
  if (name === PERFORMANCE.name) return own;
  return name === PERFORMANCE_SUMMARY.name ? own.filter(({ role }) => role === 'parameter') : [];
}

/** Returns the tables with the columns that they have in the dataset that `duck` holds. */
export async function withOwnColumns(duck: Duck, tables: readonly TableDef[]): Promise<TableDef[]> {
  const own = await ownColumns(duck);
  return tables.map((table) => ({ ...table, columns: [...table.columns, ...columnsIn(table, own)] }));
}

function valueSql({ name, type, heading, role }: OwnColumn): string {
  const isOwn = `v.name = ${literal(heading)} AND (v.role = 'origin') = ${role === 'origin'}`;
  return `(min(v.value) FILTER (${isOwn}))::${type} AS ${quoteName(name)}`;
}

/** Returns SQL for the own columns of the runs that have no row in `performance`, such as failed ones. */
export async function unmeasuredValuesSql(data: Queryable): Promise<string> {
  const columns = columnsOf(await data.query<Heading>(HEADINGS_SQL)).map(valueSql);
  return `SELECT ${['run_id', ...columns].join(', ')} FROM run_values v ANTI JOIN performance USING (run_id) GROUP BY run_id`;
}

/** Extends the table `performance`, which has only its standard columns so far. */
export async function addToPerformance(duck: Duck): Promise<void> {
  const columns = (await ownColumns(duck)).map(valueSql);
  if (columns.length === 0) return;
  await duck.connection.run(`
    CREATE OR REPLACE TABLE performance AS
    SELECT performance.*, own.* EXCLUDE (run_id, kind) FROM performance LEFT JOIN (
      SELECT p.run_id, p.kind, ${columns.join(', ')}
      FROM performance p JOIN run_values v USING (run_id) WHERE coalesce(v.kind, p.kind) = p.kind GROUP BY p.run_id, p.kind
    ) own USING (run_id, kind) ORDER BY performance.rowid`);
}

/** Extends the table `performance_summary`. A parameter is null unless all trials of the configuration have the same value. */
export async function addToSummary(duck: Duck): Promise<void> {
  const columns = columnsIn(PERFORMANCE_SUMMARY, await ownColumns(duck))
    .map(({ name }) => quoteName(name))
    .map(
      (name) =>
        `if(count(${name}) = count(*) AND min(${name}) = max(${name}), min(${name}), NULL) AS ${name}`,
    );
  if (columns.length === 0) return;
  await duck.connection.run(`
    CREATE OR REPLACE TABLE performance_summary AS
    SELECT performance_summary.*, own.* EXCLUDE (setting, kind) FROM performance_summary LEFT JOIN (
      SELECT setting, kind, ${columns.join(', ')} FROM performance GROUP BY setting, kind
    ) own USING (setting, kind) ORDER BY performance_summary.rowid`);
}
