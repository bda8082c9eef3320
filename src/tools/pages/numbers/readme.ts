import {
  openCommitted,
  queryNumber,
  recoveryRange,
} from '../../../../test/helpers/data/committed-datasets.js';
import { ratioText } from '../../../format/quote.js';
import { USABLE } from '../../../results/core/run-filters.js';
import type { PerformanceSummaryRow } from '../../../results/performance/summary-table.js';
import { meanRate, phaseRatesByRun } from '../../../results/runs/phase-rates.js';
import type { PageNumbers } from './fill.js';

const STUDY = 'shipped/study';
const CPU_LIMIT = 0.1;
const FLUSH_MS = 100;
const IS_DQLITE = "database = 'dqlite'";
const WITHOUT_DEADLINE = "scenario IN ('silent-loss-leader-long', 'cut-off-long')";
export const STUDY_CRASHES = `FROM impact JOIN runs USING (run_id) WHERE ${USABLE} AND scenario = 'leader-killed'`;
export const DQLITE_FAILOVERS = `FROM impact JOIN runs USING (run_id) WHERE ${USABLE} AND database = 'dqlite'`;

export const SLOW_DISK_NUMBERS: PageNumbers = {
  p99: async () => ratioText(await withSlowDisk('dqlite', 'leader', FLUSH_MS, 'p99_ms')),
  masked: async () => Math.round(await rateOfStep(0)),
  exposed: async () => (await rateOfStep(1)).toFixed(1),
};

export const README_NUMBERS: PageNumbers = {
  studied: () => versions(STUDY, IS_DQLITE),
  compared: () => versions('shipped/failover', IS_DQLITE),
  limit: async () => CPU_LIMIT,
  reads: async () => `${await studyPercent('ratio', 'leader', 'read', 1)}%`,
  writes: async () => `${await studyPercent('ratio', 'leader', 'write')}%`,
  follower: async () => `${await studyPercent('ratio', 'follower', 'write')}%`,
  interval: async () =>
    `${await studyPercent('ratio_ci_low', 'follower', 'write')} to ${await studyPercent('ratio_ci_high', 'follower', 'write')}%`,
  trials: () => underCpuLimit(STUDY, 'trials', IS_DQLITE),
  crash: async () => `${Math.round(await queryNumber(STUDY, `SELECT avg(disruption_s) ${STUDY_CRASHES}`))} s`,
  crashes: () => queryNumber(STUDY, `SELECT count(*) ${STUDY_CRASHES}`),
  kept: () => queryNumber('shipped/failover', `SELECT sum(verified_writes) ${DQLITE_FAILOVERS}`),
  runs: () => queryNumber('shipped/failover', `SELECT count(*) ${DQLITE_FAILOVERS}`),
  hang: async () =>
    (await recoveryRange('silent-loss', 'downtime_s / 60', WITHOUT_DEADLINE)).replace(' s', ' minutes'),
};

/** Returns a column of `performance_summary` for throughput under the CPU limit. All rows that `where` selects must agree. */
export function underCpuLimit(dataset: string, column: string, where: string): Promise<number> {
  return queryNumber(
    dataset,
    `SELECT DISTINCT ${column} FROM performance_summary
     WHERE fault = 'cpu-limit' AND severity = ${CPU_LIMIT} AND metric = 'throughput_per_s' AND ${where}`,
  );
}

/** Returns the row of `performance_summary` for writes with a delay of each flush. */
export async function withSlowDisk(
  database: string,
  role: string,
  ms: number,
  metric = 'throughput_per_s',
): Promise<PerformanceSummaryRow> {
  const data = await openCommitted('shipped/disks');
  const [row] = await data.query<PerformanceSummaryRow>(
    `FROM performance_summary
     WHERE database = $database AND target_role = $role AND severity = $ms AND metric = $metric`,
    { database, role, ms, metric },
  );
  if (!row) throw new Error(`shipped/disks has no delay of ${ms} ms on ${role} of ${database}`);
  return row;
}

/** Returns the mean write rate in a step of the runs with a slow disk and then a crash. */
async function rateOfStep(index: number): Promise<number> {
  const byRun = await phaseRatesByRun(await openCommitted('shipped/disks'));
  const trials = [...byRun].filter(([runId]) => runId.startsWith('slow-disk-then-crash'));
  const mean = meanRate(
    trials.map(([, rates]) => rates),
    ({ steps }) => steps[index]?.perS,
  );
  if (!mean) throw new Error(`shipped/disks has no rate in step ${index + 1} of slow-disk-then-crash`);
  return mean.value;
}

async function studyPercent(column: string, role: string, kind: string, decimals = 0): Promise<string> {
  const ratio = await underCpuLimit(STUDY, column, `target_role = '${role}' AND kind = '${kind}'`);
  return (100 * ratio).toFixed(decimals);
}

/** Lists the versions of the runs that `where` selects, without Debian's revision. */
async function versions(dataset: string, where: string): Promise<string> {
  const data = await openCommitted(dataset);
  const rows = await data.query<{ version: string }>(
    `SELECT DISTINCT split_part(coalesce(database_version, dqlite_version), '-', 1) AS version
     FROM runs WHERE ${where} ORDER BY version`,
  );
  return new Intl.ListFormat('en-GB').format(rows.map(({ version }) => version));
}
