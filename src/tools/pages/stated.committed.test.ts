import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { afterAll, test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { USABLE } from '../../results/core/setting.js';
import { claims } from '../../results/derived/claims.js';
import {
  closeCommitted,
  openCommitted,
  rangeOf,
  recoveryRange,
  studyShare,
} from '../testing/committed-datasets.js';
import { passagesOf, testNumbersOnPage } from '../testing/pages.js';

// Compares the numbers in README.md with the data.

afterAll(closeCommitted);

const LONG = "scenario IN ('silent-loss-leader-long', 'cut-off-long')";

/** The mean disruptions of the comparison. Every trial must have come back. */
async function meanDisruptions(scenario: string): Promise<string[]> {
  const rows = await (await openCommitted('shipped/failover')).query<{ database: string; mean: number }>(
    `SELECT database, if(bool_and(recovered), avg(disruption_s), NULL) AS mean FROM impact JOIN runs USING (run_id)
     WHERE ${USABLE} AND scenario = '${scenario}' GROUP BY database`,
  );
  return ['etcd', 'dqlite', 'postgres'].map((name) => {
    const { mean } = rows.find(({ database }) => database === name)!;
    return `${mean.toFixed(mean < 10 ? 1 : 0)} s`;
  });
}

const FIRST_SCREEN = passagesOf('README.md', 'dqlite-reliability').filter((one) =>
  one.includes('**What slows'),
);
const FINDINGS = passagesOf('README.md', 'Findings').filter((one) => one.startsWith('- '));

testNumbersOnPage('README.md', [...FIRST_SCREEN, ...FINDINGS], {
  '**What slows': async () => {
    const ofLeader = ['slow-cpu-leader-3hogs', 'memory-leader-75pct', 'memory-leader-50pct'];
    const settings = [...ofLeader, 'cpu-limit-follower', 'crash-follower'];
    return ['3 CPU', ...(await Promise.all(settings.map((one) => studyShare(one))))];
  },
  '**A killed leader**': () => meanDisruptions('killed'),
  '**A frozen leader**': () => meanDisruptions('frozen'),
  'were lost': async () => {
    const losing = await (await openCommitted('shipped/failover')).query<{ database: string }>(
      'SELECT DISTINCT database FROM impact JOIN runs USING (run_id) WHERE lost_writes > 0 ORDER BY ALL',
    );
    assert.deepEqual(
      losing.map(({ database }) => database),
      ['mongodb-w1', 'postgres', 'valkey', 'valkey-detector'],
    );
    const faults = await (await openCommitted('shipped/failover')).query<{ fault: string }>(
      'SELECT DISTINCT fault FROM runs ORDER BY ALL',
    );
    assert.deepEqual(
      faults.map(({ fault }) => fault),
      ['crash', 'crash-server', 'network-cut', 'network-cut-peers', 'pause', 'shutdown'],
    );
    const inRestarts = await (await openCommitted('shipped/restarts')).query<{ cell: string }>(
      `SELECT DISTINCT fault || ' ' || database AS cell FROM impact JOIN runs USING (run_id) WHERE lost_writes > 0 ORDER BY ALL`,
    );
    assert.deepEqual(
      inRestarts.map(({ cell }) => cell),
      ['pause valkey', 'power-cut galera-flush0', 'power-cut nats', 'power-cut valkey'],
    );
    return [`${await rangeOf('shipped/restarts', 'inject_at_s', 'impact', "fault = 'power-cut'")} s`];
  },
  '**Without a deadline**': async () => [
    (await recoveryRange('silent-loss', 'downtime_s / 60', LONG)).replace(' s', ' minutes'),
  ],
  '**dqlite kept': async () => {
    const [row] = await (await openCommitted('shipped/failover')).query<Record<string, number>>(
      `SELECT count(*)::INTEGER AS runs, sum(verified_writes)::INTEGER AS kept, sum(lost_writes + unverified_writes)::INTEGER AS others
       FROM impact JOIN runs USING (run_id) WHERE ${USABLE} AND database = 'dqlite'`,
    );
    assert.equal(row!.others, 0);
    return [row!.kept!.toLocaleString('en-US'), row!.runs!];
  },
  'data/reference/README.md': async () => {
    const all = await claims(await openCommitted('reference'));
    return [all.filter(({ verdict }) => verdict === 'holds').length, all.length];
  },
});

test('README.md stays short: what does not fit belongs in docs/', () => {
  assert.ok(readFileSync(packagePath('README.md'), 'utf8').trimEnd().split('\n').length <= 90);
});
