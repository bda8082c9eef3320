import assert from 'node:assert/strict';
import { test } from 'vitest';
import { stackLoadConfig } from '../model/load.js';
import { loadScenario, parseScenario } from '../reading/read-scenario.js';
import { planCampaign } from './plan.js';
import { everyFaultScenarios, variantsOf } from './variants.js';

const options = { releases: ['trixie'], trials: 1, durationS: 10, seed: 7 };
const scenario = parseScenario(
  JSON.stringify({
    ...{ title: 'a', question: 'b', workload: 'registers', workers: 2, at_least_s: 60 },
    client: { rate: '50%', mix: 'mixed' },
    faults: [
      { kind: 'crash', target: 'leader', inject_at: 12, lift_at: 24 },
      { kind: 'pause', target: 'same', inject_at: '50%', lift_at: '75%' },
    ],
  }),
  'two.yml',
);

test('the time after which a request is late reaches the load of a stack', () => {
  const scenarios = variantsOf(loadScenario('lost-leader/killed'), { lateAfterS: 3 });
  const [run] = planCampaign({ releases: ['trixie'], trials: 1, durationS: 1, seed: 1, scenarios });
  const load = { ...(run ?? assert.fail()), settings: run?.client ?? assert.fail(), ratePerS: 1, seed: 1 };
  assert.equal(Reflect.get(stackLoadConfig(load, []), 'late_after_ms'), 3000);
});

test('a scenario runs with each workload at one rate, and only its own workload keeps its mix', () => {
  const variants = variantsOf(scenario, { workloads: ['registers', 'lists'], rate: 100, withinS: 10 });
  const runs = planCampaign({ ...options, scenarios: variants });
  assert.deepEqual(runs.map(({ run_id }) => run_id).toSorted(), ['two-lists-w02-t1', 'two-registers-w02-t1']);
  for (const { workload, client } of runs) {
    assert.equal(client!.rate, 100);
    assert.equal(client!.mix, workload === 'registers' ? 'mixed' : undefined);
  }
});

test('the faults of a scenario that takes longer are moved closer together, and others stay the same', () => {
  const [run] = planCampaign({ ...options, scenarios: variantsOf(scenario, { rate: 9, withinS: 10 }) });
  assert.equal(run!.durationS, 10);
  assert.deepEqual(
    run!.faults.map(({ injectAtS, liftAtS }) => [injectAtS, liftAtS]),
    [
      [2, 4],
      [5, 7.5],
    ],
  );
  assert.deepEqual(variantsOf(scenario, {}), [scenario]);
});

test('every-fault has each kind of loss once for each target, and no sweep', () => {
  const names = everyFaultScenarios();
  for (const name of ['crash-leader', 'pause-follower', 'rolling-restart', 'quorum-lost'])
    assert.ok(names.includes(name), name);
  for (const name of names) {
    assert.ok(!/^(sweep|settings|lists|baseline|2022)/.test(name), name);
    const variants = variantsOf(loadScenario(name), {
      ...{ workloads: ['registers', 'lists'], withinS: 10, hardest: true },
    });
    for (const run of planCampaign({ ...options, scenarios: variants }))
      assert.equal(run.durationS, 10, name);
  }
});

test('only the hardest severity is kept, whether a higher or a lower value is harder', () => {
  const hardest = (name: string) => {
    const scenarios = variantsOf(loadScenario(name), { rate: 100, hardest: true });
    return planCampaign({ ...options, scenarios }).map(({ faults }) => faults[0]!.severity);
  };
  assert.deepEqual(hardest('cpu-limit-leader'), [0.05]);
  assert.deepEqual(hardest('network-delay-leader'), [100]);
});

test('settings of the client on the command line override those of the scenario', () => {
  const { client } = loadScenario('crash-leader', {
    policy: 'lxd',
    operation_timeout_s: 'none',
    rate: '20/s',
  });
  assert.deepEqual([client!.policy, client!.operation_timeout_s, client!.rate], ['lxd-2022', 'none', 20]);
  assert.throws(() => loadScenario('crash-leader', { polcy: 'lxd' }), /polcy \(did you mean policy\?\)/);
  assert.throws(() => loadScenario('2022/baseline', { policy: 'lxd' }), /has no client settings/);
});

test('every-fault has hogs on one host only if there are several hosts', () => {
  const onOneMachine = everyFaultScenarios('compose');
  const onlyOnHosts = everyFaultScenarios('hosts').filter((name) => !onOneMachine.includes(name));
  assert.deepEqual(onlyOnHosts, ['cpu-host-follower', 'cpu-host-leader']);
});
