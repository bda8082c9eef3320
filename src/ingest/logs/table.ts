import { UserError } from '../../common/errors.js';
import { requireDecoded } from '../../common/read-text.js';
import { UnclearFile } from '../unclear-file.js';
import { findColumn, findVagueTime, isSameName, plainName, unitIn } from './column-names.js';
import { clockOf, ISO_TIME, TIME_OF_DAY, unitOfUnixTime } from './dates.js';
import { errorColumnsAmong, errorFieldOf } from './error-columns.js';
import { isDecimalComma } from './formats.js';
import { convertedLog, DATA_BLOCK } from './gnuplot-rows.js';
import {
  type Fields,
  KEY_ROLES,
  type Layout,
  type Refusal,
  type Role,
  type Source,
  TEXT_ROLES,
  TIME_ROLES,
  type TimeField,
  type TimeRole,
  UNIT_NS,
  type Unit,
  type Values,
} from './layout.js';
import { PROBE_STATUS, SUCCESSES, TRUE_WORDS } from './meanings.js';
import type { Told } from './options.js';
import { otherColumnsOf, runColumnsIn } from './other-columns.js';
import { shellWord } from './shell-word.js';

/** A file with named columns, and the values in its first rows. */
export interface Table {
  path: string;
  source: Source;
  titleLines: number;
  columns: { name: string; sql: string; examples: string[] }[];
}

/** What `--columns` takes for a role that no column has. */
export const NO_COLUMN = 'none';

export const NO_READING: Refusal = {
  refusal: 'has no known headings of runs, a time series or requests',
};

const isDate = (value = ''): boolean => ISO_TIME.test(value) || TIME_OF_DAY.test(value);

type Column = Table['columns'][number];
type Chosen = Partial<Record<Role, Column>>;

/** Describes a plain table of requests. @throws UserError if the table has requests, but a unit or the meaning of its time is unclear */
export function layoutOfTable(table: Table, told: Told): Layout | Refusal {
  const { path, source, columns } = table;
  if (source.format !== 'csv' || !source.gnuplot) return layoutOfColumns(table, told);
  const { gnuplot, width } = source;
  const block = { name: DATA_BLOCK, sql: `c${width}`, examples: ['block'] };
  const layout = layoutOfColumns(
    { ...table, source: { ...source, width: width + 1 }, columns: [...columns, block] },
    told,
  );
  return 'refusal' in layout
    ? layout
    : { ...layout, convert: (chunks) => convertedLog(chunks, path, gnuplot) };
}

function layoutOfColumns(table: Table, told: Told): Layout | Refusal {
  const names = table.columns.map(({ name }) => name);
  const chosen = chooseColumns(table, told);
  if (typeof chosen === 'string') return { refusal: `has no column ${chosen}, which --columns names` };
  const instants = [chosen.due ?? chosen.start, chosen.end].filter(Boolean).length;
  const vagueTime = table.columns[findVagueTime(names)];
  const isProbe =
    !chosen.latency &&
    (told.columns.latency?.name === NO_COLUMN || hasOnlyStatuses(table, chosen, vagueTime));
  if (isProbe && instants === 0 && vagueTime) chosen.start = vagueTime;
  if (instants === 0 && chosen.latency && vagueTime) {
    const { name, examples } = vagueTime;
    const unit = unitIn(name) || isDate(examples[0]) ? '' : ':UNIT';
    throw new UnclearFile(
      table.path,
      `${table.path}: the column ${name} does not say whether a request began or ended then (see --columns ${shellWord(`start=${name}${unit}`)} or ${shellWord(`end=${name}${unit}`)})`,
    );
  }
  if (isProbe ? !(chosen.due ?? chosen.start) : instants + (chosen.latency ? 1 : 0) < 2) return NO_READING;
  if (table.columns.every(({ examples }) => examples.length === 0))
    return { refusal: 'has no request, only a header: expected a row for each request' };
  requireDecoded(names, table.path);
  const notes = chooseKeys(table, chosen, told);
  const fields: Fields = {};
  for (const role of TIME_ROLES) {
    const column = chosen[role];
    // the time of a probe is what `date` prints, so its digits tell the unit
    const evident = isProbe ? unitOfUnixTime(column?.examples[0] ?? '') : undefined;
    try {
      if (column) fields[role] = timeField(table, role, column, told, evident);
    } catch (error) {
      // a list of events beside the logs of a folder looks like a probe
      if (!isProbe || !(error instanceof UserError)) throw error;
      return { refusal: `may be the log of a probe, but${error.message.slice(table.path.length + 1)}` };
    }
  }
  for (const role of TEXT_ROLES)
    if (chosen[role])
      fields[role] = {
        label: chosen[role].name,
        sql: chosen[role].sql,
        isTold: told.columns[role] !== undefined || (role === 'key' && told.isVerified),
      };
  const free = table.columns.filter((column) => column.name && !Object.values(chosen).includes(column));
  const values = { ...valuesOf(chosen.outcome), ...told.values };
  let unused = free;
  // a column that was told as the outcome may have become the error
  const isErrorTold =
    told.columns.error ||
    (told.columns.outcome && !chosen.outcome && told.columns.outcome.name !== NO_COLUMN);
  if (chosen.error && !isErrorTold) {
    const exampleRows = Math.max(...table.columns.map(({ examples }) => examples.length));
    const errors = errorColumnsAmong([chosen.error, ...free], exampleRows);
    // an error beside a success is asked about, which a capture cannot be
    fields.error = errorFieldOf(errors, told.isCaptured ? fields.outcome : undefined, values);
    unused = [chosen.error, ...free].filter((column) => !errors.includes(column));
  }
  if (!fields.outcome && !fields.error)
    notes.push('it has no column outcome, so each request counts as a success');
  const times = TIME_ROLES.flatMap((role) => (fields[role] ? chosen[role]!.examples : []));
  return {
    tool: null,
    source: table.source,
    titleLines: table.titleLines,
    fields,
    otherColumns: otherColumnsOf(table, unused, told),
    unusedColumns: unused.map(({ name }) => name).filter((name) => name !== DATA_BLOCK),
    isOutcomeTold: Boolean(told.columns.outcome ?? told.columns.error),
    values,
    hasDecimalComma: table.source.format === 'csv' ? isDecimalComma(times) : false,
    hasNamedClients: chosen.client?.examples.some((value) => !/^\d{1,9}(\.0)?$/.test(value)),
    ...clockOf(times.find(isDate), told.timeZone),
    notes,
  };
}

/** Returns the column of each role, or the name of a column that the user gave and the table lacks. */
function chooseColumns({ columns }: Table, told: Told): Chosen | string {
  const chosen: Chosen = {};
  const roles = [...TIME_ROLES, ...TEXT_ROLES];
  for (const role of roles) {
    const name = told.columns[role]?.name;
    if (name === undefined || (role === 'run' && runColumnsIn(told, columns).length > 0)) continue;
    chosen[role] =
      columns.find((one) => one.name === name) ?? columns.find((one) => isSameName(one.name, name));
    if (!chosen[role] && name !== NO_COLUMN) return name;
  }
  const isTimeTold = TIME_ROLES.filter((role) => chosen[role]).length >= 2;
  const free = columns.filter((column) => !Object.values(chosen).includes(column));
  for (const role of isTimeTold ? TEXT_ROLES : roles) {
    if (told.columns[role]) continue;
    const column =
      free[
        findColumn(
          free.map(({ name }) => name),
          role,
        )
      ];
    if (column) chosen[role] ??= column;
  }
  // in a column such as `failed`, true means the opposite of a success
  if (chosen.outcome && /^(is_|has_)?(fail|err)/.test(plainName(chosen.outcome.name)) && !told.values.ok)
    return { ...chosen, outcome: undefined, error: chosen.outcome };
  return chosen;
}

/**
 * Drops the columns for keys unless they are meant for a check, because `value` may as well be a size or a price. Returns notes.
 * @throws UserError if --columns names some of them, and others are missing
 */
function chooseKeys({ path }: Table, chosen: Chosen, told: Told): string[] {
  const isTold = KEY_ROLES.some((role) => chosen[role] && told.columns[role]);
  const missing = (['kind', 'key', 'value'] as const).filter((role) => !chosen[role]);
  if (isTold && missing.length > 0)
    throw new UserError(
      `${path}: to check its writes, expected columns for kind, key and value. Add --columns ${missing.map((role) => `${role}=NAME`).join(',')}`,
    );
  if (missing.length === 0 && (chosen.final || isTold || told.isVerified)) return [];
  for (const role of KEY_ROLES) delete chosen[role];
  return missing.length > 0
    ? []
    : [
        'its keys and values are not checked, because no column marks the final reads (see --columns final=NAME)',
      ];
}

/** Whether a table has a time and a status, and no further numbers that may be latencies under an unknown name. */
function hasOnlyStatuses({ columns }: Table, chosen: Chosen, vagueTime: Column | undefined): boolean {
  const time = chosen.due ?? chosen.start ?? vagueTime;
  const others = columns.filter((one) => one !== time && one !== chosen.outcome && one !== chosen.client);
  const hasNumbers = others.some(({ examples }) => examples.some((value) => /^\d/.test(value)));
  return !chosen.end && !hasNumbers && PROBE_STATUS.test(chosen.outcome?.examples[0] ?? '');
}

function timeField(
  { path }: Table,
  role: TimeRole,
  { name, sql, examples }: Column,
  told: Told,
  evident?: Unit,
): TimeField {
  const isIso = role !== 'latency' && isDate(examples[0]);
  const unit = isIso ? 'iso' : (told.columns[role]?.unit ?? unitIn(name) ?? evident);
  if (!unit) {
    const orDate =
      role === 'latency' ? '' : '. A date needs none, if it is written like 2027-01-15T09:00:00.123Z';
    throw new UnclearFile(
      path,
      `${path}, column ${name}: its unit is not known (see --columns ${shellWord(`${role}=${name}:UNIT`)})${orDate}`,
    );
  }
  const isLarge = unit !== 'iso' && Number.parseFloat(examples[0] ?? '') * UNIT_NS[unit] > 1e15;
  const isTimeOfDay = isIso && TIME_OF_DAY.test(examples[0]!);
  return { label: name, sql, unit, isLarge, isTimeOfDay, isTold: told.columns[role]?.unit !== undefined };
}

/** 1 and 0 are only understood where they are clear: 0 is a success as an exit status, and a failure as a truth value or an HTTP status. */
function valuesOf(outcome: Column | undefined): Values {
  if (!outcome) return {};
  if (/^(is_)?(ok|success|successful|succeeded)$/.test(plainName(outcome.name)))
    return { ok: [...TRUE_WORDS, ...SUCCESSES] };
  return {};
}
