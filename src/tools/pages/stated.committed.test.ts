import assert from 'node:assert/strict';
import { afterAll } from 'vitest';
import { USABLE } from '../../results/core/run-filters.js';
import { closeCommitted, openCommitted, recoveryRange, studyShare } from '../testing/committed-datasets.js';
import { passagesOf, testNumbersOnPage } from '../testing/pages.js';

// Compares the numbers in README.md with the data.

afterAll(closeCommitted);

const LONG = "scenario IN ('silent-loss-leader-long', 'cut-off-long')";

/** The outages after a leader crash in the comparison, in seconds. All ten trials must have recovered. */
async function crashOutages(database: string): Promise<number[]> {
  const rows = await (await openCommitted('shipped/failover')).query<{ outage: number; recovered: boolean }>(
    `SELECT disruption_s AS outage, recovered FROM impact JOIN runs USING (run_id)
     WHERE ${USABLE} AND scenario = 'killed' AND database = '${database}'`,
  );
  assert.equal(rows.length, 10);
  assert.ok(rows.every(({ recovered }) => recovered));
  return rows.map(({ outage }) => outage);
}

async function slowFollowerWrites(dataset: string, database: string) {
  const [row] = await (await openCommitted(dataset)).query<Record<'ratio' | 'ratio_ci_low', number>>(
    `FROM performance_summary WHERE fault = 'cpu-limit' AND severity = 0.1 AND target_role = 'follower'
     AND kind = 'write' AND metric = 'throughput_per_s' AND database = '${database}'`,
  );
  assert.ok(row, database);
  return row;
}

const FINDINGS = passagesOf('README.md', 'Findings').filter((one) => one.startsWith('- '));

testNumbersOnPage('README.md', FINDINGS, {
  '**A slow leader': async () => [
    await studyShare('cpu-limit-leader', 'read', 1),
    await studyShare('cpu-limit-leader', 'write'),
  ],
  '**A slow follower hurts': async () => {
    assert.ok((await slowFollowerWrites('shipped/severity', 'etcd-leader')).ratio_ci_low > 0.9);
    const rows = [
      await slowFollowerWrites('shipped/severity', 'etcd'),
      await slowFollowerWrites('shipped/three-systems', 'postgres-sync'),
    ];
    return rows.map(({ ratio }) => `${Math.round(100 * ratio)} %`);
  },
  '**A leader crash': async () => {
    const dqlite = (await crashOutages('dqlite')).map(Math.round);
    const etcd = (await crashOutages('etcd')).map(Math.ceil);
    return [`${Math.min(...dqlite)} to ${Math.max(...dqlite)} s`, `${Math.max(...etcd)} s`];
  },
  '**Requests need a timeout': async () => [
    (await recoveryRange('silent-loss', 'downtime_s / 60', LONG)).replace(' s', ' minutes'),
  ],
  '**dqlite lost no writes': async () => {
    const [row] = await (await openCommitted('shipped/failover')).query<Record<string, number>>(
      `SELECT count(*)::INTEGER AS runs, sum(verified_writes)::INTEGER AS kept, sum(lost_writes + unverified_writes)::INTEGER AS others
       FROM impact JOIN runs USING (run_id) WHERE ${USABLE} AND database = 'dqlite'`,
    );
    assert.equal(row!.others, 0);
    return [row!.kept!.toLocaleString('en-US'), row!.runs!];
  },
});
