import { UserError } from '../../common/errors.js';
import { type Duck, runSql } from '../../dataset/duck.js';
import { isNearClockChange } from '../time-zone.js';
import { UnclearFile } from '../unclear-file.js';
import { PAUSE_S, type Silence, type Stretch, silencesOf } from './activity.js';
import { UNIT_NS, type Unit } from './layout.js';
import type { PlainFile } from './plain-file.js';
import { shellWord } from './shell-word.js';
import type { Totals } from './totals.js';

/** A shorter silence is no time between two runs. */
const NOTABLE_S = 5;
/** A chosen limit. A longer silence without a fault, which is also most of its log, is the time between two runs. */
const BETWEEN_RUNS_S = 30 * 60;
const HOUR_S = 3600;
/** Unix time in seconds, from 2014 to 2036. */
const UNIX_S = { from: 1.4e9, to: 2.1e9 };

/** @throws UserError if the times of a table seem not to be in the unit that their heading names */
export function requirePlausibleUnit({ path, layout: { tool, fields } }: PlainFile, totals: Totals): void {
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
  const doubt = `column ${label}: in the unit ${unit}, all ${requests.toLocaleString('en-US')} requests began within ${Number(spanS.toPrecision(2))} s${unixUnit ? `, and ${Math.round(first)} looks like Unix time in ${unixUnit}` : ''}. Add ${option(unixUnit ?? larger.at(-1)!)}, or ${option(unit)} if the unit is right`;
  throw new UserError(`${path}, ${doubt}`);
}

export interface StagedLog {
  /** SQL for its rows of `staged`, in the order of the file. */
  requests: string;
  file: PlainFile;
  totals: Totals;
  stretches: readonly Stretch[];
  /** Whether the user has said that it is one run. */
  isOneRun: boolean;
  /** The option by which the user can say that. */
  oneRunOption: string;
}

export const severalRunsAdvice = ({ oneRunOption }: StagedLog): string =>
  `If the file has several runs, add --split. If it is one run, add ${oneRunOption}`;

/** @throws UserError if dates without a zone jump by an hour, at the end of an hour, on a day on which clocks change */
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
  if (!jump || !isNearClockChange(Number(jump.fromNs / 1_000_000n))) return;
  const show = (ns: bigint) => new Date(Number(ns / 1_000_000n)).toISOString().slice(0, 19).replace('T', ' ');
  throw new UserError(
    isLocal
      ? `${path}: its clock jumps from ${show(jump.fromNs)} to ${show(jump.toNs)}, as at a change of summer time, and its times have no zone. Add the zone, such as --time-zone Europe/Berlin, or --time-zone UTC if the clock did not jump`
      : `${path}: its clock jumps by an hour at ${show(jump.fromNs)} UTC, and --time-zone ${layout.zone} cannot tell which times are before that. Check the zone, or write the times with their offset, as in 2027-10-31T02:30:00+02:00`,
  );
}

/** @throws UserError if each row of a run is there several times, as in a copy or in batches */
export async function requireDistinctRows(
  duck: Duck,
  { requests, file, totals, stretches, isOneRun, oneRunOption }: StagedLog,
): Promise<void> {
  const divisor = (a: number, b: number): number => (b === 0 ? a : divisor(b, a % b));
  const copies = stretches.reduce((all, one) => divisor(divisor(one.checksum, one.requests), all), 0);
  // with whole seconds, or few rows, different requests may well look the same
  if (copies < 2 || isOneRun || totals.hasWholeSeconds || totals.requests < 10 * copies) return;
  const [found] = await runSql<{ least: number }>(
    duck,
    `SELECT min(n)::INTEGER AS least FROM (SELECT count(*) AS n FROM (${requests}) GROUP BY due_ns, latency_ns, client, op, ending)`,
  );
  if (!found || found.least < 2) return;
  throw new UnclearFile(
    file.path,
    `${file.path} has each row ${found.least} times. If they are different requests, add ${oneRunOption}. If they are copies, remove them, or write select distinct in a query`,
  );
}

/** From the first stated fault to the end of the last, in seconds of the run. */
export interface FaultSpan {
  fromS: number;
  toS: number;
}

/** @throws UserError if a time without a request lies between two runs */
export function requireNoPause(log: StagedLog, fault?: FaultSpan): void {
  const { file, totals, stretches, isOneRun } = log;
  const silences = silencesOf(stretches, NOTABLE_S).sort((a, b) => b.lengthS - a.lengthS);
  const secondOf = (ns: bigint) => Number(ns - totals.firstNs) / 1e9;
  const tell = ({ fromNs, lengthS }: Silence) =>
    `no request is under way for ${lengthS.toFixed(0)} s, from ${secondOf(fromNs).toFixed(0)} s on`;
  const isByFault = ({ fromNs, toNs }: Silence) =>
    fault && fault.fromS <= secondOf(toNs) && secondOf(fromNs) <= fault.toS + NOTABLE_S + 1;
  const endsAtHeader = ({ toNs }: Silence) =>
    file.rowsAboveHeaders?.includes(
      stretches.reduce((sum, one) => sum + (one.firstNs < toNs ? one.requests : 0), 0),
    );
  const activeS = silences.reduce((rest, { lengthS }) => rest - lengthS, secondOf(totals.lastDueNs));
  const pause = silences.find(
    (one) => !isByFault(one) && (endsAtHeader(one) || one.lengthS >= Math.max(BETWEEN_RUNS_S, activeS)),
  );
  if (pause && !isOneRun)
    throw new UserError(
      `${file.path}: ${tell(pause)}${endsAtHeader(pause) ? ', and its header repeats' : ''}. That would count as an outage. ${severalRunsAdvice(log)}${file.layout.zone === 'none' ? '. If summer time began or ended, add --time-zone' : ''}`,
    );
}
