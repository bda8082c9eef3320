import { literal } from '../../dataset/duck.js';
import type { Values } from './layout.js';

const SUCCESSES = ['ok', '200', 'true', 'success', 'succeeded', 'successful', 'yes', 'pass', 'passed'];
const DROPPED = ['dropped', 'skipped'];
/** Words and HTTP statuses that say that a request had no effect. `failed` and `error` do not say so. */
const REFUSED =
  '^(fail|refused|rejected|aborted|busy|serialization|deadlock)$|^(4(0[0-79]|[1-8]\\d)|501|503)\\b';
const UNCONNECTED =
  'connection refused|econnrefused|no such host|unknownhost|enotfound|connectexception|connect ?timed? ?out|dial[ :]';
const LOST = 'time[d_ -]*out|deadline|reset|eof|broken pipe|^(unknown|indeterminate|info|0+|408|504)$';
const OTHER_ERRORS = '^(false|no|ko|nok|[145]\\d\\d(\\D.*)?)$|fail|err|exception|unavailable';
const NO_ERROR = [
  '',
  'none',
  'null',
  'nil',
  '<nil>',
  'na',
  'n/a',
  'nan',
  '-',
  'false',
  'no',
  '0',
  '0.0',
  'ok',
];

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
    ELSE ${normalized(text)} IN ${list(SUCCESSES)} OR regexp_matches(trim(${text}), '^(101|[23]\\d\\d)(\\.0| .*)?$') END`;
}

/** SQL for whether an outcome that is no success is known to be none. If the user has named the successes, any other value is none. */
export function isUnderstoodSql(text: string, { ok, fail = [] }: Values): string {
  if (ok) return `${text} IS NOT NULL`;
  const pattern = [REFUSED, UNCONNECTED, LOST, OTHER_ERRORS].join('|');
  return `(${normalized(text)} IN ${list([...DROPPED, ...fail])} OR regexp_matches(${normalized(text)}, ${literal(pattern)}))`;
}

export function errorTextSql(text: string): string {
  return `CASE WHEN ${text} IS NULL OR ${text} = '' THEN NULL WHEN ${normalized(text)} NOT IN ${list(NO_ERROR)} THEN ${text} END`;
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
