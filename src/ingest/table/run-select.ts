// Writes the query that gives a table of runs the standard columns.

import { groupBy } from '../../common/group.js';
import { literal } from '../../dataset/duck.js';
import { PERCENTILES, stemOf } from '../../vocabulary/percentiles.js';
import type { Told } from '../logs/options.js';
import { RATE_TOLERANCE } from '../totals/run.js';
import type { Cells, Column } from './cells.js';
import { option, question } from './questions.js';
import { type MeasureColumn, optionOf } from './roles.js';
import type { Selection } from './select.js';

const LATENCIES = ['mean', ...PERCENTILES.map(stemOf)];
const OF_REQUESTS = [
  'throughput',
  'count',
  'attempted',
  'failed',
  'errors',
  'failed_percent',
  'failed_fraction',
];
const OF_RUN = ['seconds', 'outage_s', 'failover_s'];

/** Scripts write a latency of 0 where nothing succeeded. */
const STANDARD_COLUMNS = `row_no, kind, outage_s, failover_s, seconds,
  coalesce(errors, if(attempted >= count, attempted - count, NULL)) AS failures,
  coalesce(count, attempted - errors) AS successes,
  coalesce(throughput, scaled(successes, 1 / seconds)) AS throughput_per_s,
  coalesce(failed, if(failures = 0, 0, scaled(failures, 1 / seconds))) AS failed_per_s,
  coalesce(failed_fraction, failed_percent / 100, failures / nullif(failures + successes, 0)) AS failed_fraction,
  ${LATENCIES.map((name) => `if(throughput_per_s = 0, nullif(${name}, 0), ${name}) AS ${name}_ms`)}`;

/**
 * The query has a row for each row of the table, and each operation type that the headings name.
 * @param further columns that may be results. They become `further_0` and so on
 */
export function selectRuns(
  table: Cells,
  selection: Selection,
  measures: readonly MeasureColumn[],
  further: readonly Column[],
  { duration }: Told,
): string {
  const roleSql = (role: string, among: readonly MeasureColumn[]) =>
    `${agreedValue(
      table,
      selection,
      among.filter((measure) => measure.role === role),
    )} AS ${role}`;
  const furtherValues = further.map(
    (column, i) =>
      `, ${selection.number(`regexp_replace(${selection.text(column)}, ' ?%$', '')`)} AS further_${i}`,
  );
  const ofRequests = measures.filter(({ role }) => !OF_RUN.includes(role));
  const kinds = groupBy(ofRequests.length > 0 ? ofRequests : measures, ({ kind }) => kind);
  const parts = [...kinds].map(([kind, own]) => {
    const values = [...OF_REQUESTS, ...LATENCIES].map((role) => roleSql(role, own));
    const ofRun = OF_RUN.map((role) => roleSql(role, measures));
    return `SELECT row_no, ${literal(kind)} AS kind, ${values}, ${ofRun} ${furtherValues.join('')} FROM cells`;
  });
  const furtherNames = further.map((_, i) => `, further_${i}`).join('');
  const seconds = `coalesce(nullif(seconds, 0), ${Number(duration) || 'NULL'}) AS seconds`;
  return `SELECT ${STANDARD_COLUMNS} ${furtherNames} FROM (SELECT * REPLACE (${seconds}) FROM (${parts.join(' UNION ALL ')}))`;
}

/** Two columns may have one role, as when some workloads insert and others update. Where a row has both, they must agree. */
function agreedValue(
  table: Cells,
  selection: Selection,
  [first, ...others]: readonly MeasureColumn[],
): string {
  if (!first) return 'NULL::DOUBLE';
  const value = selection.measure(first);
  const [second] = others;
  if (!second) return value;
  const rest = others.map((other) => ({ ...other, unit: other.unit ?? first.unit }));
  const otherValue = agreedValue(table, selection, rest);
  const headings = [first.column.heading, second.column.heading];
  const refusal = selection.refuse(() =>
    question(
      table.path,
      `${headings.join(' and ')} may each be the ${first.role}, but they differ`,
      Object.fromEntries(headings.map((heading) => [`it is ${heading}`, option(optionOf(first), heading)])),
    ),
  );
  const differ = `abs(${value} - ${otherValue}) > ${RATE_TOLERANCE} * greatest(${value}, ${otherValue})`;
  return `if(${differ}, ${refusal}, coalesce(${value}, ${otherValue}))`;
}
