import { literal } from '../../dataset/duck.js';
import type { Values } from './layout.js';

export const SUCCESSES = [
  'ok',
  '200',
  'true',
  'success',
  'succeeded',
  'successful',
  'yes',
  'pass',
  'passed',
  'up',
];
/** What spreadsheets and databases write for the two truth values. */
export const TRUE_WORDS = ['1', '1.0', 'true', 't', 'yes', 'y', 'wahr', 'vrai', 'verdadero', 'vero'];
export const FALSE_WORDS = ['0', '0.0', 'false', 'f', 'no', 'n', 'falsch', 'faux', 'falso'];
const DROPPED = ['dropped', 'skipped'];
/** Words and HTTP statuses that say that a request had no effect. `failed` and `error` do not say so. */
const REFUSED =
  '^(fail|refused|rejected|aborted|busy|serialization|deadlock)$|^(4(0[0-79]|[1-8]\\d)|501|503)\\b';
const UNCONNECTED =
  'connection refused|econnrefused|no such host|unknownhost|enotfound|connectexception|connect ?timed? ?out|dial[ :]';
const LOST = 'time[d_ -]*out|deadline|reset|eof|broken pipe|^(unknown|indeterminate|info|0+|408|504)$';
const OTHER_ERRORS = '^(false|no|ko|nok|down|[145]\\d\\d(\\D.*)?)$|fail|err|exception|unavailable';
const NOTHING = ['', 'none', 'null', 'nil', '<nil>', 'na', 'n/a', 'nan', '-', 'undefined', '\\n', '[]', '{}'];
const NO_ERROR = [...NOTHING, ...FALSE_WORDS, 'ok', 'success'];
const FAILURES = [REFUSED, UNCONNECTED, LOST, OTHER_ERRORS].join('|');
const GOOD_STATUS = '^(101|[23]\\d\\d)(\\.0| .*)?$';

/** What a probe prints of an answer. */
export const PROBE_STATUS = /^(0|[0-5]\d\d(\.0)?|ok|up|down|fail(ed)?|error|success|true|false|timeout)$/i;

const READS = ['read', 'get', 'select', 'query', 'scan', 'range', 'head', 'r', 'batch_read'];
const WRITES = [
  'write',
  'put',
  'post',
  'set',
  'insert',
  'update',
  'delete',
  'patch',
  'upsert',
  'append',
  'cas',
  'exec',
  'w',
  'batch_insert',
  'batch_update',
  'batch_delete',
];

const list = (values: readonly string[]) => `(${values.map(literal).join(', ')})`;
const normalized = (sql: string) => `lower(trim(${sql}))`;

/** SQL for whether an outcome is a success. The first test is for speed: it spares most rows the others. */
export function isSuccessSql(text: string, { ok, fail }: Values): string {
  if (ok)
    return `CASE WHEN ${text} = ${literal(ok[0]!)} THEN true ELSE ${normalized(text)} IN ${list(ok)} END`;
  return `CASE ${fail ? `WHEN ${normalized(text)} IN ${list(fail)} THEN false` : ''} WHEN ${text} IN ('ok', '200', 'true') THEN true
    ELSE ${normalized(text)} IN ${list(SUCCESSES)} OR regexp_matches(trim(${text}), '${GOOD_STATUS}') END`;
}

/** SQL for whether an outcome that is no success is known to be none. If the user has named the successes, any other value is none. */
export function isUnderstoodSql(text: string, { ok, fail = [] }: Values): string {
  if (ok) return `${text} IS NOT NULL`;
  return `(${normalized(text)} IN ${list([...DROPPED, ...fail])} OR regexp_matches(${normalized(text)}, ${literal(FAILURES)}))`;
}

/** An HTTP status may well come before an error, such as a time-out while the body is read. */
export const isStatusSql = (cell: string): string => `regexp_matches((${cell})::VARCHAR, '^ *\\d{3}')`;

export const isNoError = (value: string): boolean => NO_ERROR.includes(value.trim().toLowerCase());

export function isUsualSuccess(value: string): boolean {
  return SUCCESSES.includes(value.trim().toLowerCase()) || new RegExp(GOOD_STATUS).test(value.trim());
}

/** Whether a value cannot mean success. A sentence is a message of an error, but 0 may be an exit status, unless the successes are named. */
export function isKnownFailure(value: string, { ok, fail = [] }: Values, isInErrorColumn: boolean): boolean {
  const text = value.trim().toLowerCase();
  if ([...DROPPED, ...fail, ...(isInErrorColumn ? TRUE_WORDS : ok ? FALSE_WORDS : [])].includes(text))
    return true;
  return (text !== '0' || ok !== undefined) && (new RegExp(FAILURES).test(text) || /\S+ \S+ \S/.test(text));
}

/** SQL for the error in a cell, or null if the cell says that there was none, also by one of the words in `more`. */
export function errorTextSql(text: string, more: readonly string[] = []): string {
  return `CASE WHEN ${text} IS NULL OR ${text} = '' THEN NULL WHEN ${normalized(text)} NOT IN ${list([...NO_ERROR, ...more])} THEN ${text} END`;
}

/** SQL for how a request that did not succeed ended: `dropped`, or its reason. An error may have taken effect, unless it says otherwise. */
export function endingSql(outcome: string, error: string, { fail = [] }: Values): string {
  const matches = (text: string, pattern: string) =>
    `regexp_matches(${normalized(text)}, ${literal(pattern)})`;
  const either = (pattern: string) => `${matches(outcome, pattern)} OR ${matches(error, pattern)}`;
  const isToldFail =
    fail.length > 0 && `${normalized(outcome)} IN ${list(fail)} OR ${normalized(error)} IN ${list(fail)}`;
  return `CASE WHEN ${isToldFail} THEN 'refused' WHEN ${normalized(outcome)} IN ${list(DROPPED)} THEN 'dropped'
    WHEN ${normalized(outcome)} = 'unknown' THEN 'lost' WHEN ${either(UNCONNECTED)} THEN 'unconnected'
    WHEN ${either(REFUSED)} THEN 'refused' WHEN ${either(LOST)} THEN 'lost' ELSE 'error' END`;
}

export const OPS = ['read', 'write', 'request'] as const;

/** SQL for the position of a kind in {@link OPS}, from 1. */
export function opSql(kind: string, { read = [], write = [] }: Values): string {
  const when = (values: readonly string[], op: number) =>
    values.length > 0 ? `WHEN ${normalized(kind)} IN ${list(values)} THEN ${op}` : '';
  return `CASE ${when(read, 1)} ${when(write, 2)} WHEN ${kind} IN ('read', 'GET', 'READ') THEN 1 WHEN ${kind} IN ('write', 'PUT', 'POST', 'UPDATE') THEN 2
    ${when(READS, 1)} ${when(WRITES, 2)} ELSE 3 END`;
}
