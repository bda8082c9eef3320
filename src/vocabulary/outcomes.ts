/** An `indeterminate` request ended without showing whether it took effect. A `censored` one was still waiting when the run ended. */
export const OUTCOMES = ['ok', 'fail', 'indeterminate', 'censored'] as const;
export type Outcome = (typeof OUTCOMES)[number];

/** `exec` is a write, and `query` is a read. */
export const OPS = ['exec', 'query'] as const;
export type Op = (typeof OPS)[number];

export const ERROR_CLASSES = [
  'locked',
  'checkpoint',
  'no_leader',
  'timeout',
  'canceled',
  'eof',
  'disk_io',
  'connection',
  'unknown',
] as const;
export type ErrorClass = (typeof ERROR_CLASSES)[number];
