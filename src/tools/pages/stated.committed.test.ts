import assert from 'node:assert/strict';
import { afterAll, test } from 'vitest';
import { closeCommitted, openCommitted, queryNumber } from '../../../test/helpers/data/committed-datasets.js';
import { DQLITE_FAILOVERS, STUDY_CRASHES, underCpuLimit, withSlowDisk } from './numbers/readme.js';

// Checks the claims of README.md and the datasets' pages that are not generated.

afterAll(closeCommitted);

const slowFollowerWrites = (dataset: string, database: string, column: string): Promise<number> =>
  underCpuLimit(dataset, column, `target_role = 'follower' AND kind = 'write' AND database = '${database}'`);

test.for([
  ['shipped/severity', 'etcd'],
  ['shipped/three-systems', 'postgres-sync'],
] as const)(
  'in three trials of %s, a slow follower leaves %s about a third of its writes',
  async ([dataset, database]) => {
    assert.equal(await slowFollowerWrites(dataset, database, 'trials'), 3);
    assert.ok(Math.abs((await slowFollowerWrites(dataset, database, 'ratio')) - 1 / 3) < 0.05);
  },
);

test('a slow follower does not slow the leader-only client of etcd', async () => {
  assert.ok((await slowFollowerWrites('shipped/severity', 'etcd-leader', 'ratio_ci_low')) > 0.9);
});

test('one slow disk does not slow dqlite, but two do, and so does one in etcd and PostgreSQL', async () => {
  for (const role of ['leader', 'follower'])
    for (const ms of [1, 10, 100]) {
      const { trials, ratio_ci_high } = await withSlowDisk('dqlite', role, ms);
      assert.ok(trials === 5 && Number(ratio_ci_high) > 1, `${role}, ${ms} ms`);
    }
  assert.ok(Number((await withSlowDisk('dqlite', 'several', 10)).ratio_ci_high) < 0.3);
  for (const database of ['etcd-leader', 'postgres-sync'])
    assert.ok(Number((await withSlowDisk(database, 'leader', 100)).ratio ?? 1) < 0.03, database);
});

test('the outage after a crash is the mean of three trials that recovered', async () => {
  const data = await openCommitted('shipped/study');
  const trials = await data.query<{ recovered: boolean }>(`SELECT recovered ${STUDY_CRASHES}`);
  assert.deepEqual(
    trials.map(({ recovered }) => recovered),
    [true, true, true],
  );
});

test('under leader faults, every write of dqlite was read again', async () => {
  const others = `SELECT sum(lost_writes + unverified_writes) ${DQLITE_FAILOVERS}`;
  assert.equal(await queryNumber('shipped/failover', others), 0);
});
