// Tells a table with a row for each run from a log of requests, and finds its header.

import { statSync } from 'node:fs';
import { rethrowBugs } from '../../common/environment-error.js';
import { readText } from '../../common/read-text.js';
import { findColumn, findVagueTime } from '../logs/column-names.js';
import { EXAMPLE_ROWS, type Head, objectIn } from '../logs/head.js';
import type { Told } from '../logs/options.js';
import type { Table } from '../logs/table.js';
import { csvTables, headerlessTable, jsonTable } from '../logs/tables.js';
import {
  descriptionIn,
  headingNamed,
  isOutage,
  isPlainLatency,
  isResult,
  longColumns,
  measureIn,
} from './headings.js';
import { jsonRecords, parseJson } from './json-records.js';

export interface TotalsTable extends Table {
  /** Whether it has to be flattened or pivoted. */
  isReshaped?: boolean;
}

const toldResults = (told: Told): string[] =>
  Object.entries(told.totalsColumns ?? {}).flatMap(([role, { name }]) =>
    isResult(role) || role === 'count' ? name : [],
  );

/** Returns a test for the headings of throughputs and latencies, including those that the user named. */
export const resultTest =
  (told: Told) =>
  (heading: string): boolean =>
    isResult(heading) || isOutage(heading) || toldResults(told).some((name) => headingNamed([heading], name));

/** Returns how to read a text as a table with a row for each run. Undefined if it is none. */
export function totalsTableIn(head: Head, told: Told): TotalsTable | undefined {
  const toldNames = toldResults(told);
  if (!head.lines.some((line) => line.trim())) return undefined;
  if (toldNames.length > 0 && toldNames.every((name) => /^\d+$/.test(name))) return headerlessTable(head);
  const table = widestTable(head, told);
  if (!table) return undefined;
  const headings = table.columns.map(({ name }) => name);
  return toldNames.some((name) => headingNamed(headings, name)) || hasTotals(table, told) ? table : undefined;
}

/** The header is the line with the most names: a title has fewer, and a row has numbers. A long table gets a column for each metric. */
export function widestTable(head: Head, told: Told): TotalsTable | undefined {
  const isJson = /^\s*(\[\s*)?\{/.test(head.lines.slice(0, 3).join(''));
  const countNames = (table?: Table) => table?.columns.filter(({ name }) => /\p{L}/u.test(name)).length ?? 0;
  let widest: TotalsTable | undefined;
  for (const table of isJson ? flatJsonTables(head, told) : csvTables(head)) {
    const hasRows = table.columns.some(({ examples }, i) => (i > 0 || isJson) && examples.length > 0);
    if (hasRows && countNames(table) > countNames(widest)) widest = table;
  }
  return widest && withMetricColumns(widest);
}

function withMetricColumns(table: TotalsTable): TotalsTable {
  const long = longColumns(table.columns.map(({ name }) => name));
  if (!long) return table;
  const examplesOf = (heading: string) => table.columns.find(({ name }) => name === heading)?.examples ?? [];
  const [names, values] = [examplesOf(long.metric), examplesOf(long.value)];
  const metrics = [...new Set(names)].map((name) => ({
    name,
    sql: '',
    examples: values.filter((_, i) => names[i] === name),
  }));
  const stored = table.columns.map((column) =>
    column.name === long.value ? { ...column, examples: [] } : column,
  );
  return { ...table, isReshaped: true, columns: [...stored, ...metrics] };
}

/** A JSON document has to be parsed whole. A larger one is no table of totals. */
const MAX_JSON_BYTES = 20e6;

function flatJsonTables(head: Head, told: Told): TotalsTable[] {
  const objects = head.lines.slice(0, EXAMPLE_ROWS).map(objectIn);
  const isLines = objects.length > 1 && objects[0] !== undefined;
  if (!isLines && statSync(head.path).size > MAX_JSON_BYTES) return [];
  try {
    const document = isLines ? objects : parseJson(readText(head.path), head.path);
    const lines = jsonRecords(document, resultTest(told))
      .slice(0, EXAMPLE_ROWS)
      .map((record) => JSON.stringify(record));
    const [first] = [document].flat();
    return [
      { ...jsonTable({ ...head, lines }), isReshaped: !Object.keys(first ?? {}).some(resultTest(told)) },
    ];
  } catch (error) {
    rethrowBugs(error);
    return [];
  }
}

/** A log of requests may have a column such as `qps` too. So a table with times needs more signs of totals than one without. */
export function hasTotals({ columns }: Table, told: Told): boolean {
  const headings = columns.map(({ name }) => name);
  const results = columns.filter(
    ({ name, examples }) => isResult(name) && examples.some((one) => /\d/.test(one)),
  );
  const statistics = results.filter(({ name }) => !isPlainLatency(name));
  const has = (role: 'due' | 'start' | 'end' | 'outcome') =>
    told.columns[role] !== undefined || findColumn(headings, role) >= 0;
  const settings = columns.filter(({ name }) => describesRun(name));
  const isShort = columns.every(({ examples }) => examples.length < MAX_DOUBTFUL_ROWS);
  const hasTimes = has('due') || has('start') || has('end') || findVagueTime(headings) >= 0;
  const namesEachRow = settings.some(
    ({ examples }) => new Set(examples).size > Math.max(1, examples.length / 2),
  );
  if (headings.some(isOutage) && !has('outcome')) return true;
  if (!hasTimes)
    return (
      statistics.length > 0 ||
      (results.length > 0 && settings.length > 0 && isShort && (namesEachRow || !has('outcome')))
    );
  const varying = statistics.filter(({ examples }) => new Set(examples).size > examples.length / 2);
  const isNewTrialEachRow = columns.some(
    ({ name, examples }) => descriptionIn(name)?.role === 'trial' && examples[0] !== examples[1],
  );
  if (
    varying.length > (isNewTrialEachRow ? 0 : 1) &&
    statistics.length === results.length &&
    !told.columns.latency
  )
    return true;
  const isConstant = ({ examples }: Table['columns'][number]) => new Set(examples).size === 1;
  // runs differ in their settings, or all last equally long
  const looksLikeRuns =
    !settings.every(isConstant) ||
    columns.some((one) => measureIn(one.name)?.name === 'seconds' && isConstant(one));
  return looksLikeRuns && (isShort && !has('outcome') ? varying.length > 0 : varying.length > 1);
}

/** `threads` is a number of clients, but `thread` is the client of a request. */
export function describesRun(heading: string): boolean {
  const role = descriptionIn(heading)?.role;
  if (role === 'workers') return findColumn([heading], 'client') < 0;
  return role === 'fault' || role === 'database' || /scenario|experiment/i.test(heading);
}

/** A chosen limit. If the headings fit both, a longer table is one of requests. */
const MAX_DOUBTFUL_ROWS = 150;
