// Which runs have a row in `performance`, which of them are trials of one setting, and what a setting is compared with.

import { groupBy } from '../../common/group.js';
import { isLimit, NO_FAULT } from '../../vocabulary/faults.js';
import { cached } from '../core/query.js';
import { CONFIRMED, NOT_CALIBRATION, NOT_REPLACED } from '../core/run-filters.js';
import { baselineOf } from '../derived/baseline.js';
import {
  type Configuration,
  configurationKey,
  configurations,
  sessionOf,
} from '../derived/configurations.js';
import { queryTrials, type Trial } from '../derived/trials.js';
import { machineByRun } from './machines.js';

export interface MeasuredConfiguration extends Configuration {
  /** Equal for the settings that were measured together. */
  session: string;
  machine: string;
}

const COMPLETE = `status = 'complete' AND ${NOT_REPLACED} AND ${NOT_CALIBRATION}`;

const completeRuns = cached((data) => queryTrials(data, COMPLETE));

/**
 * A limit counts with all of its runs, because to keep only those that reached it would pick the fast ones. Another fault counts with its
 * confirmed runs, if they are the majority.
 */
export const measuredConfigurations = cached(async (data): Promise<MeasuredConfiguration[]> => {
  const rows = await data.query<{ run_id: string }>(`SELECT run_id FROM runs WHERE ${CONFIRMED}`);
  const confirmed = new Set(rows.map(({ run_id }) => run_id));
  const counts = (run: Trial) => confirmed.has(run.run_id) || isBelowLimit(run);
  const writeRuns = await data.query<{ run_id: string }>(
    `SELECT run_id FROM slices GROUP BY run_id HAVING bool_and(kind = 'write')`,
  );
  const onlyWrites = new Set(writeRuns.map(({ run_id }) => run_id));
  // a study has separate runs for reads and writes, and a fault of the disk only shows under writes
  const countedAmong = (runs: readonly Trial[]) =>
    [...groupBy(runs, ({ run_id }) => onlyWrites.has(run_id)).values()].flatMap((ofKind) => {
      const counted = ofKind.filter(counts);
      return 2 * counted.length > ofKind.length ? counted : [];
    });
  const machines = await machineByRun(data);
  const byMachine = groupBy(await completeRuns(data), ({ run_id }) => machines.get(run_id) ?? '');
  return [...byMachine].flatMap(([machine, ofMachine]) =>
    groupSessions(ofMachine).flatMap((runs) =>
      configurations(runs).flatMap((configuration) => {
        const trials = countedAmong(configuration.trials);
        const missed = configuration.trials.length - trials.length;
        // a limit relative to normal use has another amount in each session
        const hasOneAmount = trials.every(({ severity }) => severity === configuration.severity);
        const severity = hasOneAmount ? configuration.severity : null;
        const session = sessionOf(runs[0]!);
        return trials.length > 0 ? { ...configuration, severity, trials, missed, session, machine } : [];
      }),
    ),
  );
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

/** A baseline is of the same campaign and machine. One of the same session is preferred, and otherwise the one with the most trials. */
export function baselineAmong<T extends MeasuredConfiguration>(
  setting: MeasuredConfiguration,
  all: readonly T[],
): T | undefined {
  if (setting.fault === NO_FAULT) return undefined;
  const ofMachine = all.filter(({ machine }) => machine === setting.machine);
  const together = ofMachine.filter(({ session }) => session === setting.session);
  const largestFirst = ofMachine.toSorted((a, b) => b.trials.length - a.trials.length);
  return baselineOf(setting, together) ?? baselineOf(setting, largestFirst);
}
