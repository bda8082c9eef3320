// Reads a table with a row for each run.

import { UserError } from '../../common/errors.js';
import { groupBy } from '../../common/group.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { plainName } from '../logs/column-names.js';
import type { Told } from '../logs/options.js';
import type { Table } from '../logs/table.js';
import type { RunSettings } from '../told-run.js';
import { type Columns, columnsOf } from './columns.js';
import { type Grid, type GridRow, readGrid } from './grid.js';
import { isPlainLatency } from './headings.js';
import { numberReader, totalsIn } from './numbers.js';
import { settingsIn, textOf } from './row-settings.js';
import { type Kind, kindNamed, type Total, type TotalsRun, withoutSum } from './run.js';

interface ReadRow {
  row: GridRow;
  totals: Total[];
  settings: RunSettings;
}

/** The first cell of a row that a spreadsheet computes from the others. */
const SUM_ROW = /^(grand total|totals?|sum|average|mean|avg|median|std|stdd?ev)[:.]?$/i;

export function readTotalsTable(table: Table, told: Told): { runs: TotalsRun[]; notes: string[] } {
  const whole = readGrid(table);
  const firstCell = ({ fields }: GridRow) => whole.headings.map((one) => fields[one]).find(Boolean) ?? '';
  const beginsWithKind = whole.rows.every((row) => kindNamed(firstCell(row)));
  const grid = {
    ...whole,
    rows: whole.rows.filter((row) => beginsWithKind || !SUM_ROW.test(firstCell(row))),
  };
  const columns = columnsOf(grid, told);
  refuseTimeSeries(grid, columns);
  const rows = readRows(grid, columns, told);
  if (rows.length === 0) throw new UserError(`${grid.path} has no row with a throughput or a latency`);
  followBaselines(rows, columns);
  const kept = new Set(rows.map(({ row }) => row));
  const leftOut = whole.rows.filter((row) => !kept.has(row)).map(({ line }) => line);
  const notes = columnNotes(columns);
  if (leftOut.length > 0)
    notes.push(`left out these lines, which have no numbers or sum up others: ${leftOut.join(', ')}`);
  return { runs: runsOf(rows, columns), notes };
}

function readRows(grid: Grid, columns: Columns, { values }: Told): ReadRow[] {
  const read = numberReader(grid);
  const opOf = (row: GridRow) => textOf(row, columns, 'kind').toLowerCase();
  const kindOf = (op: string): Kind =>
    (['read', 'write'] as const).find((kind) => values[kind]?.includes(op)) ?? kindNamed(op) ?? ANY_REQUEST;
  const opsByKind = groupBy([...new Set(grid.rows.map(opOf))], kindOf);
  return grid.rows.flatMap((row) => {
    const op = opOf(row);
    const totals = totalsIn(row, columns.measures, kindOf(op), read);
    if (totals.length === 0) return [];
    for (const total of totals) total.note = textOf(row, columns, 'note') || total.note;
    const settings = settingsIn(row, columns, read);
    // inserts are no trials of updates, and an unknown operation is no sum of the others
    const isUnknown = kindOf(op) === ANY_REQUEST && !kindNamed(op);
    if (isUnknown || opsByKind.get(kindOf(op))?.length !== 1) settings.facts = { ...settings.facts, op };
    return { row, totals, settings };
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
  return [...groups.values()].map((own) => {
    const first = own[0]!;
    const totals = own.flatMap((one) => one.totals);
    if (new Set(totals.map(({ kind }) => kind)).size < totals.length)
      throw new UserError(
        `${first.row.place(columns.described.kind ?? 'kind')}: both this column and the headings tell reads from writes. Add --columns kind=none`,
      );
    return {
      runName: hasIds ? idOf(first) : `line-${first.row.line}`,
      totals: columns.described.setting ? totals : withoutSum(totals),
      settings: first.settings,
    };
  });
}

/** Whether a heading may be that of the time within a run. */
const CLOCK = /^(t|ts|time|timestamp|sec|seconds?|elapsed|interval)(_(s|secs?|seconds))?$/;
/** A chosen limit. Runs take longer, or follow each other less evenly. */
const MAX_STEP_S = 10;

/** The seconds of one run are no trials. */
function refuseTimeSeries(
  { path, headings, rows }: Grid,
  { described, others, unused, measures }: Columns,
): void {
  const first = rows.slice(0, 5);
  const isConstant = (heading: string) => new Set(first.map(({ fields }) => fields[heading])).size === 1;
  if (first.length < 5 || !Object.values(described).every(isConstant)) return;
  const candidates = [...others, ...unused, ...measures.map(({ heading }) => heading)];
  const clock = headings.find((heading) => {
    if (!candidates.includes(heading) || !CLOCK.test(plainName(heading))) return false;
    const times = first
      .map(({ fields }) => fields[heading] ?? '')
      .map((one) => (/^[\d.]+$/.test(one) ? Number(one) : Date.parse(one) / 1000));
    const steps = times.slice(1).map((time, i) => Math.round(time - times[i]!));
    return steps.every((step) => step === steps[0] && step > 0 && step <= MAX_STEP_S);
  });
  if (clock)
    throw new UserError(
      `${path} has totals for each interval of a run, as its column ${clock} shows: expected a row for each run, or for each request. If its rows are runs, add --columns ignore=${plainName(clock)}`,
    );
}

function columnNotes({ measures, described, unused }: Columns): string[] {
  const roles = [
    ...Object.entries(described)
      .filter(([role, heading]) => role !== heading)
      .map((pair) => pair.join('=')),
    ...measures.map(
      ({ kind, name, heading }) => `${kind === ANY_REQUEST ? '' : `${kind}_`}${name}=${heading}`,
    ),
  ];
  const vague = measures.filter(({ name, heading }) => name === 'mean' && isPlainLatency(heading));
  return [
    `read as the totals of runs, with ${roles.join(', ')}${unused.length > 0 ? `. Not used: ${unused.join(', ')}` : ''}`,
    ...vague.map(
      ({ heading }) =>
        `${heading} is taken for the mean. If it is the median, add --columns p50=${plainName(heading)}`,
    ),
  ];
}
