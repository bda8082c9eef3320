import { UserError } from '../../common/errors.js';
import { type Duck, runSql } from '../../dataset/duck.js';
import { PAUSE_S, type Silence, type Stretch, silencesOf } from './activity.js';
import { UNIT_NS, type Unit } from './layout.js';
import type { PlainFile } from './plain-file.js';
import { shellWord } from './shell-word.js';
import type { Totals } from './totals.js';

/** A shorter silence is not worth a note. A stated fault explains one that begins within this time of it. */
const NOTABLE_S = 5;
const HOUR_S = 3600;
/** Unix time in seconds, from 2014 to 2036. */
const UNIX_S = { from: 1.4e9, to: 2.1e9 };

const SEVERAL_RUNS = 'If the file has several runs, add --split. If it is one run, add --one-run';

/** @throws UserError if the times of a table cannot be in the unit that their heading names */
export function requirePossibleUnit({ path, layout: { tool, fields } }: PlainFile, totals: Totals): void {
  const role = fields.due ? 'due' : fields.start ? 'start' : 'end';
  const { label, unit, isTold } = fields[role]!;
  if (tool || isTold || unit === 'iso' || unit === 's') return;
  const { requests, firstNs, lastDueNs } = totals;
  const [first, spanS] = [Number(firstNs) / UNIT_NS[unit], Number(lastDueNs - firstNs) / 1e9];
  const larger = (Object.keys(UNIT_NS) as Unit[]).filter((one) => UNIT_NS[one] > UNIT_NS[unit]);
  const unixUnit = larger.find(
    (one) => (first * UNIT_NS[one]) / 1e9 >= UNIX_S.from && (first * UNIT_NS[one]) / 1e9 < UNIX_S.to,
  );
  const isSqueezed = unixUnit ? spanS < 10 || requests / spanS > 1e5 : requests >= 100 && spanS < 0.5;
  if (!isSqueezed || spanS === 0) return;
  const option = (one: string) => `--columns ${shellWord(`${role}=${label}:${one}`)}`;
  throw new UserError(
    `${path}, column ${label}: in the unit ${unit}, all ${requests.toLocaleString('en-US')} requests began within ${Number(spanS.toPrecision(2))} s${unixUnit ? `, and ${Math.round(first)} looks like Unix time in ${unixUnit}` : ''}. Add ${option(unixUnit ?? larger.at(-1)!)}, or ${option(unit)} if the unit is right`,
  );
}

export interface StagedLog {
  /** SQL for its rows of `staged`, in the order of the file. */
  requests: string;
  file: PlainFile;
  totals: Totals;
  stretches: readonly Stretch[];
  /** Whether the user has said that it is one run. */
  isOneRun: boolean;
}

/** @throws UserError if dates without a zone jump by an hour, at the end of an hour */
export async function requireSteadyClock(
  duck: Duck,
  { requests, file: { path, layout }, stretches }: StagedLog,
): Promise<void> {
  const isLocal = layout.zone === 'none';
  if (!isLocal && new Set(layout.zone === 'day' ? [] : layout.shifts?.map(({ byMs }) => byMs)).size < 2)
    return;
  const isAtFullHour = (ns: bigint) => (Number(ns / 1_000_000_000n) + PAUSE_S) % HOUR_S < 2 * PAUSE_S;
  const forward = silencesOf(stretches, HOUR_S - PAUSE_S).find(
    ({ lengthS, fromNs, toNs }) => lengthS < HOUR_S + PAUSE_S && isAtFullHour(fromNs) && isAtFullHour(toNs),
  );
  const back = await runSql<{ fromNs: bigint; toNs: bigint }>(
    duck,
    `FROM (SELECT lag(due_ns) OVER () AS "fromNs", due_ns AS "toNs" FROM (${requests})) WHERE abs("fromNs" - "toNs" - ${HOUR_S}e9) < ${PAUSE_S}e9`,
  );
  // rows in no order step back by any time, and often
  const jump = (back.length <= 2 ? back.find(({ toNs }) => isAtFullHour(toNs)) : undefined) ?? forward;
  if (!jump) return;
  const show = (ns: bigint) => new Date(Number(ns / 1_000_000n)).toISOString().slice(0, 19).replace('T', ' ');
  throw new UserError(
    isLocal
      ? `${path}: its clock jumps from ${show(jump.fromNs)} to ${show(jump.toNs)}, as at a change of summer time, and its times have no zone. Add the zone, such as --time-zone Europe/Berlin, or --time-zone UTC if the clock did not jump`
      : `${path}: its clock jumps by an hour at ${show(jump.fromNs)} UTC, and --time-zone ${layout.zone} cannot tell which times are before that. Check the zone, or write the times with their offset, as in 2027-10-31T02:30:00+02:00`,
  );
}

/** @throws UserError if each row of a run is there several times */
export async function requireSingleRows(
  duck: Duck,
  { requests, file, totals, stretches, isOneRun }: StagedLog,
): Promise<void> {
  const divisor = (a: number, b: number): number => (b === 0 ? a : divisor(b, a % b));
  const copies = stretches.reduce((all, one) => divisor(divisor(one.checksum, one.requests), all), 0);
  // with whole seconds, or few rows, different requests may well look the same
  if (copies < 2 || isOneRun || totals.hasWholeSeconds || totals.requests < 10 * copies) return;
  const [{ least } = { least: 1 }] = await runSql<{ least: number }>(
    duck,
    `SELECT min(n)::INTEGER AS least FROM (SELECT count(*) AS n FROM (${requests}) GROUP BY due_ns, latency_ns, client, op, ending)`,
  );
  if (least > 1)
    throw new UserError(
      `${file.path} has each row ${least} times, as if it was appended to itself. Remove the copies, or add --one-run if they are different requests`,
    );
}

/** Returns notes on times without a request. @throws UserError if the file seems to have several runs */
export async function doubtSilences(
  duck: Duck,
  log: StagedLog,
  faultsNs: readonly bigint[],
  isUnix: boolean,
): Promise<string[]> {
  const { file, totals, isOneRun } = log;
  const silences = silencesOf(log.stretches, NOTABLE_S).sort((a, b) => b.lengthS - a.lengthS);
  const tell = ({ fromNs, lengthS }: Silence) =>
    `no request is under way for ${lengthS.toFixed(0)} s, from ${(Number(fromNs - totals.firstNs) / 1e9).toFixed(0)} s on`;
  const isByFault = ({ fromNs }: Silence) =>
    faultsNs.some((ns) => Math.abs(Number(ns - fromNs)) <= NOTABLE_S * 1e9);
  // a probe writes nothing while it waits, and curl gives up after 5 minutes
  const minS = file.repeatsHeader
    ? NOTABLE_S
    : file.layout.fields.latency || file.layout.fields.end
      ? PAUSE_S
      : 6 * PAUSE_S;
  const pause = silences.find((one) => one.lengthS >= minS && !isByFault(one));
  if (pause && !isOneRun)
    throw new UserError(
      `${file.path}: ${tell(pause)}${file.repeatsHeader ? ', and its header repeats' : ''}. That would count as an outage. ${SEVERAL_RUNS}${file.layout.zone === 'none' ? '. If summer time began or ended, add --time-zone' : ''}`,
    );
  if (file.repeatsHeader && !isOneRun && !isUnix && !file.layout.fields.run) {
    const restarts = await runSql(
      duck,
      `SELECT 1 FROM (SELECT lag(due_ns) OVER () - due_ns AS back_ns FROM (${log.requests})) WHERE back_ns > ${(totals.lastDueNs - totals.firstNs) / 2n} LIMIT 1`,
    );
    if (restarts.length > 0)
      throw new UserError(`${file.path}: its header repeats, and its times begin again. ${SEVERAL_RUNS}`);
  }
  return silences[0]
    ? [
        `${tell(silences[0])}. That counts as an outage: if the tool was not running, add --split ${Math.floor(silences[0].lengthS)}s`,
      ]
    : [];
}
