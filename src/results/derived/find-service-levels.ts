import type { RowOf } from '../../dataset/schema.js';
import { REQUEST_KINDS } from '../../vocabulary/attempts.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { cached } from '../core/query.js';
import { isOwnLoad } from '../core/run-filters.js';
import type { serviceLevels } from '../service-levels.js';
import type { Trial } from './trials.js';

export const KINDS = REQUEST_KINDS;
export type Kind = (typeof KINDS)[number];

/** Throughput, latency and outcomes of the reads, or of the writes, in a window of a run. */
export type ServiceLevel = RowOf<typeof serviceLevels> & { kind: Kind };

type Window = Pick<Trial, 'from_s' | 'to_s'> & { fault?: string; scenario?: string };

/**
 * Returns a function that finds the service level of a trial, or undefined if it was not measured. By default, the trial's own window is
 * used. To use the window of another configuration, which must have a fault, pass that configuration as `window`.
 *
 * Runs of an own load need not follow one plan. So each trial of a fault keeps its own window, and a run without a fault that is too short
 * for the window counts as a whole.
 */
export const serviceLevelFinder = cached(async (data) => {
  const keyOf = (run: string, kind: Kind, { from_s, to_s }: Window) => [run, kind, from_s, to_s].join('\n');
  const rows = await data.query<ServiceLevel>('SELECT * FROM service_levels');
  const levels = new Map(rows.map((row) => [keyOf(row.run_id, row.kind, row), row]));
  return (trial: Trial, kind: Kind, window: Window = trial) => {
    const levelIn = (one: Window) => levels.get(keyOf(trial.run_id, kind, one));
    if (window.fault === NO_FAULT) return levelIn(trial);
    if (!isOwnLoad(trial)) return levelIn(window);
    if (trial.fault === NO_FAULT) return levelIn(window) ?? levelIn(trial);
    return levelIn(trial.scenario === window.scenario ? trial : window);
  };
});

/**
 * The possible outcomes of a request, from the best to the worst, with their names in figures. Open loops have `within_100ms`, `within_1s`
 * and `late`. Closed loops have `ok` instead. Unlike the column `within_1s` of a service level, the share leaves out the first 100 ms.
 */
export const OUTCOME_SHARES = {
  within_100ms: 'within 100 ms',
  within_1s: 'within 1 s',
  late: 'later',
  ok: 'succeeded',
  unknown: 'may have happened',
  fail: 'refused',
  dropped: 'never sent',
} as const;
export type OutcomeShare = keyof typeof OUTCOME_SHARES;

/** All shares of requests in the table `estimates`. Only open loops have `in_time`. */
export const REQUEST_SHARES = { ...OUTCOME_SHARES, in_time: 'within_100ms and within_1s together' } as const;

type Shares = Partial<Record<keyof typeof REQUEST_SHARES, number>>;

/**
 * Returns a function that finds the share of each outcome among the requests of a run. In an open loop, only requests that were due in the
 * run's window count. A closed loop has no schedule, so all requests of the run count.
 */
export const outcomeShareFinder = cached(async (data) => {
  const serviceLevelOf = await serviceLevelFinder(data);
  const rows = await data.query<Shares & { run_id: string; kind: Kind }>(
    `SELECT run_id, kind, ${['ok', 'unknown', 'fail', 'dropped'].map((one) => `coalesce(sum(n) FILTER (outcome = '${one}'), 0) / sum(n) AS ${one}`).join(', ')}
     FROM errors GROUP BY run_id, kind`,
  );
  const wholeRunShares = new Map(rows.map((row) => [`${row.run_id}\n${row.kind}`, row]));
  return (trial: Trial, kind: Kind): Shares | undefined => {
    const level = trial.arrivals === 'open' ? serviceLevelOf(trial, kind) : undefined;
    if (level?.offered == null) return wholeRunShares.get(`${trial.run_id}\n${kind}`);
    const { offered, within_100ms, within_1s, ok, unknown, fail, dropped } = level;
    // if nothing was due in the window, there are no shares: those of the whole run would not describe the window
    if (offered === 0) return undefined;
    return {
      within_100ms: within_100ms! / offered,
      within_1s: (within_1s! - within_100ms!) / offered,
      late: (ok! - within_1s!) / offered,
      unknown: unknown! / offered,
      fail: fail! / offered,
      dropped: dropped! / offered,
      in_time: within_1s! / offered,
    };
  };
});
