import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertEachTells } from '../../test/helpers/facts.js';
import type { Runtime } from '../model/runtime.js';
import { loadScenario } from '../reading/read-scenario.js';
import { runtimeObstacles } from './capabilities.js';
import { planCampaign } from './plan.js';

const options = { releases: ['trixie'], trials: 1, durationS: 10, seed: 7 };

function without(missing: string): Runtime {
  const whyUnavailable = async (capability: string) =>
    capability === missing ? 'nodes share the host’s kernel' : undefined;
  return { whyUnavailable } as unknown as Runtime;
}

test('TCP settings of nodes and clients are refused if the runtime cannot set them', async () => {
  const cut = loadScenario('network-cut-leader');
  const set = { ...cut.client!, tcp_retries2: 5 };
  const refused = (scenario: typeof cut) =>
    runtimeObstacles(planCampaign({ ...options, scenarios: [scenario] }), without('tcp-settings'));
  assert.deepEqual(await refused(cut), []);
  const expected = ['  "tcp_retries2" needs tcp-settings: nodes share the host’s kernel'];
  assert.deepEqual(await refused({ ...cut, client: set }), expected);
  assert.deepEqual(await refused(loadScenario('silent-loss-leader-tcp-retries')), expected);
});

test('a scenario with more nodes than hosts is refused before the first run', async () => {
  const whyUnavailable = async () => undefined;
  const whyTooManyNodes = (count: number) => (count > 3 ? 'the hosts file has 3' : undefined);
  const refused = (name: string) =>
    runtimeObstacles(planCampaign({ ...options, scenarios: [loadScenario(name)] }), {
      whyUnavailable,
      whyTooManyNodes,
    } as unknown as Runtime);
  assert.deepEqual(await refused('crash-leader'), []);
  assertEachTells(await refused('join'), ['join', '4 nodes', 'hosts file', '3']);
});

test('address: goes is refused if nodes share the address of their host, and address: stays is not', async () => {
  const crash = loadScenario('crash-leader');
  const refused = (address: 'stays' | 'goes') => {
    const scenarios = [{ ...crash, nodes: { address } }];
    return runtimeObstacles(planCampaign({ ...options, scenarios }), without('own-address'));
  };
  assert.deepEqual(await refused('stays'), []);
  assertEachTells(await refused('goes'), ['address: goes', 'own-address', 'share the host’s kernel']);
});

test('what only dqlite can do is refused for another database, which is named', async () => {
  const refused = (name: string, releases = ['etcd']) =>
    runtimeObstacles(
      planCampaign({ ...options, releases, scenarios: [loadScenario(name)] }),
      without('nothing'),
    );
  assert.deepEqual(await refused('lost-leader/killed'), []);
  assert.deepEqual(await refused('lost-leader/handed-over'), []);
  assert.deepEqual(await refused('transfer', ['cowsql']), []);
  assertEachTells(await refused('transfer'), ['transfer', 'dqlite', 'etcd']);
  assertEachTells(
    await refused('settings-baseline'),
    ['network_latency_ms', 'dqlite', 'etcd'],
    ['snapshot_threshold', 'dqlite', 'etcd'],
    ['snapshot_trailing', 'dqlite', 'etcd'],
  );
  assertEachTells(await refused('2022/baseline'), [
    'write100-then-read',
    'dqlite',
    'etcd',
    'registers',
    'lists',
  ]);
});

test('a power cut is refused without disks that can lose power, a freezer or signals, and under the 2022 benchmark', async () => {
  const cut = loadScenario('power-cut');
  const refused = (missing: string, scenario = cut) =>
    runtimeObstacles(planCampaign({ ...options, scenarios: [scenario] }), without(missing));
  assert.deepEqual(await refused('nothing'), []);
  for (const missing of ['power', 'freezer', 'signals'])
    assertEachTells(await refused(missing), ['power-cut', `needs ${missing}`]);
  const benchmark = { ...loadScenario('2022/baseline'), faults: cut.faults };
  assertEachTells(await refused('nothing', benchmark), ['power-cut', 'write100-then-read']);
});

test('a CPU budget is refused if the runtime cannot limit CPU time', async () => {
  const runs = planCampaign({
    ...options,
    scenarios: [{ ...loadScenario('network-cut-leader'), nodes: { cpus: 0.45 } }],
  });
  assert.match((await runtimeObstacles(runs, without('cpu-limit'))).join(), /"nodes.cpus" needs cpu-limit/);
});

test('each CPU budget has its own runs, and its own calibration', () => {
  const cut = loadScenario('network-cut-leader');
  const scenario = { ...cut, client: { ...cut.client!, rate: '50%' }, nodes: { cpus: [0.3, 0.45] } };
  const runs = planCampaign({ ...options, scenarios: [scenario] });
  const budgets = runs.filter(({ calibrates }) => calibrates).map(({ nodeSettings }) => nodeSettings?.cpus);
  assert.deepEqual(budgets.sort(), [0.3, 0.45]);
  assert.equal(new Set(runs.map(({ run_id }) => run_id)).size, runs.length);
});
