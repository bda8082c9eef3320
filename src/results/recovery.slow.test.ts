import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { openDatasetOfLoads } from '../../test/helpers/data/open-client.js';
import { packagePath } from '../common/paths.js';
import { withDataset } from '../open/dataset.js';
import { leaderLosses } from './derived/leader-losses.js';

const run = { fault: 'memory-limit', target_role: 'leader' } as const;
const data = await openDatasetOfLoads(afterFile, {
  // the memory limit kills the node after 2 s, and there is no answer for 4 s
  late: { outage: { faultS: 3, fromS: 5, toS: 9 }, run: { ...run, scenario: 'late' } },
  // a read and a write are under way at the fault, and succeed just after it
  'under-way': {
    writeMs: 200,
    outage: { fromS: 5, toS: 9 },
    run: { ...run, fault: 'crash', scenario: 'under-way' },
  },
  'after-the-lift': {
    outage: { faultS: 3, fromS: 8, toS: 10 },
    run: { ...run, scenario: 'after-the-lift', inject_at_s: 3, lift_at_s: 6 },
  },
  // eight workers already wait when the fault is recorded
  waiting: {
    arrivals: 'closed',
    outage: { faultS: 5.2, fromS: 5, toS: 9 },
    run: { ...run, fault: 'crash', scenario: 'waiting' },
  },
});

test('if requests still succeed after the fault, recovery is the end of the outage', async () => {
  const late = (await leaderLosses(data)).find(({ scenario }) => scenario === 'late')!;
  const [again] = late.recovered;
  assert.deepEqual(again!.firstWrite, { time: 6.001, censored: false });
});

test('a leader that goes on serving after the fault is lost only when no node reports it', async () => {
  const late = (await leaderLosses(data)).find(({ scenario }) => scenario === 'late')!;
  assert.equal(late.recovered[0]!.leader_survived_s, 2.5);
});

test('a leader that is lost after the lift was not lost by the fault', async () => {
  const scenarios = (await leaderLosses(data)).map(({ scenario }) => scenario);
  assert.deepEqual(scenarios, ['late', 'under-way', 'waiting']);
});

test('a request that was due before the fault is not the first success after it', async () => {
  const rows = await data.query(
    `SELECT first_read_s, first_write_s FROM recovery WHERE run_id = 'under-way'`,
  );
  assert.deepEqual(rows, [{ first_read_s: 4.04, first_write_s: 4.2 }]);
});

test('the longest wait includes requests that were under way when the leader was lost', async () => {
  const [row] = await data.query<{ longest_wait_s: number }>(
    `SELECT longest_wait_s FROM recovery WHERE run_id = 'waiting'`,
  );
  assert.ok(row!.longest_wait_s > 3.9, `${row!.longest_wait_s} s`);
});

test('the same without requests', () =>
  withDataset(packagePath('data/shipped/example'), async (example) => {
    const rows = await example.query<{ longest_wait_s: number; longest_gap_s: number }>(
      `SELECT longest_wait_s, longest_gap_s FROM recovery WHERE run_id LIKE 'crash-leader%'`,
    );
    assert.equal(rows.length, 3);
    for (const { longest_wait_s: wait, longest_gap_s: gap } of rows)
      assert.ok(Math.abs(wait - gap) < 0.1, `${wait} s, and no response for ${gap} s`);
  }));
