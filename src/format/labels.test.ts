import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Configuration } from '../results/derived/configurations.js';
import { faultName } from '../results/performance/names.js';
import { configurationLabel, faultAndRoleLabel, faultLabels } from './labels.js';

const group = (own: Partial<Configuration>) =>
  ({
    missed: 0,
    ...{
      run_id: 'r',
      campaign: 'c',
      runtime: 'compose',
      scenario: 's',
      workload: 'registers',
      debian_release: 'trixie',
    },
    ...{
      dqlite_version: '1.18.1-1',
      fault: 'crash',
      target_role: 'leader',
      severity: null,
      severity_unit: null,
    },
    ...{
      arrivals: 'open',
      offered_per_s: 100,
      capacity_per_s: 200,
      client_settings: '{}',
      node_settings: null,
    },
    ...{
      workers: 8,
      duration_s: 20,
      inject_at_s: 5,
      lift_at_s: null,
      block: 1,
      trial: 1,
      session_id: '',
      trials: [],
    },
    ...own,
  }) as Configuration;
const delay = (severity: number, own: Partial<Configuration> = {}) =>
  group({ fault: 'network-delay', severity, severity_unit: 'ms', ...own });

const named = (all: readonly Configuration[]) => all.map(faultLabels(all));

test('a label has the fault, its severity, and the settings that differ', () => {
  const none = group({ fault: 'none', target_role: 'none' });
  assert.deepEqual(named([none, delay(10), group({ fault: 'pause' })]), [
    'No fault',
    'Network delay, 10 ms',
    'Freeze',
  ]);
  assert.deepEqual(named(['bookworm', 'sid'].map((debian_release) => group({ debian_release }))), [
    'Crash, bookworm',
    'Crash, sid',
  ]);
  const set = (count: number) => delay(10, { node_settings: JSON.stringify({ count }) });
  assert.deepEqual(named([set(5), set(5)]), ['Network delay, 10 ms', 'Network delay, 10 ms']);
  assert.deepEqual(named([set(5), set(3)]), [
    'Network delay, 10 ms, 5 nodes (3 voters)',
    'Network delay, 10 ms, 3 nodes',
  ]);
});

test('a label gets further details until it differs, but only those that it needs', () => {
  const all = [group({ workers: 4 }), group({ lift_at_s: 9 }), group({ lift_at_s: 9, workers: 4 })];
  assert.deepEqual(named(all), [
    'Crash, to the end',
    'Crash, for 4 s, 8 workers',
    'Crash, for 4 s, 4 workers',
  ]);
});

test('a label names the release of the clients, if it is not that of the nodes', () => {
  const client_settings = JSON.stringify({ release: 'sid' });
  assert.deepEqual(named([group({}), group({ client_settings })]), [
    'Crash, client of Debian trixie',
    'Crash, client of Debian sid',
  ]);
});

test('if labels would be equal, they get the length of the fault or the scenario', () => {
  assert.deepEqual(named([group({}), group({ lift_at_s: 9 })]), ['Crash, to the end', 'Crash, for 4 s']);
  assert.deepEqual(named([group({}), group({ scenario: 'other' })]), ['Crash, s', 'Crash, other']);
});

test('a label can also have the role of the node', () => {
  const all = [delay(10), group({ target_role: 'follower' })];
  assert.deepEqual(all.map(faultLabels(all, faultAndRoleLabel)), [
    'Network delay, 10 ms, leader',
    'Crash, follower',
  ]);
});

test('a fault on all nodes has no role, although its run says “leader”', () => {
  const all = [group({ fault: 'power-cut' }), group({ fault: 'rolling-restart' })];
  assert.deepEqual(all.map(faultLabels(all, faultAndRoleLabel)), ['Power cut', 'Rolling restart']);
});

test('a severity without an effect is labelled “injector only”', () => {
  const slow = (severity: number) => group({ fault: 'disk-slow', severity, severity_unit: 'ms' });
  assert.deepEqual(named([slow(0.001), slow(20)]), [
    'Process stall at disk writes, injector only',
    'Process stall at disk writes, 20 ms',
  ]);
});

test('the column setting keeps the released name of a zero level', () => {
  const zeroLevel = group({ fault: 'disk-slow', severity: 0.001, severity_unit: 'ms' });
  const setting = faultName(zeroLevel);
  assert.equal(setting, 'Process stall at disk writes, leader, control');
  assert.equal(
    configurationLabel({ ...zeroLevel, setting }),
    'Process stall at disk writes, injector only, leader',
  );
});

test('the label of CPU hogs on one host names them once', () => {
  const hogs = group({ fault: 'cpu-contention-host', severity: 2, severity_unit: 'burners' });
  const setting = faultName(hogs);
  assert.equal(setting, 'CPU contention on its host, leader, 2 CPU hogs');
  assert.equal(configurationLabel({ ...hogs, setting }), '2 CPU hogs on its host, leader');
});

test('a label says “client’s too” only after the setting of the nodes', () => {
  const five = JSON.stringify({ tcp_retries2: 5 });
  const [onNodes, onBoth] = [
    group({ node_settings: five }),
    group({ node_settings: five, client_settings: five }),
  ];
  assert.deepEqual(named([onNodes, onBoth]), ['Crash', 'Crash, client’s TCP retries 5']);
  assert.equal(named([group({}), onNodes, onBoth])[2], 'Crash, TCP retries 5, client’s too');
});

test('a label tells CPU budgets apart', () => {
  const groups = [0.3, 0.45].map((cpus) => group({ node_settings: JSON.stringify({ cpus }) }));
  assert.deepEqual(named(groups), ['Crash, 0.3 CPU per node', 'Crash, 0.45 CPU per node']);
});

test('a release is named by the versions that its runs recorded', () => {
  const trixie = { debian_release: 'trixie', database_version: '1.18.1-1', go_dqlite_version: '2.0.0-1+b5' };
  const sid = { debian_release: 'sid', database_version: '1.18.7-1', go_dqlite_version: '3.0.4-1+b1' };
  assert.deepEqual(named([group(trixie), group(sid), group({ ...sid, debian_release: 'mine' })]), [
    'Crash, dqlite 1.18.1',
    'Crash, dqlite 1.18.7',
    'Crash, mine',
  ]);
  const mixed = group({ ...trixie, client_settings: JSON.stringify({ release: 'sid' }) });
  assert.equal(named([mixed, group(sid)])[0], 'Crash, go-dqlite 3.0.4 on dqlite 1.18.1');
});
