// Which runs have a row in `performance`, which of them are trials of one setting, and what a setting is compared with.

import { groupBy } from '../../common/group.js';
import { isLimit, NO_FAULT } from '../../vocabulary/faults.js';
import { cached } from '../core/query.js';
import { CONFIRMED, NOT_CALIBRATION, NOT_REPLACED } from '../core/setting.js';
import { baselineOf } from '../derived/baseline.js';
import {
  type Configuration,
  configurationKey,
  configurations,
  sessionOf,
} from '../derived/configurations.js';
import { queryTrials, type Trial } from '../derived/trials.js';

export interface Setting extends Configuration {
  /** Equal for the settings that were measured together. */
  session: string;
}

const COMPLETE = `status = 'complete' AND ${NOT_REPLACED} AND ${NOT_CALIBRATION}`;

export const completeRuns = cached((data) => queryTrials(data, COMPLETE));

/**
 * A limit counts with all of its runs, because to keep only those that reached it would pick the fast ones. Another fault counts with its
 * confirmed runs, if they are the majority.
 */
export const settings = cached(async (data): Promise<Setting[]> => {
  const rows = await data.query<{ run_id: string }>(`SELECT run_id FROM runs WHERE ${CONFIRMED}`);
  const confirmed = new Set(rows.map(({ run_id }) => run_id));
  const counts = (run: Trial) => confirmed.has(run.run_id) || isBelowLimit(run);
  return groupSessions(await completeRuns(data)).flatMap((runs) =>
    configurations(runs).flatMap((one) => {
      const trials = one.trials.filter(counts);
      const missed = one.trials.length - trials.length;
      return trials.length > missed ? { ...one, trials, missed, session: sessionOf(runs[0]!) } : [];
    }),
  );
});

/** The runs of the settings that have no row, because they failed or their fault was not confirmed. */
export const uncountedRuns = cached(async (data): Promise<Trial[]> => {
  const counted = new Set((await settings(data)).map(configurationKey));
  const runs = await queryTrials(data, `${NOT_REPLACED} AND ${NOT_CALIBRATION}`);
  return runs.filter((run) => !counted.has(configurationKey(run)));
});

export function isBelowLimit({ fault, fault_confirmed }: Trial): boolean {
  return isLimit(fault) && fault_confirmed === false;
}

/** The machine changes between sessions. So sessions only count together if they measured the same configurations. */
function groupSessions(runs: readonly Trial[]): Trial[][] {
  const sessions = [...groupBy(runs, sessionOf).values()];
  const planOf = (session: readonly Trial[]) => [...new Set(session.map(configurationKey))].sort().join('\n');
  return [...groupBy(sessions, planOf).values()].map((same) => same.flat());
}

/** Prefers a baseline of the same session, and otherwise the one with the most trials. */
export function baselineAmong<T extends Setting>(one: T, all: readonly T[]): T | undefined {
  if (one.fault === NO_FAULT) return undefined;
  const together = all.filter(({ session }) => session === one.session);
  const largestFirst = all.toSorted((a, b) => b.trials.length - a.trials.length);
  return baselineOf(one, together) ?? baselineOf(one, largestFirst);
}
