import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertTells } from '../../test/helpers/facts.js';
import { loadScenario, parseScenario, SCENARIOS_2022, scenarioNames } from '../reading/read-scenario.js';
import type { Scenario } from '../reading/scenario.js';
import { faultColumns } from './fault-columns.js';
import { describePlan, planCampaign } from './plan.js';

const options = { releases: ['trixie'], trials: 2, durationS: 10, seed: 7 };

test('each block has every configuration once, in an order that depends on the seed', () => {
  const scenarios = [loadScenario('2022/baseline'), loadScenario('2022/slow-cpu-leader')];
  const runs = planCampaign({ ...options, scenarios });
  assert.equal(runs.length, 2 * (16 + 3));
  const [first, second] = [1, 2].map((block) =>
    runs.filter((run) => run.block === block).map(({ run_id }) => run_id.replace(/-t\d$/, '')),
  );
  assert.deepEqual(first!.toSorted(), second!.toSorted());
  assert.notDeepEqual(first, second);
  assert.deepEqual(planCampaign({ ...options, scenarios }), runs);
  assert.notDeepEqual(planCampaign({ ...options, seed: 8, scenarios }), runs);
});

test('a baseline with per_block has several runs in each block, each with its own trial number', () => {
  const several = { ...loadScenario('baseline'), name: 'several', per_block: 3 };
  const runs = planCampaign({
    ...options,
    scenarios: [several, loadScenario('crash'), loadScenario('pause')],
  });
  const placed = runs.filter(({ scenario }) => scenario === 'several');
  assert.ok(placed[2]!.position - placed[0]!.position > 2, 'they stand together');
  assert.deepEqual(
    placed.map(({ trial, block }) => [trial, block]),
    [1, 2, 3].map((trial) => [trial, 1]).concat([4, 5, 6].map((trial) => [trial, 2])),
  );
  assert.equal(new Set(runs.map(({ run_id }) => run_id)).size, runs.length);
});

test('a scenario with max_blocks is only in the first blocks, and so is the calibration that it needs', () => {
  const scenarios = [{ ...loadScenario('crash-leader'), max_blocks: 2 }, loadScenario('baseline-closed')];
  const runs = planCampaign({ ...options, trials: 4, scenarios });
  const blocksOf = (name: string) =>
    runs.filter(({ scenario }) => scenario === name).map(({ block }) => block);
  assert.deepEqual(blocksOf('crash-leader'), [1, 2]);
  assert.deepEqual(blocksOf('calibration'), [1, 2]);
  assert.deepEqual([...new Set(blocksOf('baseline-closed'))], [1, 2, 3, 4]);
});

test('the loads of a curve follow each other, from the lightest to the heaviest', () => {
  const curve = loadScenario('reproduce/load');
  const runs = planCampaign({ ...options, scenarios: [loadScenario('cpu-pinned'), curve] });
  for (const block of [1, 2]) {
    const all = runs.filter((run) => run.block === block);
    const first = all.findIndex(({ scenario }) => scenario === 'load');
    const loads = all.slice(first, first + curve.workers.length).map(({ workers }) => workers);
    assert.deepEqual(loads, curve.workers);
  }
});

test('a block begins with a run that needs new nodes', () => {
  const scenarios = ['baseline', 'crash', 'memory-leader'].map((name) => loadScenario(name));
  const runs = planCampaign({ ...options, trials: 5, scenarios });
  for (let block = 1; block <= 5; block++) {
    const first = runs.find((run) => run.block === block && run.scenario !== 'calibration');
    assert.equal(first!.scenario, 'memory-leader');
  }
});

test('additional runs are numbered after those of the first part of a campaign', () => {
  const crash = loadScenario('2022/crash-follower');
  const after = planCampaign({ ...options, trials: 3, scenarios: [crash] });
  const runs = planCampaign({ ...options, after, scenarios: [crash, loadScenario('2022/memory-follower')] });
  assert.deepEqual(runs.map(({ run_id, block }) => `${run_id} in block ${block}`).toSorted(), [
    'crash-follower-w09-t4 in block 4',
    'crash-follower-w09-t5 in block 5',
    'memory-follower-50MB-w09-t1 in block 4',
    'memory-follower-50MB-w09-t2 in block 5',
  ]);
  assert.deepEqual(
    runs.map(({ position }) => position),
    [4, 5, 6, 7],
  );
});

test('a percentage is a share of the duration, which is as long as the scenario needs', () => {
  const [run] = planCampaign({ ...options, scenarios: [loadScenario('2022/crash-leader')] });
  assert.equal(run!.durationS, 30);
  assert.equal(run!.faults[0]!.injectAtS, 7.5);
  assert.equal(run!.faults[0]!.liftAtS, null);
  assert.match(describePlan([run!]), /crash on the leader from 7.5 s to the end/);
});

test('all built-in scenarios are valid, and include those of 2022', () => {
  for (const name of scenarioNames()) loadScenario(name);
  for (const name of SCENARIOS_2022) assert.ok(scenarioNames().includes(name));
});

test('an error in a scenario names the field and what was expected', () => {
  const good = { title: 'a', question: 'b', workload: 'kvreadwrite', workers: 2, driver: 'follower' };
  const wrong = (change: object, message: RegExp) =>
    assert.throws(() => parseScenario(JSON.stringify({ ...good, ...change }), 'own.yml'), message);
  wrong({ workers: 'many' }, /workers: expected a number, received "many"/);
  wrong({ workers: [2, 0] }, /workers: expected at least 1, received 0/);
  wrong({ workers: 1.5 }, /workers: expected a whole number, received 1.5/);
  wrong({ title: '' }, /title: expected a text that is not empty, received ""/);
  wrong({ faults: [] }, /faults: expected a list that is not empty, received \[\]/);
  wrong({ workers: [] }, /workers: expected .*a list that is not empty, received \[\]/);
  wrong({ driver: undefined }, /driver: expected one of leader, follower, received nothing/);
  wrong({ workload: 'kvreadwrit' }, /workload: expected one of .* \(did you mean kvreadwrite\?\)/);
  wrong({ falt: {} }, /the file: .* falt \(did you mean fault\?\)/);
  const fault = (change: object) => ({ fault: { kind: 'crash', target: 'leader', inject_at: 1, ...change } });
  wrong(
    fault({ kind: 'crahs' }),
    /fault.kind: expected one of .*, received "crahs" \(did you mean crash\?\)/,
  );
  wrong(fault({ lift: 1 }), /fault: .* lift, expected kind, /);
  wrong(fault({ inject_at: '150%' }), /fault.inject_at: expected less than 100%, received "150%"/);
  wrong(
    fault({ kind: 'network-delay', severity: '50%' }),
    /fault.severity: expected a number of ms, received "50%"/,
  );
  for (const inject_at of ['-5%', 'soon', -1, null]) {
    wrong(fault({ inject_at }), /fault.inject_at: expected seconds from the start .* such as 25%, received/);
  }
  const loss = { kind: 'network-loss', severity: [10, 150] };
  wrong(fault(loss), /fault.severity: expected percent, at most 100, received 150/);
  wrong(
    { workload: 'registers', driver: undefined, client: { rate: 0 } },
    /client.rate: expected requests per second, .* such as 50%, .*received 0/,
  );
  const both = { ...loss, inject_at: '60%', lift_at: '25%' };
  wrong(fault(both), /at most 100, received 150\n.*fault.lift_at: .*60%.* received 25%/);
  const least = { kind: 'cpu-limit', severity: 0.005 };
  wrong(fault(least), /expected cpus, at least 0.01 and at most 1024, received 0.005/);
  const burners = { kind: 'cpu-contention', severity: 1.5 };
  wrong(fault(burners), /fault.severity: .* received 1.5/);
  wrong(
    { fault: { kind: 'cpu-limit', target: 'leader', inject_at: 1 } },
    /fault.severity: expected a number of cpus/,
  );
  wrong(
    { driver: 'leader', fault: { kind: 'crash', target: 'leader', inject_at: 1 } },
    /driver: expected follower/,
  );
});

test('the plan has the model of consistency if the scenario does not use the default', () => {
  const planned = (text: string) => planCampaign({ ...options, scenarios: [several(text)] }).at(-1)!;
  assert.equal(planned('consistency: serializability').consistency, 'serializability');
  assert.ok(!('consistency' in planned('')));
  assert.throws(
    () => several('consistency: serialisability'),
    /consistency: expected one of strict serializability, .* \(did you mean serializability\?\)/,
  );
  const benchmark = 'title: a\nquestion: b\nworkload: kvreadwrite\nworkers: 2\ndriver: leader\n';
  assert.throws(
    () => parseScenario(`${benchmark}consistency: none`, 'old.yml'),
    /consistency: .*kvreadwrite/,
  );
});

test('each element of a list of deadlines makes a configuration, also none', () => {
  const runs = planCampaign({ ...options, trials: 1, scenarios: [loadScenario('silent-loss-leader')] });
  const seen = runs.map(({ run_id, client }) => [client!.operation_timeout_s, run_id]).sort();
  assert.deepEqual(seen, [
    [10, 'silent-loss-leader-registers-deadline10s-w08-t1'],
    [2, 'silent-loss-leader-registers-deadline2s-w08-t1'],
    ['none', 'silent-loss-leader-registers-no-deadline-w08-t1'],
  ]);
});

test('a fault outside of the workload is refused', () => {
  const late = parseScenario(
    'title: a\nquestion: b\nworkload: kvreadwrite\nworkers: 2\ndriver: follower\nfault: { kind: crash, target: leader, inject_at: 12 }\n',
    'late.yml',
  );
  assert.throws(() => planCampaign({ ...options, scenarios: [late] }), /late: .* 12 s.* 10 s/);
  const backwards = { ...late, faults: late.faults.map((fault) => ({ ...fault, inject_at: 5, lift_at: 3 })) };
  assert.throws(
    () => planCampaign({ ...options, scenarios: [backwards] }),
    / 5 s .* 3 s: expected lift_at after inject_at/,
  );
});

const several = (text: string) =>
  parseScenario(`title: a\nquestion: b\nworkload: registers\nworkers: 2\n${text}`, 'several.yml');

test('each combination of targets, severities and lengths of several faults makes a configuration', () => {
  const scenario = several(`faults:
  - { kind: cpu-limit, target: [leader, follower], severity: [0.5, 0.1], inject_at: 5, for: [2, 10] }
  - { kind: network-loss, target: same, severity: 5, inject_at: 6, for: 1 }
client: { rate: 50, mix: [read-mostly, mixed] }
`);
  const runs = planCampaign({ ...options, trials: 1, scenarios: [scenario] });
  assert.equal(runs.length, 2 * 2 * 2 * 2);
  const long = runs.find(
    ({ run_id }) => run_id === 'several-follower-0.1cpus-10s-5percent-registers-mixed-w02-t1',
  )!;
  assert.equal(long.durationS, 25, 'as long as the fault needs');
  assert.deepEqual(long.faults, [
    { kind: 'cpu-limit', target: 'follower', severity: 0.1, unit: 'cpus', injectAtS: 5, liftAtS: 15 },
    { kind: 'network-loss', target: 'same', severity: 5, unit: 'percent', injectAtS: 6, liftAtS: 7 },
  ]);
  assert.equal(long.client!.mix, 'mixed');
  assertTells(
    describePlan([long]),
    'cpu-limit 0.1 cpus',
    'follower',
    '5 s',
    '15 s',
    'packet-loss 5 percent',
    'same node',
    '6 s',
    '7 s',
  );
});

test('a fault with flaps is as long injected as it is lifted', () => {
  const scenario = several(
    'fault: { kind: network-cut, target: leader, inject_at: 2, lift_at: 7, flaps: 3 }',
  );
  const [run] = planCampaign({ ...options, durationS: 20, scenarios: [scenario] }).filter(
    ({ calibrates }) => !calibrates,
  );
  assert.deepEqual(
    run!.faults.map(({ target, injectAtS, liftAtS }) => [target, injectAtS, liftAtS]),
    [
      ['leader', 2, 3],
      ['same', 4, 5],
      ['same', 6, 7],
    ],
  );
  assertTells(describePlan([run!]), 'network-cut', 'leader', '2 s', '7 s', '3 times');
  assert.deepEqual(faultColumns(run!.faults), {
    ...{ fault: 'network-cut', target_role: 'leader', severity: null, severity_unit: null },
    ...{ inject_at_s: 2, lift_at_s: 7, faults: faultColumns(run!.faults).faults },
  });
});

test('columns about several faults have their common values, or null', () => {
  const one = {
    kind: 'pause',
    target: 'leader',
    severity: null,
    unit: null,
    injectAtS: 3,
    liftAtS: 5,
  } as const;
  assert.equal(faultColumns([one]).faults, null);
  assert.deepEqual(faultColumns([]), {
    ...{ fault: 'none', faults: null, target_role: 'none', severity: null, severity_unit: null },
    ...{ inject_at_s: null, lift_at_s: null },
  });
  const loss = { ...one, kind: 'network-loss', severity: 5, unit: 'percent', injectAtS: 2 } as const;
  const { faults, ...columns } = faultColumns([one, { ...loss, target: 'another', liftAtS: null }]);
  assert.deepEqual(columns, {
    ...{ fault: 'pause+network-loss', target_role: 'several', severity: null, severity_unit: null },
    ...{ inject_at_s: 2, lift_at_s: null },
  });
  assert.equal(JSON.parse(faults!)[1].inject_at_s, 2);
  assert.equal(faultColumns([loss, loss]).severity, 5);
  const delay = { ...loss, kind: 'network-delay', unit: 'ms' } as const;
  assert.equal(faultColumns([loss, delay]).severity, null, '5 % and 5 ms are not the same severity');
});

test('invalid lists of faults are refused', () => {
  const wrong = (text: string, message: RegExp) => assert.throws(() => several(text), message);
  const crash = 'kind: crash, inject_at: 1';
  wrong(`fault: { ${crash}, target: same }`, /fault.target: .*same/);
  wrong(`fault: { ${crash}, target: leader, flaps: 2 }`, /fault.flaps: .*expected lift_at or a length/);
  wrong(`fault: { ${crash}, target: leader, for: 2, lift_at: 4 }`, /fault.for: .*lift_at/);
  wrong('fault: { kind: crash, target: leader, inject_at: 5%, for: 2 }', /inject_at: expected seconds/);
  wrong(
    `fault: { ${crash}, target: leader }\nfaults: [{ ${crash}, target: leader }]`,
    /expected fault or faults, received both/,
  );
  const second = (fault: string, message: RegExp) =>
    wrong(`faults: [{ ${crash}, target: leader }, { inject_at: 9, ${fault} }]`, message);
  second('kind: crahs, target: leader', /faults\[1\].kind: .*did you mean crash/);
  second('kind: crash, target: leader, lift: 9', /faults\[1\]: .* lift, expected kind, /);
  second(
    'kind: cpu-limit, target: same',
    /faults\[1\].severity: expected a number of cpus, received nothing/,
  );
  second('kind: cpu-limit, target: same, severity: half', /faults\[1\].severity: expected a number of cpus/);
});

test('only a newcomer can join, and the cluster has to have one', () => {
  const join = (target: string, nodes: string) =>
    several(`nodes: { ${nodes} }\nfault: { kind: join, target: ${target}, inject_at: 1 }`);
  assert.equal(join('newcomer', 'count: 4, newcomers: 1').faults.length, 1);
  assert.throws(() => join('newcomer', 'count: 4'), /nodes.newcomers: expected at least 1, /);
  assert.throws(
    () => join('follower', 'count: 4, newcomers: 1'),
    /fault.target: expected newcomer, .*follower/,
  );
  assert.throws(() => join('newcomer', 'newcomers: [1, 3]'), /newcomers: expected fewer than .*3 nodes/);
  assert.throws(
    () =>
      parseScenario(
        'title: a\nquestion: b\nworkload: kvreadwrite\nworkers: 2\ndriver: leader\nfault: { kind: pause, target: newcomer, inject_at: 1 }',
        'one.yml',
      ),
    /fault.target: the workload kvreadwrite has no newcomers/,
  );
});

test('a workload is long enough for all of its faults, whichever way their times are given', () => {
  const lasts = (other: string) => {
    const [run] = planCampaign({
      ...{ ...options, trials: 1 },
      scenarios: [
        several(`client: { rate: 9 }
faults:
  - { kind: pause, target: leader, inject_at: 5, for: 5 }
  - { kind: network-loss, severity: 5, target: follower, ${other} }`),
      ],
    });
    return run!.durationS;
  };
  assert.equal(lasts('inject_at: 5, lift_at: 40'), 50);
  assert.equal(lasts('inject_at: 50%'), 20);
});

test('overlapping faults that exclude each other on one node are refused, and others are described one by one', () => {
  const planned = (second: string, first = 'kind: network-delay, severity: 20') =>
    describePlan(
      planCampaign({
        ...{ ...options, trials: 1, durationS: 40 },
        scenarios: [
          several(`client: { rate: 9 }
faults:
  - { ${first}, target: leader, inject_at: 5, lift_at: 20 }
  - { ${second} }`),
        ],
      }),
    );
  const again = 'kind: network-delay, severity: 50, target: same';
  assert.throws(
    () => planned(`${again}, inject_at: 10, lift_at: 25`),
    /several: faults\[1\].* from 10 s to 25 s.* faults\[0\].* from 5 s to 20 s/,
  );
  const onLeader = 'kind: network-delay, severity: 50, target: leader, inject_at: 10, lift_at: 25';
  assert.throws(() => planned(onLeader), /network-delay from 10 s .* same node/);
  assert.throws(
    () => planned(onLeader.replace('delay, severity: 50', 'rate, severity: 1')),
    /network-rate from 10 s .* same node/,
    'one queue holds the packets of both',
  );
  assert.match(planned(onLeader.replace('leader', 'follower')), /on the leader .* on the follower from 10 s/);
  assert.match(
    planned(`kind: transfer, target: follower, inject_at: 8 }\n  - { ${onLeader}`),
    /transfer-of-leadership .*; network-delay 50 ms on the leader/,
    'which is another one since the transfer',
  );
  assertTells(
    planned(`${again}, inject_at: 25, lift_at: 30`),
    'delay 20 ms',
    'leader',
    '5 s',
    '20 s',
    'network-delay 50 ms',
    'same node',
    '25 s',
    '30 s',
  );
  assertTells(
    planned('kind: network-delay, severity: 20, target: same, inject_at: 22, lift_at: 30'),
    '5 s',
    '20 s',
    'network-delay 20 ms',
    'same node',
    '22 s',
    '30 s',
  );
  assert.throws(
    () => planned('kind: crash, target: same, inject_at: 5, lift_at: 25', 'kind: pause'),
    /crash .* faults\[0\] .*pause/,
    'in whatever order they are listed',
  );
  const pause = 'kind: pause, target: same, lift_at: 30';
  assert.throws(() => planned(`${pause}, inject_at: 10`, 'kind: crash'), /pause .* faults\[0\] .*crash/);
  assert.match(planned(`${pause}, inject_at: 20`, 'kind: crash'), /crash .*; freeze/);
  const limit = 'kind: cpu-limit, severity: 0.1';
  const restart = (liftAt: number) =>
    planned(`kind: crash, target: same, inject_at: 9, lift_at: ${liftAt}`, limit);
  assert.throws(
    () => restart(12),
    /crash .* faults\[0\] .*cpu-limit/,
    'the restarted node has no limit any more',
  );
  assert.match(restart(25), /cpu-limit .*; crash/);
  const powerCut = 'kind: power-cut, target: all, inject_at: 9, lift_at: 12';
  assert.throws(() => planned(powerCut, limit), /power-cut .* faults\[0\] .*cpu-limit/);
  assert.match(planned(powerCut, 'kind: crash'), /crash .*; power-cut/, 'it skips nodes that are down');
  const next = 'kind: crash, target: leader, inject_at: 9';
  assert.match(
    planned(next, 'kind: crash'),
    /crash on the leader .*; crash on the leader/,
    'which is another one',
  );
  assert.match(planned('kind: crash, target: same, inject_at: 9', 'kind: pause'), /freeze .*; crash/);
});

test('a billion runs are refused at once, and 10,000 are planned', () => {
  const scenarios = [loadScenario('crash-leader')];
  assert.throws(
    () => planCampaign({ ...options, scenarios, trials: 1e9 }),
    / 1000000000 runs, expected at most 100000/,
  );
  assert.equal(planCampaign({ ...options, scenarios, trials: 5000 }).length, 10_000, 'with calibrations');
});

test('busy_timeout_ms is refused for a dqlite that does not have it', () => {
  const plan = (release: string) =>
    planCampaign({ ...options, releases: [release], scenarios: [loadScenario('busy-timeout')] });
  assert.deepEqual(plan('sid').at(-1)!.nodeSettings, { busy_timeout_ms: 5000 });
  assert.throws(
    () => plan('trixie'),
    /busy-timeout: nodes.busy_timeout_ms .* go-dqlite .*trixie.* --releases sid/,
  );
});

test('a baseline is not made longer for a closed loop that loses its leader', () => {
  const scenarios = ['load', 'crash-leader', 'crash-follower'].map((name) =>
    loadScenario(`reproduce/${name}`),
  );
  const planned = planCampaign({ scenarios, releases: ['trixie'], trials: 1, durationS: 1, seed: 1 });
  const lengthOf = (name: string) => planned.find(({ run_id }) => run_id.startsWith(name))!.durationS;
  assert.ok(lengthOf('crash-leader') > 7);
  assert.equal(lengthOf('load-reads-w09'), lengthOf('crash-follower'));
});

test('a database that takes longer to recover is watched for longer, and its baseline as well', () => {
  const scenarios = [loadScenario('lost-leader/baseline'), loadScenario('lost-leader/killed')];
  const runs = planCampaign({ ...options, trials: 1, releases: ['trixie', 'etcd', 'postgres'], scenarios });
  const lengths = Object.fromEntries(
    runs.map(({ release, scenario, durationS, nodeReturn }) => [
      `${release} ${scenario}`,
      nodeReturn?.atS ?? durationS,
    ]),
  );
  assert.deepEqual(lengths, {
    'trixie baseline': 28,
    'trixie killed': 28,
    'etcd baseline': 28,
    'etcd killed': 28,
    'postgres baseline': 55,
    'postgres killed': 55,
  });
});

test('all lists of a scenario are counted before a combination is built', () => {
  const list = `[${Array.from({ length: 100 }, (_, i) => i + 1)}]`;
  const text = `title: Many
question: Which setting matters?
workload: registers
workers: [1, 2]
client: { rate: ${list}, operation_timeout_s: ${list} }
nodes: { network_latency_ms: ${list}, snapshot_threshold: ${list} }
fault: { kind: pause, target: [leader, follower], inject_at: 1, for: ${list} }`;
  const scenarios = [parseScenario(text, 'many.yml')];
  assert.throws(
    () => planCampaign({ ...options, scenarios, releases: ['trixie', 'sid'] }),
    / 160000000000 runs, expected at most 100000/,
  );
});

test('etcd-keepalive is etcd with a short probe time-out, unless a scenario has its own', () => {
  const timeoutsOf = (scenario: Scenario) =>
    ['etcd', 'etcd-keepalive'].map((release) => {
      const [run] = planCampaign({ ...options, trials: 1, releases: [release], scenarios: [scenario] });
      return run!.client!.probe_timeout_s;
    });
  assert.deepEqual(timeoutsOf(loadScenario('lost-leader/frozen')), [undefined, 3]);
  assert.deepEqual(timeoutsOf(loadScenario('lost-leader/frozen', { probe_timeout_s: '7' })), [7, 7]);
});
