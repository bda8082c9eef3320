// Reads a table with a row for each run.

import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { operationFailure } from '../../vocabulary/failures.js';
import { isPercentile } from '../../vocabulary/percentiles.js';
import type { ColumnUse } from '../column-use.js';
import { plainName } from '../logs/column-names.js';
import type { Told } from '../logs/options.js';
import { MAX_GROUPS } from '../logs/row-groups.js';
import type { Table } from '../logs/table.js';
import type { StatedRun } from '../stated-run.js';
import { UnclearFile } from '../unclear-file.js';
import { type Columns, columnsOf, type MeasureColumn } from './columns.js';
import { doubtNumbers } from './doubt-numbers.js';
import { withParameters } from './extra-columns.js';
import { type Grid, type GridRow, readGrid } from './grid.js';
import { isPlainLatency, isResult } from './headings.js';
import { pivoted } from './long-table.js';
import { fillMergedCells } from './merged-cells.js';
import { numberReader, outageIn, roleOf, totalsIn } from './numbers.js';
import { withoutRivals } from './rival-columns.js';
import { factName, isToldBaseline, settingsIn, textOf } from './row-settings.js';
import {
  addsUp,
  isSumRedundant,
  kindNamed,
  type StatedOutage,
  type TableContent,
  type Total,
  type TotalKind,
  type TotalsRun,
  withoutSum,
} from './run.js';
import { failedKindsIn, isMarkedFailed, isRun, withoutSumRows } from './run-rows.js';
import { withoutUnclearPercentiles } from './unclear-percentiles.js';

interface ReadRow {
  row: GridRow;
  totals: Total[];
  outage?: StatedOutage;
  failedKinds: TotalKind[];
  settings: StatedRun;
}

export function readTotalsTable(table: Table, told: Told): TableContent {
  const whole = pivoted(readGrid(table, told));
  // a run may have a row for its reads, one for its writes, and one for their sum
  requireFewRuns(whole.path, whole.rows.length / 3);
  const ofRuns = withoutSumRows(whole);
  const found = withoutRivals(ofRuns, withoutUnclearPercentiles(ofRuns, columnsOf(ofRuns, told)));
  const kept = { ...ofRuns, rows: ofRuns.rows.filter((row) => isRun(row, found)) };
  const { grid, filled } =
    table.source.format === 'csv' ? fillMergedCells(kept, found) : { grid: kept, filled: [] };
  const { columns, parameters } = withParameters(grid, found);
  if (told.values.baseline && !grid.rows.some((row) => isToldBaseline(row, columns, told)))
    throw new UserError(
      `--values: no fault or level in ${grid.path} is ${told.values.baseline.join(' or ')}: give the value as the table spells it`,
    );
  const measures = usedMeasures(grid, columns);
  const rows = readRows(grid, { ...columns, measures }, told);
  if (rows.every(({ totals, outage }) => totals.length === 0 && !outage))
    throw new UserError(`${grid.path} has no row with a throughput or a latency`);
  const trailing = columns.others
    .filter(({ isAmongResults }) => isAmongResults)
    .map(({ name }) => factName(name));
  const extraColumns = {
    parameters: parameters.map(factName),
    unused: columns.unused.map(factName),
    trailing,
  };
  for (const { settings } of rows) settings.extraColumns = extraColumns;
  followBaselines(rows, columns);

  const runs = runsOf(rows, columns);
  requireFewRuns(grid.path, runs.length);
  const overall = columns.described.kind
    ? []
    : measures.filter(
        ({ kind, name }) => kind === ANY_REQUEST && (isResult(name) || isPercentile(`${name}_ms`)),
      );
  const dropsSum =
    !columns.described.setting &&
    !overall.some(({ isTold }) => isTold) &&
    runs.every(({ totals }) => isSumRedundant(totals));
  if (dropsSum) for (const run of runs) run.totals = withoutSum(run.totals);

  const shown = measures.filter((column) => !(dropsSum && overall.includes(column)));
  const notes = shown
    .filter(({ name, heading }) => name === 'mean' && isPlainLatency(heading))
    .map(
      ({ heading }) =>
        `${heading} is taken for the mean. If it is the median, add --columns p50=${plainName(heading)}`,
    );
  notes.push(...doubtNumbers(grid, { ...columns, measures }));
  const lines = new Set(rows.map(({ row }) => row.line));
  const leftOut = whole.rows.map(({ line }) => line).filter((line) => !lines.has(line));
  if (filled.length > 0)
    notes.push(`empty cells are read as merged with the cell above, in ${filled.join(', ')}`);
  if (leftOut.length > 0)
    notes.push(
      `left out these lines, which have no throughput or latency, or sum up others: ${leftOut.join(', ')}`,
    );
  return { runs, notes, columns: columnUseOf(columns, shown) };
}

function requireFewRuns(path: string, count: number): void {
  if (count > MAX_GROUPS)
    throw new UnclearFile(
      path,
      `${path} has a row for each run, and over ${MAX_GROUPS} runs. If its rows are requests or intervals, name their time. Otherwise aggregate them with group by`,
    );
}

/** A count is only needed for a missing rate. It must not contradict a throughput that the user named. */
function usedMeasures(grid: Grid, columns: Columns): MeasureColumn[] {
  const read = numberReader(grid);
  const runs = grid.rows.map((row) => totalsIn(row, columns.measures, ANY_REQUEST, read));
  // a duration that is far shorter than a request is not that of the run
  const isTooShort = runs
    .flat()
    .some(({ seconds, mean_ms, p50_ms }) => seconds && (mean_ms ?? p50_ms ?? 0) > 10_000 * seconds);
  const measures = columns.measures.filter(({ name, isTold }) => name !== 'seconds' || isTold || !isTooShort);
  const hasSeconds = measures.some(({ name }) => name === 'seconds');
  const isRateTold = measures.some(
    ({ name, kind, isTold }) => name === 'throughput' && kind === ANY_REQUEST && isTold,
  );
  const contradicts = isRateTold && !runs.every(addsUp);
  const hasRate = (kind: TotalKind) =>
    measures.some(
      (rate) =>
        rate.name === 'throughput' &&
        rate.kind === kind &&
        grid.rows.every(({ fields }) => fields[rate.heading]),
    );
  return measures.filter(
    ({ name, kind, isTold }) =>
      name !== 'count' || (hasSeconds && !hasRate(kind) && (isTold || !contradicts)),
  );
}

function readRows(grid: Grid, columns: Columns, told: Told): ReadRow[] {
  const { values } = told;
  const read = numberReader(grid);
  const opOf = (row: GridRow) => textOf(row, columns, 'kind').toLowerCase();
  const kindOf = (op: string): TotalKind =>
    (['read', 'write'] as const).find((kind) => values[kind]?.includes(op)) ?? kindNamed(op) ?? ANY_REQUEST;
  const opsByKind = groupBy([...new Set(grid.rows.map(opOf))], kindOf);
  return grid.rows.map((row) => {
    const op = opOf(row);
    const measured = totalsIn(row, columns.measures, kindOf(op), read);
    // a run that served nothing is a result, whatever its status
    const totals = isMarkedFailed(row, columns)
      ? measured.filter(({ throughput_per_s }) => throughput_per_s === 0)
      : measured;
    for (const total of totals) total.note = textOf(row, columns, 'note') || total.note;
    const settings = settingsIn(row, columns, read, told);
    // inserts are no trials of updates, and an unknown operation is no sum of the others
    const isUnknown = kindOf(op) === ANY_REQUEST && !kindNamed(op);
    if (isUnknown || opsByKind.get(kindOf(op))?.length !== 1) settings.facts = { ...settings.facts, op };
    const outage = isMarkedFailed(row, columns) ? undefined : outageIn(row, columns.outages, read);
    const failedKinds = outage && totals.length === 0 ? [] : failedKindsIn(row, columns, kindOf(op), totals);
    return { row, totals, outage, settings, failedKinds };
  });
}

/** The table `performance` names the baseline of each fault. A fault takes over its facts, so that the same baseline is found again. */
function followBaselines(rows: readonly ReadRow[], columns: Columns): void {
  if (!columns.described.setting) return;
  const bySetting = new Map(rows.map((one) => [textOf(one.row, columns, 'setting'), one]));
  for (const { row, settings } of rows) {
    settings.knownSettings = Object.keys(settings.facts ?? {});
    const baseline = bySetting.get(textOf(row, columns, 'baseline'));
    const variant = textOf(row, columns, 'variant');
    if (baseline && variant !== textOf(baseline.row, columns, 'variant'))
      Object.assign(settings, { facts: baseline.settings.facts, faultDetails: variant || 'default' });
  }
}

/** Joins the row of a run's reads with that of its writes. */
function runsOf(rows: readonly ReadRow[], columns: Columns): TotalsRun[] {
  const idOf = ({ row }: ReadRow) => textOf(row, columns, 'run_id');
  const counts = new Map<string, number>();
  const groups = groupBy(rows, (one) => {
    const key = JSON.stringify([idOf(one), textOf(one.row, columns, 'trial'), one.settings]);
    const keyOfKind = `${key} ${textOf(one.row, columns, 'kind').toLowerCase()}`;
    counts.set(keyOfKind, (counts.get(keyOfKind) ?? 0) + 1);
    return `${key} ${counts.get(keyOfKind)}`;
  });
  const hasIds = rows.every(idOf) && new Set(rows.map(idOf)).size === groups.size;
  const { trial, run_id, block } = columns.described;
  const isUnnumbered = !trial && !run_id && !block;
  return [...groups.values()].map((own) => {
    const first = own[0]!;
    const totals = own.flatMap((one) => one.totals);
    if (new Set(totals.map(({ kind }) => kind)).size < totals.length)
      throw new UserError(
        `${first.row.place(columns.described.kind ?? 'kind')}: both this column and the headings tell reads from writes. Add --columns kind=none`,
      );
    const failure = failureOf(own, columns);
    const outage = own.find((row) => row.outage)?.outage;
    return {
      runName: hasIds ? idOf(first) : `line-${first.row.line}`,
      totals,
      furtherResults: own.flatMap(({ row, totals: ofRow }) =>
        ofRow.flatMap(({ kind }) =>
          columns.unused.flatMap((name) =>
            /^[\d.]+$/.test(row.fields[name] ?? '') ? { kind, name, value: Number(row.fields[name]) } : [],
          ),
        ),
      ),
      ...(outage && { outage }),
      ...(failure && { failure }),
      settings: {
        ...first.settings,
        ...(/^\d+$/.test(textOf(first.row, columns, 'trial')) && {
          trial: Number(textOf(first.row, columns, 'trial')),
        }),
      },
      isUnnumbered,
    };
  });
}

function failureOf(rows: readonly ReadRow[], columns: Columns): string | undefined {
  const [kind, otherKind] = new Set(rows.flatMap(({ failedKinds }) => failedKinds));
  if (kind && kind !== ANY_REQUEST && !otherKind) return operationFailure(kind);
  if (rows.some(({ totals, outage }) => totals.length > 0 || outage)) return undefined;
  return rows.some(({ row }) => isMarkedFailed(row, columns))
    ? `as its column ${columns.status} says`
    : `its row has no ${columns.outages.join(' or ') || 'throughput or latency'}`;
}

function columnUseOf(columns: Columns, measures: readonly MeasureColumn[]): ColumnUse {
  const { described } = columns;
  const unused = [
    ...columns.unused,
    ...columns.measures.filter((column) => !measures.includes(column)).map(({ heading }) => heading),
  ];
  const roles = [
    ...Object.entries(described)
      .filter(([role, heading]) => role !== heading)
      .map((pair) => pair.join('=')),
    ...measures.map((column) => `${roleOf(column)}=${column.heading}`),
  ];
  return { used: roles, unused };
}
