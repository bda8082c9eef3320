import assert from 'node:assert/strict';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { clientConfig, requestRateOf } from '../model/load.js';
import { isComparable } from '../model/planned-run.js';
import { planCampaign } from '../planning/plan.js';
import { loadScenario, parseScenario, scenarioNames } from '../reading/read-scenario.js';
import { readCapacity } from './calibration.js';

const options = { releases: ['trixie'], trials: 2, durationS: 20, seed: 1 };
const own = (text: string) => parseScenario(`title: a\nquestion: b\nworkers: 3\n${text}`, 'own.yml');

test('each block begins with one calibration for all runs that only differ in their rate', () => {
  const scenarios = ['baseline', 'capacity', 'crash-leader-short-timeouts', 'lists-baseline'].map((one) =>
    loadScenario(one),
  );
  const runs = planCampaign({ ...options, scenarios });
  for (const block of [1, 2]) {
    const names = runs.filter((run) => run.block === block).map(({ run_id }) => run_id);
    assert.deepEqual(names.slice(0, 2), [`calibration-registers-t${block}`, `calibration-lists-2-t${block}`]);
    assert.equal(names.length, 2 + 1 + 6 + 1 + 1);
    assert.ok(names.includes(`capacity-registers-120pct-w08-t${block}`));
  }
  const absolute = planCampaign({
    ...options,
    scenarios: [own('workload: registers\nclient: { rate: 50 }')],
  });
  assert.deepEqual(
    absolute.map(({ run_id }) => run_id),
    ['own-registers-w03-t1', 'own-registers-w03-t2'],
  );
});

test('a calibration does not read after its workload, because these reads would count as capacity', () => {
  const scenario = own('workload: registers\nclient: { rate: 50%, final_reads: true }');
  const [calibration, run] = planCampaign({ ...options, scenarios: [scenario] });
  assert.deepEqual([calibration!.client!.final_reads, run!.client!.final_reads], [undefined, true]);
});

test('a rate in per cent is a share of the capacity that was measured in the same block', async (context) => {
  const folder = temporaryFolder(context);
  const runs = planCampaign({ ...options, scenarios: [loadScenario('baseline')] });
  const results = join(folder, 'calibration-registers-t2', 'results');
  await mkdir(results, { recursive: true });
  const summary = { started_ns: 1e9, ended_ns: 11e9, totals: { ok: 4000 } };
  await writeFile(join(results, 'client.json'), JSON.stringify(summary));
  const [first, second] = runs.filter((run) => !run.calibrates);
  assert.equal(await readCapacity(second!, runs, folder), 400);
  assert.equal(requestRateOf(second!.client!, 400), 200);
  await assertUserError(
    readCapacity(first!, runs, folder),
    /baseline-registers-w08-t1 needs the capacity that calibration-registers-t1/,
  );
});

test('a named mix means requests to lists if the workload is lists', () => {
  const mixOf = (workload: 'lists' | 'registers') => {
    const { client: settings } = own(`workload: ${workload}\nclient: { rate: 5, mix: read-mostly }`);
    const load = {
      workload,
      settings: { ...settings!, rate: 5, mix: 'read-mostly' as const },
      workers: 3,
      durationS: 9,
      ratePerS: 5,
      seed: 1,
    };
    return (clientConfig(load as never, ['a:1']) as { mix: object }).mix;
  };
  assert.deepEqual(mixOf('registers'), { read: 0.95, write: 0.05 });
  assert.deepEqual(mixOf('lists'), { 'read-list': 0.95, append: 0.05 });
});

test('the client’s configuration has the settings of the scenario', () => {
  const { client } = own(
    'workload: registers\nclient: { zipf: 1.1, returning: true, probe_timeout_s: 0.25, attempt_timeout_s: 0.5, tcp_user_timeout_s: 30, policy: lxd }',
  );
  const config = clientConfig(
    {
      workload: 'registers',
      settings: { ...client!, rate: 40, mix: 'mixed', operation_timeout_s: 'none' },
      workers: 3,
      durationS: 2.5,
      ratePerS: 40,
      seed: 7,
    },
    ['a:1', 'b:2'],
  );
  assert.deepEqual(config, {
    addresses: ['a:1', 'b:2'],
    seed: 7,
    duration_ms: 2500,
    drain_ms: 15_000,
    connections: 3,
    remember_leader: undefined,
    arrivals: { kind: 'open', rate_per_s: 40, spacing: 'poisson', in_flight: 10_000 },
    keys: { count: 10, distribution: 'zipf', exponent: 1.1 },
    mix: { read: 0.5, write: 0.5 },
    value_bytes: { min: 0, max: 0 },
    returning: true,
    policy: { name: 'lxd-2022' },
    timeouts: { dial_ms: 0, tcp_user_ms: 30_000, probe_ms: 250, attempt_ms: 500, operation_ms: 0 },
  });
});

test('the driver and the client’s settings have to fit the workload', () => {
  const wrong = (text: string, message: RegExp) => assert.throws(() => own(text), message);
  wrong('workload: registers\ndriver: leader', /driver: .*registers.* received leader/);
  wrong('workload: kvreadwrite\ndriver: leader\nclient: {}', /client: .*kvreadwrite/);
  wrong('workload: registers\nclient: { rate: 0 }', /rate/);
  wrong('workload: registers\nclient: { polcy: bare }', /polcy \(did you mean policy\?\)/);
  const mix = (text: string, message: RegExp) =>
    wrong(`workload: registers\nclient: { mix: ${text} }`, message);
  mix('{ reads: 90 }', /client.mix: .* reads \(did you mean read\?/);
  mix('{ read: most }', /client.mix.read: expected a number, received "most"/);
  const names =
    /client.mix: expected one of read-mostly, .* received "readmostly" \(did you mean read-mostly/;
  for (const text of ['readmostly', '[mixed, readmostly]']) mix(text, names);
  assert.equal(own('workload: lists').driver, 'client');
});

test('all scenarios of lost-leader/ verify their writes, and can be compared with their baseline', () => {
  const names = scenarioNames().filter((name) => name.startsWith('lost-leader/'));
  const runs = planCampaign({ ...options, trials: 1, scenarios: names.map((name) => loadScenario(name)) });
  for (const run of runs) {
    const config = clientConfig({ ...run, settings: run.client!, ratePerS: 50, seed: 1 }, []);
    assert.match(JSON.stringify(config), /"final_reads":true.*"fresh":true/, run.scenario);
  }
  const baseline = runs.find(({ faults }) => faults.length === 0)!;
  const others = runs.filter((run) => !isComparable(run, baseline)).map(({ scenario }) => scenario);
  assert.deepEqual(others.sort(), ['cut-off-long', 'host-gone'], 'these have another rate, or other nodes');
});
