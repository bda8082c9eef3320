import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { openClientDataset } from '../../../test/helpers/data/open-client.js';
import { baselineOf } from './baseline.js';
import { type Configuration, configurations } from './configurations.js';
import { trials } from './counted-runs.js';

const groups = configurations(await trials(await openClientDataset(afterFile)));

const slow = (severity: number): Configuration => ({
  ...groups.find(({ scenario }) => scenario === 'disk-throttle-follower')!,
  ...{ scenario: 'disk-slow-follower', fault: 'disk-slow', severity, severity_unit: 'ms' },
});

test('a stall is compared with no fault, even if its injector was measured alone', () => {
  const [idle, slower] = [slow(0.001), slow(5)];
  const all = [slower, idle, ...groups];
  assert.deepEqual([baselineOf(slower, all)?.fault, baselineOf(idle, all)?.fault], ['none', 'none']);
});

test('runs with different kinds of node addresses are not compared', () => {
  const one = slow(5);
  const other = { ...groups.find(({ fault }) => fault === 'none')!, node_address: 'stays' } as const;
  assert.equal(baselineOf({ ...one, node_address: 'goes' }, [other]), undefined);
  assert.equal(baselineOf({ ...one, node_address: 'stays' }, [other]), other);
});

test('a closed loop is not compared with an open one', () => {
  const closed = groups.find(({ scenario }) => scenario === 'pause-leader-closed')!;
  assert.equal(baselineOf(closed, groups)?.scenario, 'baseline-closed');
});

test('time-outs may differ from those of the baseline, but no other settings of clients', () => {
  const one = groups.find(({ scenario }) => scenario === 'disk-throttle-follower')!;
  const set = (more: object) => ({
    ...one,
    client_settings: JSON.stringify({ ...JSON.parse(one.client_settings!), ...more }),
  });
  assert.equal(baselineOf(set({ tcp_user_timeout_s: 30 }), groups)?.fault, 'none');
  assert.equal(baselineOf(set({ final_reads: true }), groups)?.fault, 'none', 'they come after the workload');
  assert.equal(baselineOf(set({ remember_leader: false }), groups), undefined);
});
