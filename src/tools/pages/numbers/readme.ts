import { USABLE } from '../../../results/core/run-filters.js';
import { queryNumber, recoveryRange } from '../../testing/committed-datasets.js';
import type { PageNumbers } from './fill.js';

const STUDY = 'shipped/study';
const WITHOUT_DEADLINE = "scenario IN ('silent-loss-leader-long', 'cut-off-long')";
export const STUDY_CRASHES = `FROM impact JOIN runs USING (run_id) WHERE ${USABLE} AND scenario = 'leader-killed'`;
export const DQLITE_FAILOVERS = `FROM impact JOIN runs USING (run_id) WHERE ${USABLE} AND database = 'dqlite'`;

export const README_NUMBERS: PageNumbers = {
  reads: async () => `${await studyPercent('ratio', 'leader', 'read', 1)}%`,
  writes: async () => `${await studyPercent('ratio', 'leader', 'write')}%`,
  follower: async () => `${await studyPercent('ratio', 'follower', 'write')}%`,
  interval: async () =>
    `${await studyPercent('ratio_ci_low', 'follower', 'write')} to ${await studyPercent('ratio_ci_high', 'follower', 'write')}%`,
  trials: () => underCpuLimit(STUDY, 'trials', "database = 'dqlite'"),
  crash: async () => `${Math.round(await queryNumber(STUDY, `SELECT avg(disruption_s) ${STUDY_CRASHES}`))} s`,
  kept: () => queryNumber('shipped/failover', `SELECT sum(verified_writes) ${DQLITE_FAILOVERS}`),
  runs: () => queryNumber('shipped/failover', `SELECT count(*) ${DQLITE_FAILOVERS}`),
  hang: async () =>
    (await recoveryRange('silent-loss', 'downtime_s / 60', WITHOUT_DEADLINE)).replace(' s', ' minutes'),
};

/** Returns a column of `performance_summary` for throughput at 0.1 CPU. All rows that `where` selects must agree. */
export function underCpuLimit(dataset: string, column: string, where: string): Promise<number> {
  return queryNumber(
    dataset,
    `SELECT DISTINCT ${column} FROM performance_summary
     WHERE fault = 'cpu-limit' AND severity = 0.1 AND metric = 'throughput_per_s' AND ${where}`,
  );
}

async function studyPercent(column: string, role: string, kind: string, decimals = 0): Promise<string> {
  const ratio = await underCpuLimit(STUDY, column, `target_role = '${role}' AND kind = '${kind}'`);
  return (100 * ratio).toFixed(decimals);
}
