// What the standard columns and the parameters of a query's row say about its run.

import { UserError } from '../../common/errors.js';
import { findName, normalizeText } from '../../common/read-table.js';
import { TARGET_ROLES } from '../../dataset/schema.js';
import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import {
  databaseName,
  faultSettings,
  type RunOptions,
  type StatedRun,
  settingsOfOptions,
} from '../stated-run.js';
import { meansNoFault, trialNumberIn } from '../totals/fault-words.js';
import { DESCRIPTIONS } from './columns.js';

/** Numbers are finite, except for the times of an outage. */
export type QueryRow = Readonly<Record<string, string | number | null>>;

export function numberOf(row: QueryRow, name: string): number | null {
  const value = row[name];
  if (typeof value !== 'number') return null;
  if (value < 0) throw wrongValue(name, 'a number of at least 0, or null', value);
  return value;
}

export function wrongValue(name: string, expected: string, value: unknown): UserError {
  return new UserError(`the query’s column ${name}: expected ${expected}, received ${JSON.stringify(value)}`);
}

/** Without the rounding, 0.07 * 100 would be 7.000000000000001. */
export function textOf(row: QueryRow, name: string): string {
  const value = row[name] ?? '';
  if (String(value).includes('\0')) throw wrongValue(name, 'text without a NUL character', value);
  return typeof value === 'number' ? String(Number(value.toPrecision(15))) : normalizeText(value);
}

function countOf(row: QueryRow, name: string): number | null {
  const count = numberOf(row, name);
  if (count === null || (Number.isInteger(count) && count > 0)) return count;
  throw wrongValue(name, 'a whole number above 0', count);
}

/** Where a run begins, and where its last row is, on the clock of the query. */
export type Span = Record<'zeroS' | 'lastS', number>;

/** A duration counts from the 0 of the query's clock, unless the rows go on beyond that time. */
function lengthOf(durationS: number, { zeroS, lastS }: Span): number {
  const isOnClock = zeroS > 0 && lastS <= durationS + 1;
  return isOnClock ? Math.max(durationS, lastS) - zeroS : durationS;
}

/** @param row has only the columns that describe the run */
export function settingsOf(row: QueryRow, options: RunOptions, span: Span): StatedRun {
  const parameters = Object.keys(row).filter((name) => !DESCRIPTIONS.includes(name));
  const facts = [...parameters, 'workload', 'variant'].map((name) => [name, textOf(row, name)]);
  const database = textOf(row, 'database');
  if (/^(grand )?totals?:?$/i.test(database))
    throw wrongValue('database', 'a system. Leave out a row of totals with where', database);
  const [workers, block] = [countOf(row, 'workers'), countOf(row, 'block')];
  const [rate, durationS] = [numberOf(row, 'offered_per_s'), numberOf(row, 'duration_s') ?? options.duration];
  const trial = trialNumberIn(textOf(row, 'trial'));
  const { stated } = settingsOfOptions(options).unmapped;
  return {
    ...(stated?.inject && { stated: { ...stated, areOnFileClock: true } }),
    ...faultOf(row, options, span.zeroS),
    ...(database && { database: databaseName(database) }),
    ...(workers && { workers }),
    ...(block && { block }),
    ...(trial !== undefined && { trial }),
    ...(durationS && { duration_s: lengthOf(durationS, span) }),
    ...(rate && { arrivals: 'open', offered_per_s: rate }),
    facts: { ...Object.fromEntries(facts), rate: String(rate || '') },
  };
}

const FAULT_COLUMNS = ['fault', 'target_role', 'severity', 'inject_at_s', 'lift_at_s'];

/** The options stand in for the columns that the query lacks. */
function faultOf(row: QueryRow, options: RunOptions, zeroS: number): StatedRun {
  if (!FAULT_COLUMNS.some((column) => column in row)) return {};
  const name = 'fault' in row ? textOf(row, 'fault') : options.fault;
  if (name === undefined)
    throw new UserError(`the query describes a fault, but does not name it: add 'NAME' as fault, or --fault`);
  if (meansNoFault(name)) return faultSettings(NO_FAULT, 'none', {});

  const roleText = textOf(row, 'target_role');
  const role = roleText ? findName(TARGET_ROLES, roleText) : options.role;
  if (roleText && !role) throw wrongValue('target_role', 'leader, follower or null', roleText);
  const timeOf = (column: string) => {
    const time = row[column];
    if (typeof time !== 'number') return undefined;
    if (time < zeroS) throw wrongValue(column, `a time within the run, which begins at ${zeroS}`, time);
    return [
      { text: (time - zeroS).toFixed(6), place: `the query’s column ${column}, counted from ${zeroS}` },
    ];
  };
  const times = { inject: timeOf('inject_at_s'), lift: timeOf('lift_at_s') };
  const { stated, ...settings } = faultSettings(name, role, times);
  const severity = numberOf(row, 'severity') === null ? null : Number(textOf(row, 'severity'));
  const usualUnit = faultDescription(settings.fault)?.unit;
  const unit = textOf(row, 'severity_unit') || usualUnit || null;
  return {
    ...settings,
    ...('inject_at_s' in row && { stated }),
    ...(severity !== null && { severity, severity_unit: unit }),
  };
}
