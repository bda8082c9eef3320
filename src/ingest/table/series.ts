// Reads a table with a row for each interval of one or more runs.

import { counted } from '../../common/counted.js';
import { addTo } from '../../common/group.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { UNIT_SETTING } from '../../vocabulary/data-rate.js';
import { findColumn, plainName } from '../logs/column-names.js';
import { DATA_BLOCK } from '../logs/gnuplot-rows.js';
import type { Told } from '../logs/options.js';
import { dataRateUnit } from '../series/data-rate.js';
import { intervalsOf, type Readings, type Stamp, toMicroseconds } from '../series/intervals.js';
import { at, usualStep } from '../series/numbers.js';
import { MAX_WARM_UP_S, type Series } from '../series/run.js';
import { trialNumberIn } from '../totals/fault-words.js';
import { isStatisticOrTime } from '../totals/headings.js';
import type { TableContent, TotalKind, TotalsRun } from '../totals/run.js';
import { UnclearFile } from '../unclear-file.js';
import { type Cells, type Column, isNumeric, keepRows, requireRegularRows, textAt } from './cells.js';
import { type Clock, clockName, hasInstants, readClock } from './clock.js';
import { describer, factName, operationsOf } from './description.js';
import { isFailedShare, measureOfSeries } from './measures.js';
import { option } from './questions.js';
import { columnUseOf, firstPosition, type Roles, rolesOf } from './roles.js';
import { requireNoHiddenRole } from './run-doubts.js';
import { Selection } from './select.js';
import { seriesColumnsOf } from './series-columns.js';
import {
  askAboutFault,
  type ReadColumn,
  requireClearClock,
  requireClearRates,
  requireUnits,
  type SeriesTable,
} from './series-doubts.js';
import { failuresOf } from './series-failures.js';
import { groupRows, type Rows, stepsIn } from './series-groups.js';
import { omittedColumns } from './series-omissions.js';

/** The columns of one series and operation type, by their standard names. */
type ReadColumns = Map<string, ReadColumn>;

interface Part {
  kind: TotalKind;
  rows: Rows;
  columns: ReadColumns;
}

/** @param clockHeading undefined for a list of numbers with a stated step */
export async function readSeries(
  cells: Cells,
  clockHeading: string | undefined,
  told: Told,
): Promise<TableContent> {
  const column = cells.columns.find(({ heading }) => heading === clockHeading);
  const wholeClock = column ? await readClock(cells, column, told) : statedClock(cells, told);
  const untimed = keepRows(cells, (row) => !Number.isNaN(wholeClock.times[row]));
  const clock = { ...wholeClock, times: wholeClock.times.filter((time) => !Number.isNaN(time)) };
  requireRegularRows(cells);
  const roles = seriesRolesOf(cells, clock, told);
  const { keys, series } = groupRows(clock.times, roles);
  const step = Number(usualStep(stepsIn(clock.times, series)).toPrecision(4));
  const table = { ...cells, roles, clock, series, step };
  requireClearClock(table, told);
  requireUnits(table);

  const selection = new Selection(table, [clock.column, ...roles.measures.map((measure) => measure.column)]);
  const all = await selectSeries(table, selection);
  const stamp = stampOf(table, all, told);
  const describing = describingColumns(table, keys);
  const measures = all.flatMap((columns) => [...columns.values()]);
  const naming = describing.filter((own) => keys.includes(own) || !isNumeric(own));
  const omitted = omittedColumns(table, measures, naming).map(({ heading }) => heading);
  const runs = runsOf(
    table,
    all,
    { keys, describing, stamp, hasDecimalComma: selection.hasDecimalComma, omitsColumns: omitted.length > 0 },
    told,
  );

  const taken = [clock.column, ...describing, ...measures.map((measure) => measure.column)];
  const { used, unused } = columnUseOf(
    { ...roles, described: {}, measures },
    cells.columns.filter((own) => !taken.includes(own)),
  );
  const repeats = stepsIn(clock.times, series).filter((own) => own === 0).length;
  const notes = [
    !clock.hasUnit && `${clock.column.heading} has no unit, and is read as seconds`,
    untimed.length > 0 &&
      `left out ${counted(untimed.length, 'line')} without a time, such as line ${untimed[0]}`,
    repeats > 0 && `merged ${counted(repeats, 'row')} with the row before, which has the same time`,
    omitted.length > 0 &&
      `the series does not measure ${omitted.join(', ')}, so it passes no limit. For failures or latencies, select failed_per_s and p99_ms of all requests in a query. For settings, add ${option('parameters', ...omitted)}, and for anything else ${option('ignore', ...omitted)}`,
  ].filter((note) => typeof note === 'string');
  return { runs, notes, columns: { used: [`${stamp}=${clock.column.heading}`, ...used], unused } };
}

/** A blank line is an interval without a value. */
function statedClock({ lines }: Cells, { totalsColumns }: Told): Clock {
  const step = totalsColumns?.['seconds']?.name ?? '';
  const stepS = Number.parseFloat(step) / (step.endsWith('ms') ? 1000 : 1);
  const times = lines.map((line) => toMicroseconds((line - at(lines, 0)) * stepS));
  return { column: { heading: step, cells: [] }, times, hasUnit: true, isAbsolute: false };
}

function seriesRolesOf(cells: Cells, clock: Clock, told: Told): Roles {
  const roles = rolesOf(cells, told, (column) =>
    column === clock.column ? undefined : measureOfSeries(column),
  );
  const { workers } = roles.described;
  // `threads` is a number of clients, but `thread` is one of them
  if (workers && findColumn([workers.heading], 'client') === 0 && !roles.toldRoles.includes('workers')) {
    roles.extras.push(workers);
    delete roles.described.workers;
  }
  delete roles.described.status;
  const isTime = (column: Column) =>
    column === clock.column ||
    clockName(column.heading) === 'clear' ||
    hasInstants(column) ||
    isStatisticOrTime(column.heading);
  roles.extras = roles.extras.filter((column) => roles.parameters?.includes(column) || !isTime(column));
  roles.ignored = roles.ignored.filter((column) => column !== clock.column);
  return roles;
}

async function selectSeries(table: SeriesTable, selection: Selection): Promise<ReadColumns[]> {
  const { path, roles } = table;
  const all = seriesColumnsOf(roles.measures);
  if (all.length === 0)
    throw new UnclearFile(
      path,
      `${path} looks like a time series, but no heading names a rate or a count of requests`,
    );
  const measures = all.flatMap((columns) => [...columns.values()]);
  const select = `SELECT ${measures.map((measure) => selection.measure(measure))} FROM cells`;
  const { columns: numbers } = await selection.run(select, Number.NaN);
  return all.map((columns) => {
    const read: ReadColumns = new Map();
    for (const [name, measure] of columns)
      read.set(name, { ...measure, values: numbers[measures.indexOf(measure)] as number[] });
    const [throughput, failed] = [throughputOf(read), read.get('failed_per_s')];
    if (failed?.role === 'errors' && throughput.role === 'cumulative' && !failed.isTold)
      failed.role = 'cumulative_errors';
    requireClearRates(table, throughput, failed);
    if (failed && isFailedShare(failed)) read.set('failed_per_s', failuresOf(table, throughput, failed));
    return read;
  });
}

const throughputOf = (columns: ReadColumns): ReadColumn => columns.get('throughput_per_s') as ReadColumn;

/** A clock that begins one step after 0 stamps the end of each interval, and so does that of a running total. */
function stampOf({ clock, series, step }: SeriesTable, all: readonly ReadColumns[], told: Told): Stamp {
  if (all.some((columns) => throughputOf(columns).role === 'cumulative')) return 'end';
  const words = plainName(clock.column.heading)
    .replace(/(since|from)_start/, '')
    .split('_');
  const stamps = ['start', 'end'] as const;
  const stated = stamps.find((stamp) => told.columns[stamp]) ?? stamps.find((stamp) => words.includes(stamp));
  const first = Math.min(...series.map((rows) => at(clock.times, at(rows, 0))));
  return stated ?? (Math.round(first / step) === 1 ? 'end' : 'start');
}

/** The columns that are constant within each series. A number after the measures that differs for each named trial is a result. */
function describingColumns(table: SeriesTable, keys: readonly Column[]): Column[] {
  const { columns, roles, series } = table;
  const isConstant = ({ cells }: Column) =>
    series.every((rows) => rows.every((row) => cells[row] === cells[at(rows, 0)]));
  const firstMeasure = firstPosition(table, roles.measures);
  const hasTrials = Boolean(roles.described.trial ?? roles.described.run_id);
  const isParameter = (column: Column) => {
    const values = new Set(series.map((rows) => column.cells[at(rows, 0)])).size;
    const isResult =
      hasTrials && values === series.length && isNumeric(column) && columns.indexOf(column) > firstMeasure;
    return values > 1 && (!isResult || column.heading === DATA_BLOCK) && !roles.parameters;
  };
  const candidates = [...Object.values(roles.described), ...roles.extras.filter(isParameter)];
  return columns.filter(
    (column) => keys.includes(column) || (candidates.includes(column) && isConstant(column)),
  );
}

interface Reading {
  keys: readonly Column[];
  describing: readonly Column[];
  stamp: Stamp;
  hasDecimalComma?: boolean;
  omitsColumns: boolean;
}

function runsOf(table: SeriesTable, all: readonly ReadColumns[], reading: Reading, told: Told): TotalsRun[] {
  const { keys, describing, stamp, hasDecimalComma, omitsColumns } = reading;
  const parameters = table.roles.extras.filter(
    (column) => describing.includes(column) && !/seed/i.test(column.heading),
  );
  const described = Object.fromEntries(
    Object.entries(table.roles.described).filter(([, column]) => describing.includes(column)),
  );
  const roles: Roles = { ...table.roles, described, extras: parameters };
  requireNoHiddenRole(table.path, roles, ({ heading }) =>
    option('parameters', ...new Set([...parameters.map((own) => own.heading), heading])),
  );
  const { settingsAt, factsAt } = describer(table, roles, told, hasDecimalComma);
  const operations = operationsOf(table, roles, told);
  const hasLabels = new Set(all.map((columns) => throughputOf(columns).label)).size > 1;
  const naming = table.columns.filter((column) => keys.includes(column) || parameters.includes(column));

  const runs = new Map<string, Omit<TotalsRun, 'totals'>>();
  const parts = new Map<string, Part[]>();
  const repeats = new Map<string, number>();
  for (const rows of table.series) {
    const first = at(rows, 0);
    for (const columns of all) {
      const { label = '', kind: ownKind, column } = throughputOf(columns);
      const kind = ownKind === ANY_REQUEST ? operations.kindAt(first) : ownKind;
      const { op } = operations.factAt(first);
      const names = naming
        .filter((own) => own !== roles.described.kind || op)
        .map((own) => nameAt(own, first));
      const base = [...names, hasLabels && label].filter(Boolean).join('/');
      const repeat = (repeats.get(`${base}\n${kind}`) ?? 0) + 1;
      repeats.set(`${base}\n${kind}`, repeat);
      const name = repeat > 1 ? [base, `trial-${repeat}`].filter(Boolean).join('/') : base;
      const unit = dataRateUnit([column]);
      const facts = {
        ...factsAt(parameters, first),
        ...(hasLabels && { series: label }),
        ...(op && { op }),
        ...(unit && { [UNIT_SETTING]: unit }),
      };
      const trial = trialNumberIn(textAt(roles.described.trial, first));
      const faultQuestion = runs.get(name)?.faultQuestion ?? askAboutFault(table, rows);
      runs.set(name, { settings: settingsAt(first, facts), trial, faultQuestion });
      addTo(parts, name, { kind, rows, columns });
    }
  }
  return [...runs].map(([name, run]) => {
    const series = { ...seriesOf(table, parts.get(name) ?? [], stamp), omitsColumns };
    const measured = series.kinds.length > 0 ? { series } : { failure: 'its rows have no throughput' };
    return { ...run, ...measured, totals: [], ...(runs.size > 1 && { runName: name || 'trial-1' }) };
  });
}

function nameAt(column: Column, row: number): string {
  const text = textAt(column, row);
  return text === '' || /\p{L}/u.test(text) ? text : `${factName(column.heading)}-${text}`;
}

function seriesOf(table: SeriesTable, parts: readonly Part[], stamp: Stamp): Series {
  const { times, isAbsolute, zone } = table.clock;
  const first = Math.min(...parts.map(({ rows }) => at(times, at(rows, 0))));
  const last = Math.max(...parts.map(({ rows }) => at(times, at(rows, rows.length - 1))));
  const keepsZero = !isAbsolute && first >= 0 && first <= Math.max(MAX_WARM_UP_S, last - first);
  const beginsEarlier =
    stamp === 'end' && parts.every(({ columns }) => throughputOf(columns).role !== 'cumulative');
  const step =
    usualStep(
      stepsIn(
        times,
        parts.map(({ rows }) => rows),
      ),
    ) || table.step;
  const zeroS = keepsZero ? 0 : first - (beginsEarlier ? step : 0);
  const kinds = parts.map(({ kind, rows, columns }) => {
    const readings = [...columns].map(([name, column]) => readingsOf(name, column, rows));
    const intervals = intervalsOf(
      { kind, readings, times: rows.map((row) => toMicroseconds(at(times, row) - zeroS)) },
      stamp,
      step,
    );
    if (throughputOf(columns).role !== 'attempted') return intervals;
    const successes = Array.from(
      intervals.throughput_per_s,
      (rate, i) => rate - (intervals.failed_per_s?.[i] || 0),
    );
    return { ...intervals, throughput_per_s: successes };
  });
  return {
    clock: { zeroNs: BigInt(Math.round(zeroS * 1e6)) * 1000n, isUnix: isAbsolute && zone !== 'day', zone },
    kinds: kinds.filter(({ time_s }) => time_s.length > 0),
  };
}

function readingsOf(name: string, { role, values, column }: ReadColumn, rows: Rows): Readings {
  const isCount =
    /^(count|errors)$/.test(role) || (role === 'attempted' && measureOfSeries(column)?.role !== 'throughput');
  let form: Readings['form'] = isCount ? 'count' : undefined;
  if (role.startsWith('cumulative')) form = 'cumulative';
  return { measure: name as Readings['measure'], form, values: rows.map((row) => at(values, row)) };
}
