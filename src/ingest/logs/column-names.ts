import type { Role, Unit } from './layout.js';

/** These may also count the errors before a success, or name the fault of a run. */
const VAGUE_ERRORS = ['error_msg', 'err_msg', 'errors', 'failure', 'is_failed', 'is_error', 'has_error'];

/** The names that need no option, without their unit. Of two columns for one role, the one that is first here is taken. */
const NAMES: Record<Role, readonly string[]> = {
  due: ['due', 'intended', 'scheduled'],
  start: ['sent', 'start', 'started', 'begin'],
  end: ['end', 'done', 'ended', 'finish', 'finished', 'completed'],
  latency: ['latency', 'response_time', 'duration', 'elapsed', 'rtt'],
  outcome: ['outcome', 'success', 'ok', 'succeeded', 'status', 'status_code', 'http_status', 'code'],
  error: ['error', 'err', 'error_message', 'exception', 'failed', ...VAGUE_ERRORS],
  reason: ['reason'],
  kind: ['kind', 'op', 'operation', 'method', 'type'],
  client: ['client', 'client_id', 'worker', 'worker_id', 'thread', 'thread_id'],
  run: ['run_id'],
  key: ['key'],
  value: ['value'],
  final: ['final', 'is_final', 'final_read'],
};

export const UNIT_WORDS: Record<Unit, RegExp> = {
  s: /^(s|secs?|seconds?)$/,
  ms: /^(ms|msecs?|millis|milliseconds?)$/,
  us: /^(us|usecs?|micros|microseconds?)$/,
  ns: /^(ns|nsecs?|nanos|nanoseconds?)$/,
};

/** Spells `Latency (µs)` and `latencyUs` as `latency_us`. */
export function plainName(heading: string): string {
  return heading
    .replace(/[µμΜ]/g, 'u')
    .replace(/(\p{Ll})(\p{Lu})/gu, '$1_$2')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, '_')
    .replace(/^_|_$/g, '');
}

export function isSameName(a: string, b: string): boolean {
  return plainName(a).replaceAll('_', '') === plainName(b).replaceAll('_', '');
}

export function unitIn(heading: string): Unit | undefined {
  const [, word = ''] = /_([a-z]+)$/.exec(plainName(heading)) ?? [];
  return (Object.keys(UNIT_WORDS) as Unit[]).find((unit) => UNIT_WORDS[unit].test(word));
}

function stemOf(heading: string): string {
  const name = plainName(heading);
  return unitIn(heading) ? name.replace(/(_in)?_[a-z]+$/, '') : name;
}

/** Returns the index of the column whose name says that it has this role, or -1. */
export function findColumn(headings: readonly string[], role: Role): number {
  const isInstant = role === 'due' || role === 'start' || role === 'end';
  const stems = headings.map(stemOf).map((stem) => {
    return isInstant ? stem.replace(/(_(at|time|timestamp|ts|unix|epoch|utc))+$/, '') : stem;
  });
  return NAMES[role].map((name) => stems.indexOf(name)).find((index) => index >= 0) ?? -1;
}

/** Returns the index of a column that has a time, but does not say whether requests began or ended then, or -1. */
export function findVagueTime(headings: readonly string[]): number {
  return headings
    .map(stemOf)
    .findIndex((stem) => /^(t|ts|time|time_?stamp|date_?time|unix|epoch|at)$/.test(stem));
}

export const isVagueError = (heading: string): boolean => VAGUE_ERRORS.includes(stemOf(heading));

/** Whether a heading asks for yes or no, as `failed` does. */
export const isFlag = (heading: string): boolean => /^(failed$|is_|has_)/.test(plainName(heading));
