import type { ErrorClass, Outcome } from '../vocabulary/outcomes.js';

/** Errors that mean that the operation certainly had no effect. The patterns match the end of a message, where Go puts the cause. */
const DEFINITE_ERRORS: readonly [ErrorClass, RegExp][] = [
  ['locked', /(^|: )database is locked$/],
  ['checkpoint', /(^|: )checkpoint in progress$/],
  ['no_leader', /(^|: )no available dqlite leader server found$/],
];

/** Errors that leave open whether the operation took effect. */
const UNCERTAIN_ERRORS: readonly [ErrorClass, RegExp][] = [
  ['timeout', /context deadline exceeded|timeout|timed out/i],
  ['canceled', /context canceled/],
  ['disk_io', /disk I\/O error/i],
  ['eof', /\bEOF\b/],
  [
    'connection',
    /connection (refused|reset|closed)|broken pipe|bad connection|closed network connection|no route to host|network is unreachable|failed to create dqlite connection/,
  ],
];

export function classifyError(message: string): ErrorClass {
  const match = [...DEFINITE_ERRORS, ...UNCERTAIN_ERRORS].find(([, pattern]) => pattern.test(message));
  return match?.[0] ?? 'unknown';
}

/** A timeout or cancellation of a worker's last operation is put down to the end of the run, and gets the outcome `censored`. */
export function outcomeOfError(errorClass: ErrorClass, isLastOfWorker: boolean): Exclude<Outcome, 'ok'> {
  if (DEFINITE_ERRORS.some(([name]) => name === errorClass)) return 'fail';
  if (isLastOfWorker && (errorClass === 'timeout' || errorClass === 'canceled')) return 'censored';
  return 'indeterminate';
}
