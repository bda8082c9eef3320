import { UserError } from '../../common/errors.js';
import { findColumn, findVagueTime, isSameName, plainName, unitIn } from './column-names.js';
import {
  type Fields,
  type Layout,
  type Refusal,
  type Role,
  type Source,
  TEXT_ROLES,
  TIME_ROLES,
  type TimeField,
  type TimeRole,
  UNIT_NS,
  type Values,
} from './layout.js';
import type { Told } from './options.js';

/** A file with named columns, and the values in its first rows. */
export interface Table {
  path: string;
  source: Source;
  titleLines: number;
  columns: { name: string; sql: string; examples: string[] }[];
}

type Column = Table['columns'][number];
type Chosen = Partial<Record<Role, Column>>;

export const ISO_TIME = /^\d{4}[-/]\d\d?[-/]\d\d?[T ]\d\d?:\d\d/;

/** Describes a plain table of requests. @throws UserError if the table has requests, but a unit or the meaning of its time is unclear */
export function layoutOfTable(table: Table, told: Told): Layout | Refusal {
  const names = table.columns.map(({ name }) => name);
  const has = `Its columns are: ${table.columns
    .filter(({ examples }) => examples.length > 0 || table.source.format !== 'json')
    .map(({ name }) => name)
    .join(', ')
    .slice(0, 300)}`;
  const chosen = chooseColumns(table, told);
  if (typeof chosen === 'string')
    return { refusal: `has no column ${chosen}, which --columns names. ${has}` };
  const instants = [chosen.due ?? chosen.start, chosen.end].filter(Boolean).length;
  const vagueTime = table.columns[findVagueTime(names)];
  if (instants === 0 && chosen.latency && vagueTime) {
    const { name, examples } = vagueTime;
    const unit = unitIn(name) || ISO_TIME.test(examples[0] ?? '') ? '' : ':UNIT';
    throw new UserError(
      `${table.path}: the column ${name} does not say whether a request began or ended then. Add --columns ${shellWord(`start=${name}${unit}`)} or --columns ${shellWord(`end=${name}${unit}`)}${unit && ', with s, ms, us or ns for UNIT'}`,
    );
  }
  if (instants + (chosen.latency ? 1 : 0) < 2)
    return {
      refusal: `is no table of requests: expected a column with a time, such as sent_s or due_s, and one with a latency, such as latency_ms. ${has}\nName other columns like this: --columns start=NAME:ms,latency=NAME:us`,
    };
  if (table.columns.every(({ examples }) => examples.length === 0))
    return { refusal: 'has no request, only a header: expected a row for each request' };
  const fields: Fields = {};
  for (const role of TIME_ROLES) if (chosen[role]) fields[role] = timeField(table, role, chosen[role], told);
  for (const role of TEXT_ROLES)
    if (chosen[role]) fields[role] = { label: chosen[role].name, sql: chosen[role].sql };
  const unused = table.columns.filter((column) => column.name && !Object.values(chosen).includes(column));
  const notes =
    unused.length > 0 && !chosen.run
      ? [`columns that are not used: ${unused.map(({ name }) => name).join(', ')}`]
      : [];
  if (!chosen.outcome && !chosen.error?.examples.length && (!chosen.error || table.source.format === 'json'))
    notes.push(
      'no column tells the outcome, so a request without an error counts as a success (see --columns outcome=NAME)',
    );
  const times = TIME_ROLES.flatMap((role) => (fields[role] ? chosen[role]!.examples : []));
  return {
    tool: null,
    source: table.source,
    titleLines: table.titleLines,
    fields,
    values: { ...valuesOf(chosen.outcome), ...told.values },
    hasDecimalComma: hasDecimalComma(table, times),
    hasNamedClients: chosen.client?.examples.some((value) => !/^\d{1,9}(\.0)?$/.test(value)),
    zone: zoneOf(times.find((value) => ISO_TIME.test(value))),
    notes,
  };
}

/** Returns the column of each role, or the name of a column that the user gave and the table lacks. */
function chooseColumns({ columns }: Table, told: Told): Chosen | string {
  const chosen: Chosen = {};
  const roles = [...TIME_ROLES, ...TEXT_ROLES];
  for (const role of roles) {
    const name = told.columns[role]?.name;
    if (name === undefined) continue;
    chosen[role] =
      columns.find((one) => one.name === name) ?? columns.find((one) => isSameName(one.name, name));
    if (!chosen[role]) return name;
  }
  const isTimeTold = TIME_ROLES.filter((role) => chosen[role]).length >= 2;
  const free = columns.filter((column) => !Object.values(chosen).includes(column));
  for (const role of isTimeTold ? TEXT_ROLES : roles) {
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

function timeField({ path }: Table, role: TimeRole, { name, sql, examples }: Column, told: Told): TimeField {
  const isIso = role !== 'latency' && ISO_TIME.test(examples[0] ?? '');
  const unit = isIso ? 'iso' : (told.columns[role]?.unit ?? unitIn(name));
  if (!unit) {
    const example = examples[0] === undefined ? '' : `, whose first value is ${examples[0]}`;
    const orDate =
      role === 'latency' ? '' : '. A date needs no unit, but must be written like 2027-01-15T09:00:00.123Z';
    throw new UserError(
      `${path}: the unit of the column ${name}${example}, is not told. Add --columns ${shellWord(`${role}=${name}:UNIT`)}, with s, ms, us or ns for UNIT${orDate}`.replace(
        `${name}, is`,
        `${name} is`,
      ),
    );
  }
  const isLarge = unit !== 'iso' && Number.parseFloat(examples[0] ?? '') * UNIT_NS[unit] > 1e15;
  return { label: name, sql, unit, isLarge };
}

/** 1 and 0 are only understood where they are clear: 0 is a success as an exit status, and a failure as a truth value or an HTTP status. */
function valuesOf(outcome: Column | undefined): Values {
  if (!outcome) return {};
  if (/^(is_)?(ok|success|successful|succeeded)$/.test(plainName(outcome.name)))
    return { ok: ['1', '1.0', 'true', 't', 'yes', 'y', 'ok', 'wahr', 'vrai'] };
  return {};
}

/** @throws UserError if all numbers with a mark look like 1,234, which may be thousands or decimals */
function hasDecimalComma({ path, source }: Table, examples: readonly string[]): boolean {
  if (source.format !== 'csv') return false;
  const marked = examples.filter((value) => /^[-+]?[\d\s'’]*[.,][\d.,]+(e[-+]?\d+)?$/i.test(value));
  const clear = marked.find((value) => !/^[-+]?[1-9]\d{0,2}[.,]\d{3}$/.test(value));
  if (clear) return /^[^,]*,[^.,]*$|^[^,]*\.[^,]*\.[^,]*$/.test(clear);
  const unclear = marked.find((value) => value.includes(',') || source.separator === ';');
  if (!unclear) return false;
  throw new UserError(
    `${path}: ${unclear} may mean thousands or decimals: save the numbers without a mark for thousands, or with more or fewer than three decimals`,
  );
}

export function zoneOf(time: string | undefined): string | undefined {
  if (time === undefined) return undefined;
  const [, zone = 'none'] = /:\d\d(?:[.,]\d+)? ?(Z|UTC|[-+]\d\d(?::?\d\d)?)$/i.exec(time) ?? [];
  return /^(Z|UTC)$/i.test(zone) ? 'Z' : zone;
}

function shellWord(text: string): string {
  return /^[\w=:.-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}
