import assert from 'node:assert/strict';
import { test } from 'vitest';
import { FAULT_KINDS } from '../../src/vocabulary/faults.js';
import type { StackDescription } from '../model/stack.js';
import { loadScenario, parseScenario, SCENARIOS_LOST_LEADER } from '../reading/read-scenario.js';
import type { Scenario } from '../reading/scenario.js';
import { faultObstaclesOf, obstaclesOf } from './obstacles.js';
import { describePlan, planCampaign } from './plan.js';

const STACK: StackDescription = {
  database: 'mine',
  label: 'Mine',
  compose: [],
  profiles: [],
  nodes: ['db1', 'DB2', 'leader3'],
  proxies: [],
  data: null,
  promises: 'strict serializability',
  mayLoseWrites: false,
  recoversWithinS: 40,
  readyWithinS: 90,
  hasLeader: true,
  canHandOver: false,
};

function scenarioOf(fields: object): Scenario {
  const text = {
    title: 't',
    question: 'q',
    workload: 'registers',
    workers: 2,
    client: { rate: 50 },
    ...fields,
  };
  return parseScenario(JSON.stringify(text), 'run.yml', undefined, STACK.nodes);
}

const faultOn = (target: string, kind = 'crash') => scenarioOf({ fault: { kind, target, inject_at: 2 } });

function plan(scenario: Scenario, stack: Partial<StackDescription> = {}, options: object = {}) {
  const stacks = [{ ...STACK, ...stack }];
  return planCampaign({
    scenarios: [scenario],
    releases: ['mine'],
    stacks,
    trials: 1,
    durationS: 10,
    seed: 1,
    ...options,
  });
}

const refused = (...args: Parameters<typeof plan>) =>
  [...new Set(plan(...args).flatMap(obstaclesOf))].join('\n');

test('a stack takes the faults that need only containers, and more if its file says more', () => {
  const missing = (stack: Partial<StackDescription>) =>
    FAULT_KINDS.filter(
      (kind) => faultObstaclesOf(kind, { release: 'mine', stack: { ...STACK, ...stack } }).length > 0,
    ).sort();
  const ofBuiltIns = ['close', 'crash-server', 'disk-slow', 'join', 'remove', 'replace', 'upgrade'];
  assert.deepEqual(missing({ data: '/data', canHandOver: true }), ofBuiltIns);
  assert.deepEqual(missing({ data: '/data' }), [...ofBuiltIns, 'shutdown', 'transfer'].sort());
  assert.deepEqual(
    missing({ canHandOver: true }),
    [...ofBuiltIns, 'disk-delay', 'disk-full', 'disk-read-only'].sort(),
  );
  for (const name of SCENARIOS_LOST_LEADER) assert.equal(refused(loadScenario(name)), '');
});

test('a scenario may state the number of nodes that a stack has', () => {
  const nodes = ['a', 'b', 'c', 'd'];
  assert.equal(refused(scenarioOf({ nodes: 4 }), { nodes }), '');
  assert.notEqual(refused(scenarioOf({ nodes: 5 }), { nodes }), '');
});

test('a stack takes the settings that do not belong to dqlite or the Go client', () => {
  const client = {
    rate: '30%',
    zipf: 1,
    value_bytes: 9,
    fresh_keys: true,
    final_reads: true,
    tcp_retries2: 5,
    mix: { read: 1, cas: 0 },
  };
  const nodes = { address: 'goes', tcp_retries2: 5, timeouts: 'default', cpus: 0.45 };
  assert.equal(refused(scenarioOf({ client, nodes })), '');
  assert.equal(refused(scenarioOf({ workload: 'reads', client: { arrivals: 'closed' } })), '');
});

const REFUSED: [fields: object, reason: RegExp][] = [
  [{ workload: 'lists' }, /^the workload lists does not work with Mine: .*Choose the workload registers/],
  [{ client: { mix: { cas: 1 } } }, /^the operation cas does not work with Mine/],
  [{ client: { policy: 'lxd' } }, /^policy: lxd-2022 does not work with Mine: .* in connect\(\)/],
  [{ client: { attempt_timeout_s: 1 } }, /^attempt_timeout_s does not work with Mine/],
  [{ nodes: { timeouts: 'short' } }, /^timeouts: short does not work with Mine/],
  [{ nodes: { volume_MB: 64 } }, /^volume_MB does not work with Mine: .*data: '\/data'/],
  [{ nodes: { count: 5 } }, /^count only works with dqlite, not with Mine/],
  [
    { workload: 'kvreadwrite', driver: 'leader', client: undefined },
    /^the workload kvreadwrite only works with dqlite/,
  ],
];
for (const [fields, reason] of REFUSED) {
  test(`a stack refuses ${JSON.stringify(fields)}`, () => assert.match(refused(scenarioOf(fields)), reason));
}

test('a CPU limit must be below the nodes’ budget', () => {
  const limit = (severity: number) =>
    scenarioOf({
      nodes: { cpus: 0.45 },
      fault: { kind: 'cpu-limit', target: 'leader', severity, inject_at: 2 },
    });
  assert.equal(refused(limit(0.4)), '');
  assert.match(
    refused(limit(0.45)),
    /^a cpu-limit of 0.45 .* Choose a limit below 0.45, or raise nodes\.cpus/,
  );
});

test('handOver() transfers leadership only away from the leader', () => {
  assert.equal(refused(faultOn('leader', 'transfer'), { canHandOver: true }), '');
  assert.match(refused(faultOn('follower', 'transfer'), { canHandOver: true }), /Choose the target leader/);
});

test('faults between nodes need enough nodes', () => {
  assert.equal(refused(faultOn('db1'), { nodes: ['db1'] }), '');
  assert.match(refused(faultOn('follower'), { nodes: ['db1'] }), /only one node/);
  assert.match(refused(faultOn('db1', 'network-cut-link'), { nodes: ['db1'] }), /only one node/);
  assert.match(refused(faultOn('db1', 'partition-chained'), { nodes: ['db1', 'db2'] }), /fewer than three/);
});

test('without a leader, a role is refused, unless the first node may be hit instead', () => {
  const leaderless = { hasLeader: false, data: '/data' };
  assert.match(refused(faultOn('leader'), leaderless), /no function leader.*target: db1.*--hit-first-node/);
  assert.equal(refused(faultOn('all', 'power-cut'), leaderless), '');
  const targetOf = (stack: Partial<StackDescription>) => {
    const { target, node } = plan(faultOn('leader'), stack, { hitFirstNode: true })[0]!.faults[0]!;
    return [target, node];
  };
  assert.deepEqual(targetOf(leaderless), ['node', 'db1']);
  assert.deepEqual(targetOf({}), ['leader', undefined]);
});

test('after a fault on all nodes, a stack gets its time to recover from the lift on', () => {
  const [cut] = plan(loadScenario('all-nodes/power-cut'));
  assert.equal(cut!.durationS, cut!.faults[0]!.liftAtS! + STACK.recoversWithinS + 5);
  assert.equal(plan(loadScenario('all-nodes/rolling-restart'))[0]!.afterFaultS, STACK.recoversWithinS + 5);
});

test('a scenario names a node, and the run lasts until the stack has recovered, and 5 s more', () => {
  assert.match(
    describePlan(plan(faultOn('DB2'))),
    /run-registers-w02-mine-t1 {2}47 s, .* crash on DB2 from 2 s/,
  );
  assert.equal(plan(faultOn('leader3'))[0]!.faults[0]!.node, 'leader3');
  assert.equal(refused(faultOn('raft2'), {}, { releases: ['etcd'] }), '');
  assert.match(
    refused(faultOn('db1'), {}, { releases: ['etcd'] }),
    /etcd has no node db1: .* raft1, raft2, raft3/,
  );
  assert.throws(() => faultOn('leder'), /received "leder" \(did you mean leader\?\).* db1, DB2/);
});

test('flaps return to the named node, and two faults on one named node must not overlap', () => {
  const pause = { kind: 'pause', target: 'db1', inject_at: 1, lift_at: 4 };
  const { faults } = plan(scenarioOf({ fault: { ...pause, flaps: 2 } }))[0]!;
  assert.deepEqual(
    faults.map(({ target, node }) => node ?? target),
    ['db1', 'same'],
  );
  assert.throws(() => plan(scenarioOf({ faults: [pause, pause] })), /overlaps/);
  assert.equal(refused(scenarioOf({ faults: [pause, { ...pause, target: 'leader3' }] })), '');
});

const OWN_LOAD = { load: { service: 'pgbench', file: '/results', hasSetUp: false } };

test('a stack with its own load takes the five losses, without their final reads', () => {
  for (const name of SCENARIOS_LOST_LEADER) {
    assert.equal(refused(loadScenario(name), OWN_LOAD), '');
    const runs = plan(loadScenario(name), OWN_LOAD);
    assert.equal(runs[0]!.client!.final_reads, undefined);
    assert.match(describePlan(runs), /-own-.* the service pgbench with LOAD_RATE=50,/);
  }
});

test('a scenario cannot choose the requests of a stack’s own load', () => {
  const refusedWith = (fields: object) => refused(scenarioOf(fields), OWN_LOAD);
  assert.match(refusedWith({ client: { rate: '50%' } }), /^a rate in percent does not work .* --rate 50$/m);
  assert.match(
    refusedWith({ workload: 'lists' }),
    /^the workload lists does not work .* --workloads registers[^\n]*$/,
  );
  for (const setting of [{ mix: 'mixed' }, { arrivals: 'closed' }, { keys: 5 }, { dial_timeout_s: 1 }])
    assert.match(
      refusedWith({ client: { rate: 50, ...setting } }),
      new RegExp(`^${Object.keys(setting)} .*Mine.*pgbench`),
    );
});

test('only a PostgreSQL under Patroni can be killed alone', () => {
  const reasons = (release: string) => faultObstaclesOf('crash-server', { release }).join();
  assert.deepEqual(['postgres', 'postgres-sync'].map(reasons), ['', '']);
  assert.match(reasons('etcd'), /^crash-server only works with the built-in PostgreSQL, not with etcd/);
});
