// Decides which runs count in every mean, of speed as of outages, and groups them into configurations.

import { groupBy } from '../../common/group.js';
import { isLimit } from '../../vocabulary/faults.js';
import { cached, type Queryable } from '../core/query.js';
import { MAY_COUNT, NOT_CALIBRATION, NOT_REPLACED, SHOWS_REQUESTS } from '../core/run-filters.js';
import { type Configuration, configurationKey, configurations } from './configurations.js';
import { machineByRun } from './machines.js';
import { queryTrials, type Trial } from './trials.js';

/** A configuration on one machine. `trials` has only the runs that count. */
export interface MeasuredConfiguration extends Configuration {
  /** Equal for configurations that were measured together. Pooled sessions go by the first of them. */
  session: string;
  machine: string;
}

/** Runs that may be averaged: they come from one machine, and from sessions with the same configurations. */
interface RunPool {
  machine: string;
  session: string;
  runs: Trial[];
}

interface RunIds {
  /** The runs whose fault was confirmed, needs no confirmation, or is a limit. */
  usable: ReadonlySet<string>;
  /** The runs of a study that measure only writes. */
  writeOnly: ReadonlySet<string>;
}

const COMPLETE = `status = 'complete' AND ${NOT_REPLACED} AND ${NOT_CALIBRATION}`;
const USABLE_RUNS = `SELECT run_id FROM runs WHERE ${MAY_COUNT}`;
const WRITE_ONLY_RUNS = `SELECT run_id FROM slices GROUP BY run_id HAVING bool_and(kind = 'write')`;

/** Returns the configurations that have at least one run that counts. */
export const measuredConfigurations = cached(async (data): Promise<MeasuredConfiguration[]> => {
  const runIds: RunIds = {
    usable: await queryRunIds(data, USABLE_RUNS),
    writeOnly: await queryRunIds(data, WRITE_ONLY_RUNS),
  };
  const machines = await machineByRun(data);
  const completeRuns = await queryTrials(data, COMPLETE);

  const runsByMachine = groupBy(completeRuns, (run) => machines.get(run.run_id) ?? '');
  const pools = [...runsByMachine].flatMap(([machine, runs]) => poolSessions(machine, runs));
  return pools.flatMap((pool) => configurationsInPool(pool, runIds));
});

/** The runs that count, and whose results come from requests. They are in the order of run_id. */
export const trials = cached(async (data): Promise<Trial[]> => {
  const withRequests = await queryTrials(data, SHOWS_REQUESTS);
  if (withRequests.length === 0) return [];
  const counted = (await measuredConfigurations(data)).flatMap((configuration) => configuration.trials);
  const countedIds = new Set(counted.map((run) => run.run_id));
  return withRequests.filter((run) => countedIds.has(run.run_id));
});

/** The configurations of `trials`. Outages and error rates need no baseline, so they pool all sessions. */
export const requestConfigurations = cached(
  async (data): Promise<Configuration[]> => configurations(await trials(data)),
);

async function queryRunIds(data: Queryable, sql: string): Promise<Set<string>> {
  const rows = await data.query<{ run_id: string }>(sql);
  return new Set(rows.map((row) => row.run_id));
}

/** A machine's speed changes between sessions, so only sessions with the same configurations are pooled. */
function poolSessions(machine: string, runs: readonly Trial[]): RunPool[] {
  const poolByPlan = new Map<string, RunPool>();
  for (const [session, sessionRuns] of groupBy(runs, (run) => run.session_id)) {
    const configurationKeys = new Set(sessionRuns.map(configurationKey));
    const plan = [...configurationKeys].sort().join('\n');
    const pool: RunPool = poolByPlan.get(plan) ?? { machine, session, runs: [] };
    pool.runs = pool.runs.concat(sessionRuns);
    poolByPlan.set(plan, pool);
  }
  return [...poolByPlan.values()];
}

function configurationsInPool({ machine, session, runs }: RunPool, runIds: RunIds): MeasuredConfiguration[] {
  const measured: MeasuredConfiguration[] = [];
  for (const configuration of configurations(runs)) {
    const counted = runsThatCount(configuration.trials, runIds);
    if (counted.length === 0) continue;

    // A limit that is relative to normal usage has a different amount in each session.
    const hasOneSeverity = counted.every((trial) => trial.severity === configuration.severity);
    const severity = hasOneSeverity ? configuration.severity : null;
    measured.push({ ...configuration, severity, trials: counted, session, machine });
  }
  return measured;
}

/**
 * Under a resource limit, runs count whether or not they reached it: keeping only those that did would select
 * the fast ones. Under any other fault, the confirmed runs count, provided that they are the majority.
 */
function runsThatCount(runs: readonly Trial[], { usable, writeOnly }: RunIds): Trial[] {
  // A study's read runs and write runs are judged separately, because a disk fault only shows under writes.
  const groups = groupBy(runs, (run) => writeOnly.has(run.run_id));
  return [...groups.values()].flatMap((group) => {
    const candidates = group.filter((run) => usable.has(run.run_id));
    const isMajority = candidates.length > group.length / 2;
    return isMajority ? candidates : [];
  });
}

/** Whether the run had a resource limit and never reached it. */
export function isBelowLimit({ fault, fault_confirmed }: Trial): boolean {
  return isLimit(fault) && fault_confirmed === false;
}
