// Shows how imported files were read: their shape, their size, and their first rows in the standard columns.

import { join } from 'node:path';
import { counted } from '../common/counted.js';
import { groupBy } from '../common/group.js';
import { naturalOrder } from '../common/natural-order.js';
import { textTable } from '../common/table.js';
import { type Duck, literal, readFilesSql, runSql } from '../dataset/duck.js';
import { NOT_KNOWN, TABLES } from '../dataset/schema.js';
import { ANY_REQUEST } from '../vocabulary/attempts.js';
import type { ColumnUse } from './column-use.js';
import type { RunToIngest } from './run.js';
import { OPTIONAL_MEASURES } from './series/run.js';
import type { Shape } from './unclear-file.js';

type ShownRow = Record<string, unknown>;
interface Sample {
  /** Such as `12 intervals`. */
  size: string;
  /** How many rows were read. */
  count: number;
  rows: ShownRow[];
}

const SHOWN_ROWS = 3;
/** The preview has the columns that one of this many runs fills. */
const MAX_SURVEYED_RUNS = 10_000;
const SHAPE_WORDS: Record<Shape, string> = {
  runs: 'a table of runs',
  series: 'a time series',
  requests: 'a log of requests',
};

/** Empty if no run was imported. `folder` has the table of attempts. */
export async function describeReading(
  duck: Duck,
  allRuns: readonly RunToIngest[],
  folder: string,
  columns: readonly ColumnUse[],
): Promise<string> {
  const imported = allRuns
    .filter(({ row, log, totals }) => row.source === 'imported' && (log ?? totals))
    .sort((a, b) => naturalOrder(a.row.run_id, b.row.run_id));
  let text = '';
  for (const [shape, runs] of groupBy(imported, shapeOf)) {
    const { size, count, rows } =
      shape === 'requests' ? await requestSample(duck, runs, folder) : storedSample(shape, runs);
    const tools = [...new Set(runs.flatMap(({ row }) => row.client_version ?? []))].join(' and ');
    text += `Read ${SHAPE_WORDS[shape]}${tools && ` from ${tools}`}: ${counted(runs.length, 'run')}, ${size}\n${tableOf(rows)}`;
    if (count > Math.min(rows.length, SHOWN_ROWS)) text += '  …\n';
  }
  for (const [label, list] of [
    ['Columns', 'used'],
    ['Not used', 'unused'],
  ] as const) {
    const names = new Set(columns.flatMap((use) => use[list]));
    if (text && names.size > 0) text += `  ${label}: ${[...names].join(', ')}\n`;
  }
  return text;
}

function shapeOf({ log, series }: RunToIngest): Shape {
  if (log) return 'requests';
  return series ? 'series' : 'runs';
}

function descriptionOf({ row, parameters }: RunToIngest): ShownRow {
  const { database, fault, target_role, severity, severity_unit, workers, inject_at_s } = row;
  const { rate, ...settings } = {
    ...parameters,
    ...JSON.parse(row.client_settings ?? '{}'),
  };
  return {
    database,
    ...settings,
    fault,
    target_role,
    severity,
    severity_unit,
    inject_at_s,
    workers,
    offered_per_s: rate,
  };
}

function storedSample(shape: Shape, runs: readonly RunToIngest[]): Sample {
  if (shape === 'runs') {
    const count = runs.reduce((sum, { totals }) => sum + (totals?.length || 1), 0);
    const rows = runs.slice(0, MAX_SURVEYED_RUNS).flatMap((run) =>
      (run.totals?.length ? run.totals : [{ note: null }]).map(({ note, ...total }) => ({
        ...descriptionOf(run),
        ...total,
        ...run.outage,
      })),
    );
    return { size: counted(count, 'row'), count, rows };
  }
  const all = runs.flatMap((run) => (run.series?.kinds ?? []).map((intervals) => ({ run, intervals })));
  const rows = all.slice(0, 1).flatMap(({ run, intervals }) =>
    Array.from({ length: Math.min(SHOWN_ROWS, intervals.time_s.length) }, (_, i) => {
      const names = ['time_s', 'width_s', 'throughput_per_s', ...OPTIONAL_MEASURES] as const;
      const values = Object.fromEntries(names.map((name) => [name, intervals[name]?.[i]]));
      return { ...descriptionOf(run), kind: intervals.kind, ...values };
    }),
  );
  const count = all.reduce((sum, { intervals }) => sum + intervals.time_s.length, 0);
  return { size: counted(count, 'interval'), count, rows };
}

async function requestSample(duck: Duck, runs: readonly RunToIngest[], folder: string): Promise<Sample> {
  const attemptsOf = (some: readonly RunToIngest[]) =>
    `FROM ${readFilesSql(join(folder, TABLES.attempts.file))} WHERE run_id IN (${some.map(({ row }) => literal(row.run_id))})`;
  const outcomes = await runSql<{ outcome: string; count: number }>(
    duck,
    `SELECT outcome, count(*)::DOUBLE AS count ${attemptsOf(runs)} GROUP BY outcome ORDER BY outcome <> 'ok', outcome`,
  );
  const [run] = runs;
  const startNs = run?.events.find(({ event }) => event === 'workload_started')?.time_ns ?? 0n;
  const requests = await runSql<ShownRow>(
    duck,
    `SELECT (intended_ns - ${startNs}) / 1e9 AS ${run?.row.arrivals === 'open' ? 'due_s' : 'sent_s'},
       (done_ns - intended_ns) / 1e6 AS latency_ms, op AS kind, outcome ${attemptsOf(runs.slice(0, 1))} LIMIT ${SHOWN_ROWS}`,
  );
  const total = outcomes.reduce((sum, { count }) => sum + count, 0);
  const wordsFor = (outcome: string) => (outcome === 'unknown' ? 'failed with unknown effect' : outcome);
  const counts = outcomes
    .map(({ outcome, count }) => `${count.toLocaleString('en-US')} ${wordsFor(outcome)}`)
    .join(', ');
  const seconds = runs.reduce((sum, { row }) => sum + row.duration_s, 0);
  return {
    size: `${counted(total, 'request')} in ${cellOf(seconds)} s (${counts})`,
    count: total,
    rows: requests.map((request) => ({ ...(run && descriptionOf(run)), ...request })),
  };
}

function cellOf(value: unknown): unknown {
  if (typeof value !== 'number') return value ?? '';
  return Number.isNaN(value) ? '' : String(Number(value.toPrecision(6)));
}

/** Leaves out the columns that say nothing in any row. */
function tableOf(rows: readonly ShownRow[]): string {
  const isStated = (name: string, row: ShownRow) =>
    cellOf(row[name]) !== '' &&
    (name === 'outcome' || ![NOT_KNOWN, ANY_REQUEST, 'none'].includes(String(row[name])));
  const names = [...new Set(rows.flatMap(Object.keys))].filter((name) =>
    rows.some((row) => isStated(name, row)),
  );
  const shown = rows
    .slice(0, SHOWN_ROWS)
    .map((row) => Object.fromEntries(names.map((name) => [name, cellOf(row[name])])));
  return textTable(names, shown).replace(/^(?=.)/gm, '  ');
}
