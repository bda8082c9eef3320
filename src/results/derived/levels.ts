import type { RowOf } from '../../dataset/schema.js';
import { NO_FAULT } from '../../vocabulary/faults.js';
import { sumOf } from '../core/interval.js';
import { cached } from '../core/query.js';
import type { serviceLevels } from '../service-levels.js';
import type { Trial } from './trials.js';

export const KINDS = ['read', 'write'] as const;
export type Kind = (typeof KINDS)[number];

/** Throughput, latency and outcomes of the reads, or of the writes, in a window of a run. */
export type ServiceLevel = RowOf<typeof serviceLevels> & { kind: Kind };

type Window = Pick<Trial, 'from_s' | 'to_s'> & { fault?: string };

/**
 * Returns a function that finds the service level of a trial in a window, such as the time of another configuration's fault. The trial's
 * own window is the default, and also replaces that of a configuration without a fault. The list is empty if the window was not measured.
 */
export const serviceLevelFinder = cached(async (data) => {
  const keyOf = (run: string, kind: Kind, { from_s, to_s }: Window) => [run, kind, from_s, to_s].join('\n');
  const rows = await data.query<ServiceLevel>('SELECT * FROM service_levels');
  const levels = new Map(rows.map((row) => [keyOf(row.run_id, row.kind, row), row]));
  return (trial: Trial, kind: Kind, window: Window = trial): ServiceLevel[] => {
    const level = levels.get(keyOf(trial.run_id, kind, window.fault === NO_FAULT ? trial : window));
    return level ? [level] : [];
  };
});

/**
 * The possible outcomes of a request, from the best to the worst, with their names in figures. Open loops have `within_100ms`, `within_1s`
 * (later than 100 ms) and `late`. Closed loops have `ok` instead.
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
  const serviceLevelsOf = await serviceLevelFinder(data);
  const rows = await data.query<Shares & { run_id: string; kind: Kind }>(
    `SELECT run_id, kind, ${['ok', 'unknown', 'fail', 'dropped'].map((one) => `coalesce(sum(n) FILTER (outcome = '${one}'), 0)::DOUBLE AS ${one}`).join(', ')}
     FROM errors GROUP BY run_id, kind`,
  );
  const wholeRunCounts = new Map(rows.map(({ run_id, kind, ...counts }) => [`${run_id}\n${kind}`, counts]));
  return (trial: Trial, kind: Kind): Shares[] => {
    const [level] = trial.arrivals === 'open' ? serviceLevelsOf(trial, kind) : [];
    // if nothing was due in the window, there are no shares: the counts of the whole run would not describe the window
    if (level?.offered === 0) return [];
    const counts: Shares | undefined = level?.offered
      ? {
          within_100ms: level.within_100ms!,
          within_1s: level.within_1s! - level.within_100ms!,
          late: level.ok! - level.within_1s!,
          unknown: level.unknown!,
          fail: level.fail!,
          dropped: level.dropped!,
        }
      : wholeRunCounts.get(`${trial.run_id}\n${kind}`);
    if (!counts) return [];
    const total = sumOf(Object.values(counts));
    const shares = Object.entries(counts).map(([outcome, n]) => [outcome, n / total]);
    const in_time = level?.offered ? { in_time: level.within_1s! / level.offered } : {};
    return [{ ...Object.fromEntries(shares), ...in_time }];
  };
});
