// Joins the series of a table into runs, and describes each as a row of a table of runs would.

import { groupBy } from '../../common/group.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { UNIT_SETTING } from '../../vocabulary/data-rate.js';
import { findColumn } from '../logs/column-names.js';
import type { Told } from '../logs/options.js';
import type { StatedRun } from '../stated-run.js';
import { type Columns, columnsOf } from '../totals/columns.js';
import type { Grid, GridRow } from '../totals/grid.js';
import { descriptionIn } from '../totals/headings.js';
import { numberReader } from '../totals/numbers.js';
import { factName, settingsIn, textOf } from '../totals/row-settings.js';
import { kindNamed, type TotalKind } from '../totals/run.js';
import type { Column } from './cells.js';
import { describesSeries, isThroughput, type MeasureColumn, type SeriesTable } from './columns.js';
import { dataRateUnit } from './data-rate.js';
import type { Rows } from './groups.js';
import { at, gridRow, isNumeric } from './numbers.js';

/** The rows and columns of one operation type in a run. */
export interface Part {
  kind: TotalKind;
  rows: Rows;
  columns: MeasureColumn[];
}

export interface DescribedRun {
  /** Empty if the table has only one. */
  name: string;
  settings: StatedRun;
  parts: Part[];
}

/** The parameter that has the name of a column. */
const SERIES_FACT = 'series';

export function describeSeries(
  table: SeriesTable,
  used: readonly MeasureColumn[],
  told: Told,
): DescribedRun[] {
  const describing = describingColumns(table);
  const byLabel = groupBy(used, ({ label }) => label);
  const lines = table.series.flatMap((rows) =>
    [...byLabel].map(([label, measures]) => {
      const row = gridRow(table, describing, at(rows, 0));
      const fields = { ...row.fields, ...(byLabel.size > 1 && { [SERIES_FACT]: label }) };
      return { rows, measures, row: { ...row, fields } };
    }),
  );
  const grid: Grid = {
    path: table.path,
    headings: Object.keys(lines[0]?.row.fields ?? {}),
    rows: lines.map(({ row }) => row),
  };
  const columns = descriptionsOf(grid, told);
  const kinds = kindsOf(grid, columns, told);
  const naming = [...new Set([...table.keys.map(({ heading }) => heading), SERIES_FACT])].filter(
    (heading) => !kinds || heading !== columns.described.kind,
  );
  const read = numberReader(grid);
  const runs = new Map<string, DescribedRun>();
  const repeats = new Map<string, number>();
  for (const { rows, measures, row } of lines) {
    const op = textOf(row, columns, 'kind');
    const base = nameOf(row, naming);
    const repeat = (repeats.get(`${base}\n${op}`) ?? 0) + 1;
    repeats.set(`${base}\n${op}`, repeat);
    const name = repeat > 1 ? [base, `trial-${repeat}`].filter(Boolean).join('/') : base;
    const settings = settingsIn(row, columns, read, told);
    settings.extraColumns = {
      parameters: columns.others.map((other) => factName(other.name)),
      unused: [],
      trailing: [],
    };
    if (!kinds) settings.facts = { ...settings.facts, op };
    settings.facts = { ...settings.facts, ...unitFact(measures) };
    const run = runs.get(name) ?? { name, settings, parts: [] };
    runs.set(name, run);
    for (const [kind, own] of groupBy(measures, (measure) => measure.kind))
      run.parts.push({ kind: kind === ANY_REQUEST ? (kinds?.get(op) ?? kind) : kind, rows, columns: own });
  }
  return [...runs.values()];
}

function unitFact(measures: readonly MeasureColumn[]): Record<string, string> {
  const unit = dataRateUnit(measures.filter(isThroughput));
  return unit ? { [UNIT_SETTING]: unit } : {};
}

/** The columns that are constant within each series. A number that differs for each of them is a result, unless it stands before the measures. */
export function describingColumns({ columns, measures, others, keys, series }: SeriesTable): Column[] {
  const firstMeasure = columns.findIndex(({ heading }) => heading === measures[0]?.heading);
  return others.filter((column) => {
    const { heading, cells } = column;
    if (keys.includes(column)) return true;
    if (!series.every((rows) => rows.every((row) => cells[row] === cells[at(rows, 0)]))) return false;
    const values = new Set(series.map((rows) => cells[at(rows, 0)])).size;
    return (
      descriptionIn(heading) !== undefined ||
      (values > 1 && (values < series.length || !isNumeric(column) || columns.indexOf(column) < firstMeasure))
    );
  });
}

function descriptionsOf(grid: Grid, told: Told): Columns {
  const pairs = Object.entries({ ...told.columns, ...told.totalsColumns }).filter(([role]) =>
    describesSeries(role),
  );
  const columns = columnsOf(grid, { ...told, columns: {}, totalsColumns: Object.fromEntries(pairs) });
  const { workers } = columns.described;
  // `threads` is a number of clients, but `thread` is one of them
  if (workers && findColumn([workers], 'client') >= 0 && !told.totalsColumns?.['workers']) {
    columns.others.push({ name: workers, isAmongResults: false });
    delete columns.described.workers;
  }
  return { ...columns, others: columns.others.filter(({ name }) => !/seed/i.test(name)) };
}

/** Undefined unless the operations are one of reads and one of writes. Others may overlap, so each is a run of its own. */
function kindsOf({ rows }: Grid, columns: Columns, { values }: Told): Map<string, TotalKind> | undefined {
  const kindOf = (op: string): TotalKind =>
    (['read', 'write'] as const).find((kind) => values[kind]?.includes(op.toLowerCase())) ??
    kindNamed(op) ??
    ANY_REQUEST;
  const kinds = new Map(rows.map((row) => textOf(row, columns, 'kind')).map((op) => [op, kindOf(op)]));
  return kinds.size === 1 || [...kinds.values()].sort().join() === 'read,write' ? kinds : undefined;
}

function nameOf({ fields }: GridRow, headings: readonly string[]): string {
  return headings
    .filter((heading) => fields[heading])
    .map((heading) =>
      /\p{L}/u.test(fields[heading] ?? '') ? fields[heading] : `${factName(heading)}-${fields[heading]}`,
    )
    .join('/');
}
