// Divides the result of a query, which is in the table `result`, into runs.

import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { literal, quoteName, runSql } from '../../dataset/duck.js';
import { queryRows } from '../../dataset/open.js';
import type { QueryOverFiles } from '../../dataset/query-csv.js';
import type { RunLocation } from '../find-runs.js';
import { readHead } from '../logs/head.js';
import { namePart } from '../logs/log.js';
import { type LogOptions, parseLogOptions } from '../logs/options.js';
import { logFileOf } from '../logs/recognise.js';
import { MAX_GROUPS } from '../logs/row-groups.js';
import { layoutOfTable } from '../logs/table.js';
import { parquetTable } from '../logs/tables.js';
import { MAX_WARM_UP_S } from '../series/run.js';
import type { RunOptions } from '../stated-run.js';
import type { Shape } from '../unclear-file.js';
import { MEASURES } from './columns.js';
import { requireClearTypes } from './doubts.js';
import { seriesOf } from './series.js';
import { type QueryRow, type Span, settingsOf, textOf } from './settings.js';
import { hasResult, totalsOf } from './totals.js';

export interface QueryResult extends QueryOverFiles {
  shape: Shape;
  names: readonly string[];
  /** Where to store it. This file is the source of its runs. */
  path: string;
}

interface QueryRun {
  name: string;
  /** The columns that describe it. */
  row: QueryRow;
  span: Span;
}

export async function runsOfResult(
  result: QueryResult,
  options: LogOptions & RunOptions,
): Promise<RunLocation[]> {
  const { duck, shape, names, path } = result;
  await requireClearTypes(result);
  const runs = await numberRuns(result);
  const measures = names.filter((name) => MEASURES[shape].includes(name)).map(quoteName);
  // the names of a million runs would be too long a list, and only a log is read from the file again
  const runName = shape === 'requests' ? `[${runs.map(({ name }) => literal(name))}][run_no]` : 'run_no';
  await duck.connection.run(
    `COPY (SELECT ${runName} AS run_id, ${measures} FROM numbered) TO ${literal(path)} (FORMAT parquet)`,
  );
  if (shape === 'requests') return logsOf(result, runs, options);

  const order = shape === 'series' ? 'ORDER BY time_s' : '';
  const rows = await queryRows<QueryRow>(duck, { sql: `SELECT run_no, ${measures} FROM numbered ${order}` });
  const rowsByRun = groupBy(rows, (row) => row['run_no']);
  const namesTrials = names.some((name) => /^(trial|run_id|status)$/.test(name));
  return runs.map(({ name, row, span }, i) => {
    const own = rowsByRun.get(i + 1) ?? [];
    const settings = settingsOf(row, options, span);
    // unless rows name their trials, an empty one beside others is an operation that the workload lacks
    const stated = namesTrials || !own.some(hasResult) ? own : own.filter(hasResult);
    const measured =
      shape === 'series' ? seriesOf(name, own, span.zeroS, settings.duration_s) : totalsOf(stated);
    const run = { ...measured, settings };
    return { kind: 'totals', folder: path, root: '.', name, run };
  });
}

/** A chosen limit. Each run is kept in memory. */
const MAX_RUNS = 5_000_000;

/** Makes the table `numbered`, in which each row has the number of its run. In a table of runs, rows that are described alike are trials. */
async function numberRuns({ duck, shape, names }: QueryResult): Promise<QueryRun[]> {
  const describing = names.filter((name) => !MEASURES[shape].includes(name));
  const keys = ['true', ...describing.map(quoteName)].map((key) => `(${key})::VARCHAR`);
  const kind = names.includes('kind') ? ', lower(kind)' : '';
  const repeat = shape === 'runs' ? `row_number() OVER (PARTITION BY ${keys}${kind} ORDER BY rowid)` : '1';
  const clock = ['due_s', 'sent_s', 'time_s'].find((name) => names.includes(name)) ?? '0';
  await duck.connection.run(
    `CREATE TABLE numbered AS SELECT *, dense_rank() OVER (ORDER BY first_row, repeat_no) AS run_no
     FROM (SELECT *, rowid AS row_no, ${repeat} AS repeat_no, min(rowid) OVER (PARTITION BY ${keys}) AS first_row FROM result)
     ORDER BY row_no`,
  );
  const groups = await runSql<QueryRow & Record<'repeat_no' | 'first_s' | 'last_s' | 'untimed', number>>(
    duck,
    `SELECT ${describing.map((name) => `${quoteName(name)}, `).join('')}repeat_no::INTEGER AS repeat_no,
       min(${clock})::DOUBLE AS first_s, max(${clock})::DOUBLE AS last_s, (count(*) - count(${clock}))::INTEGER AS untimed
     FROM numbered GROUP BY ALL ORDER BY min(run_no)`,
  );
  if (groups.length === 0) throw new UserError('the query returns no rows: check its conditions');
  if (groups.some(({ untimed }) => untimed > 0))
    throw new UserError(`the query returns rows without ${clock}: leave them out with where`);
  const maxRuns = shape === 'runs' ? MAX_RUNS : MAX_GROUPS;
  if (groups.length > maxRuns)
    throw new UserError(
      `the query has over ${maxRuns} runs. Aggregate its rows, or check the conditions of its joins. What separates runs: ${describing.join(', ') || 'nothing'}`,
    );
  const rows = groups.map(({ repeat_no, first_s, last_s, untimed, ...row }) => row);
  const repeated = groups.find(({ repeat_no }) => repeat_no > 1);
  if (repeated && names.some((name) => name === 'trial' || name === 'run_id'))
    throw new UserError(
      `the query has several rows for the run ${nameOf(repeated, describing)}. Add them up with sum and group by, or add the column that tells them apart`,
    );
  const valueCount = (name: string) => new Set(rows.map((row) => textOf(row, name))).size;
  const varying = describing.filter((name) => valueCount(name) > 1);
  const withoutTimes = varying.filter((name) => !/^(inject_at|lift_at|duration)_s$/.test(name));
  const areUnique = (columns: readonly string[]) =>
    new Set(rows.map((row) => nameOf(row, columns))).size === rows.length;
  const naming =
    [names.includes('run_id') ? ['run_id'] : withoutTimes, withoutTimes].find(areUnique) ?? varying;
  return groups.map(({ repeat_no, first_s, last_s, untimed, ...row }) => ({
    name: [nameOf(row, naming), repeated && `trial-${repeat_no}`].filter(Boolean).join('/') || 'query',
    row,
    span: {
      zeroS: first_s >= 0 && first_s < (shape === 'series' ? MAX_WARM_UP_S : 1) ? 0 : first_s,
      lastS: last_s,
    },
  }));
}

const nameOf = (row: QueryRow, columns: readonly string[]): string =>
  columns
    .map((heading) => ({ heading, value: textOf(row, heading) }))
    .map((label) =>
      /^(true|false)$/.test(label.value) ? `${label.heading}-${label.value}` : namePart(label),
    )
    .join('/');

async function logsOf(
  { path, names }: QueryResult,
  runs: readonly QueryRun[],
  options: LogOptions & RunOptions,
): Promise<RunLocation[]> {
  const columns = names.includes('latency_ms') ? '' : 'latency=none';
  const told = parseLogOptions({ values: options.values, columns });
  const layout = layoutOfTable(await parquetTable(path), told);
  if ('refusal' in layout) throw new UserError(`the result of the query ${layout.refusal}`);
  const file = logFileOf(readHead(path), layout, told);
  return runs.map(({ name, row, span }) => {
    const settings = settingsOf(row, options, span);
    const log = { files: [file], runName: name, isOneRun: true, settings };
    return { kind: 'log', folder: path, name, log };
  });
}
