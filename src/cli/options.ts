import { type Command, InvalidArgumentError, Option } from 'commander';
import { isAddressRange } from '../../collect/docker/subnet.js';
import { parseHalfWidth } from '../../collect/planning/until.js';
import type { Limits } from '../format/limits.js';
import { RELEASES } from '../vocabulary/releases.js';

export type DefineCommand = (program: Command) => void;

/** The first group has no heading of its own. Programs that read the help look for commands in the indented lines below `Commands:`. */
export function commandsHeading(heading = ''): string {
  return heading ? `  ${heading}` : 'Commands:';
}

export function choice(flags: string, help: string, choices: readonly string[], fallback?: string): Option {
  return new Option(flags, help).choices(choices).default(fallback);
}

export const DATABASE_OPTION = [
  '--database <name>',
  'show only the runs of this database, such as etcd, or of several: etcd,postgres; default: all, and a figure that can show only one names it',
] as const;

export function parseCommaList(text: string): string[] {
  // the shell splits an unquoted `a, b` into two arguments, so a trailing comma means that the rest of the list is missing
  if (/,\s*$/.test(text))
    throw new InvalidArgumentError('expected a name after a comma: remove spaces, or quote the list.');
  return text.split(',').flatMap((name) => name.trim() || []);
}

export function wholeNumber(text: string): number {
  if (/^\d{1,15}$/.test(text)) return Number(text);
  throw new InvalidArgumentError('expected a whole number.');
}

export function positiveInteger(text: string): number {
  if (/^0*$/.test(text)) throw new InvalidArgumentError('expected a whole number, 1 or more.');
  return wholeNumber(text);
}

/** Makes a parser for commander. If `parse` returns undefined, the parser throws an error that says what was `expected`. */
export function parser<T>(parse: (text: string) => T | undefined, expected: string): (text: string) => T {
  return (text) => {
    const value = parse(text);
    if (value === undefined) throw new InvalidArgumentError(`expected ${expected}.`);
    return value;
  };
}

/** Parses `10%` as 0.1. */
export const percentage = parser(parseHalfWidth, 'a percentage such as 10%, above 0% and below 100%');

const UNIT_S: Readonly<Record<string, number>> = { ms: 0.001, s: 1, min: 60 };

/** Parses `15s`, `15`, `500ms` or `2min` as seconds. */
export const seconds = parser((text) => {
  const [, amount, unit = 's'] = /^(\d+(?:\.\d+)?) ?(ms|s|min)?$/.exec(text) ?? [];
  return amount === undefined ? undefined : Number(amount) * UNIT_S[unit]!;
}, 'a time such as 15s, 500ms or 2min');

export const MAX_DISRUPTION = [
  '--max-disruption <time>',
  'end with 1 if reads or writes of a run failed for longer, such as 15s',
  seconds,
] as const;

export const MAX_DOWNTIME = [
  '--max-downtime <time>',
  'end with 1 if a run has more downtime: the length of its outage, times the fraction of requests that failed. In a closed loop, the longest time without reads or without writes counts',
  seconds,
] as const;

export const LATE_AFTER = [
  '--late-after <time>',
  'latency threshold, such as 250ms: a slower request counts as failed; default: 1s',
  (text: string): number => {
    if (seconds(text) > 0) return seconds(text);
    throw new InvalidArgumentError('expected a time above 0, such as 250ms.');
  },
] as const;

export const MAX_LOST = [
  '--max-lost <n>',
  'end with 1 if a run lost more acknowledged writes, even if its database allows that',
  wholeNumber,
] as const;

/** The options --max-disruption, --max-downtime and --max-lost. */
export interface LimitOptions {
  maxDisruption?: number;
  maxDowntime?: number;
  maxLost?: number;
  lateAfter?: number;
}

export function limitsOf({ maxDisruption, maxDowntime, maxLost, lateAfter }: LimitOptions): Limits {
  return { maxDisruptionS: maxDisruption, maxDowntimeS: maxDowntime, maxLost, lateAfterS: lateAfter };
}

function addBuild(text: string, builds: Record<string, string> = {}): Record<string, string> {
  const [, name = '', path = ''] = /^([a-z][a-z0-9.]*)=(.+)$/.exec(text) ?? [];
  if (path && !(RELEASES as readonly string[]).includes(name)) return { ...builds, [name]: path };
  throw new InvalidArgumentError(
    'expected NAME=PATH, such as mine=../dqlite. The name must begin with a letter, can have only lower-case letters, digits and dots, and cannot be a Debian release.',
  );
}

export const BUILD = [
  '--build <name=path>',
  'use your own dqlite, such as mine=../dqlite. The path is a folder with source code or Debian packages',
  addBuild,
] as const;

export const NETWORK = [
  '--network <range>',
  'IP range for the containers, such as 198.19.0.0/16. Use this if the default ranges, 172.28.0.0/16 and 198.18.0.0/16, conflict with a VPN',
  parser(
    (text) => (isAddressRange(text) ? text : undefined),
    'a range with at least 256 addresses, such as 198.19.0.0/16',
  ),
] as const;

export const KEEP_REQUESTS_OPTION = [
  '--keep-requests',
  'store each request of a study in the table slice_requests; default: only totals and quantiles',
] as const;

export const LICENSE_OPTION = [
  '--license <licence>',
  'set the licence of the data: a name such as CC-BY-4.0 or CC0-1.0, a web address, your own terms in quotes, or none. New data has none',
] as const;
