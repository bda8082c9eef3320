import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { needsOf } from '../../../collect/campaign/campaign.js';
import { lowerCrashRate } from '../../../collect/campaign/crash-rate.js';
import { faultsOfStudy } from '../../../collect/campaign/study-columns.js';
import { describeCampaign } from '../../../collect/campaign/study-preview.js';
import { subjectsOf } from '../../../collect/campaign/subjects.js';
import { systemOf } from '../../../collect/model/system.js';
import { afterFile } from '../../../test/helpers/after-file.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../../common/paths.js';
import { draftCampaign } from '../measure.js';
import { planReproduction } from './plan.js';

const path = join(temporaryFolder(afterFile), 'mine.yml');

function planOf(text: string) {
  writeFileSync(path, text);
  return planReproduction([path], {}, [4, 6, 5, 7]);
}

async function campaignOf(text: string) {
  const plan = await planOf(text);
  return draftCampaign({ ...plan.campaign(plan), name: 'test', seed: 1 }, {});
}

const previewOf = async (text: string) => describeCampaign(await campaignOf(text), 8e9);

test.for([
  [
    '{ kind: network-delay, target: follower, severity: [10, 0.1 s] }',
    ['network-delay-follower-10', 'network-delay-follower-100'],
  ],
  ['{ kind: memory-limit, target: leader, severity: 25% }', ['memory-leader-25pct']],
  ['{ kind: cpu-limit }', ['cpu-limit-leader-0.1', 'cpu-limit-follower-0.1']],
  ['{ kind: cpu-limit, target: leader }, cpu-limit', ['cpu-limit-leader-0.1', 'cpu-limit-follower-0.1']],
  ['{ kind: disk-slow, target: follower }', ['disk-slow-follower-20', 'disk-slow-follower-0.001']],
  [
    '{ kind: cpu-contention-pinned, target: follower, severity: 2 }',
    ['cpu-contention-pinned-follower-2hogs'],
  ],
] as const)('the fault %s', async ([fault, expected]) => {
  const runs = faultsOfStudy(await campaignOf(`faults: [${fault}]`)).filter((run) => run.faults.length > 0);
  assert.deepEqual(
    runs.map((run) => run.run_id.replace('-w09-t1', '')),
    expected,
  );
});

test('each role that pinned hogs hit has one of the study’s CPUs', async () => {
  assert.match(await previewOf('faults: [cpu-contention-pinned]'), /leader on CPU 4 .*, follower on CPU 6 /);
  assert.match(
    await previewOf('cpus: 3\nfaults: [{ kind: cpu-contention-pinned, target: follower }]'),
    /voters, follower on CPU 4 \(also in the baseline\), the rest on CPUs 6,5:/,
  );
});

test.for([
  [
    'nodes: [3, 5]',
    { 'dqlite, 3 nodes': { count: 3, voters: 3 }, 'dqlite, 5 nodes': { count: 5, voters: 5 } },
  ],
  [
    'nodes: { count: 5, voters: [3, 5] }',
    { 'dqlite, 3 voters': { count: 5, voters: 3 }, 'dqlite, 5 voters': { count: 5, voters: 5 } },
  ],
  [
    'nodes: { network_latency_ms: [5, 50] }',
    {
      'dqlite, network latency 5 ms': { network_latency_ms: 5 },
      'dqlite, network latency 50 ms': { network_latency_ms: 50 },
    },
  ],
  ['nodes: { count: [5] }', { dqlite: { count: 5, voters: 5 } }],
  [
    'nodes: { count: [3, 5], voters: 3 }',
    { 'dqlite, 3 nodes': { count: 3, voters: 3 }, 'dqlite, 5 nodes, 3 voters': { count: 5, voters: 3 } },
  ],
  ['nodes: { snapshot_threshold: [512] }', { dqlite: { snapshot_threshold: 512 } }],
] as const)('%s sets the nodes of the baseline, the faults and the crash', async ([text, expected]) => {
  const campaign = await campaignOf(text);
  const withDisks = Object.entries(expected).map(([label, nodes]) => [label, { ...nodes, flush_ms: 1 }]);
  for (const runs of [faultsOfStudy(campaign), campaign.runs])
    assert.deepEqual(
      Object.fromEntries(runs.map((run) => [systemOf(run).label, run.nodeSettings])),
      Object.fromEntries(withDisks),
    );
});

test('lists of mixes and value sizes give each combination, also in the crash', async () => {
  const campaign = await campaignOf(
    'client: { mix: [read-mostly, { write: 1 }], value_bytes: [100, 10000] }',
  );
  for (const runs of [faultsOfStudy(campaign), campaign.runs]) {
    const loads = runs.map((run) => [systemOf(run).label, [run.client?.mix, run.client?.value_bytes]]);
    assert.deepEqual(Object.fromEntries(loads), {
      'dqlite, 95% reads, 100-byte values': [{ read: 0.95, write: 0.05 }, 100],
      'dqlite, 95% reads, 10,000-byte values': [{ read: 0.95, write: 0.05 }, 10_000],
      'dqlite, 0% reads, 100-byte values': [{ read: 0, write: 1 }, 100],
      'dqlite, 0% reads, 10,000-byte values': [{ read: 0, write: 1 }, 10_000],
    });
    assert.equal(new Set(runs.map((run) => run.run_id)).size, runs.length);
  }
});

test('a study is not continued with another list', async () => {
  const { study } = await campaignOf('nodes: [3, 5]');
  const resume = async (text: string) => {
    const plan = await planOf(text);
    return plan.campaign(plan, { study: JSON.parse(JSON.stringify(study)), folder: 'mine' });
  };
  await resume('nodes: [3, 5]\ntrials: 9');
  await assert.rejects(resume('nodes: [3, 7]'), /another value of a list/);
});

test('without the crash, the systems are still prepared and measured', async () => {
  const campaign = await campaignOf('systems: [dqlite, etcd]\ncrash: false');
  assert.deepEqual(campaign.runs, []);
  assert.deepEqual(needsOf(campaign).releases, ['trixie', 'etcd']);
  assert.deepEqual([...needsOf(campaign).workloads], ['registers']);
  assert.equal(subjectsOf(campaign).length, 2);
});

test.for([
  ['', 653, 160],
  ['', 1300, 1000],
  ['crash: { client: { rate: 1000 } }', 653, 1000],
] as const)(
  'with "%s" and a capacity of %i, the crash has %i requests/s',
  async ([crash, capacity, rate]) => {
    const campaign = await campaignOf(`nodes: [3, 5]\n${crash}`);
    const note = await lowerCrashRate(campaign, subjectsOf(campaign)[1]!, async () => capacity);
    const rates = Object.fromEntries(campaign.runs.map((run) => [run.nodeSettings?.count, run.client?.rate]));
    assert.deepEqual(rates, { 3: 1000, 5: rate });
    assert.equal(note?.includes('gets 160 instead of 1000') ?? false, rate === 160);
  },
);

test('the plan says how many nodes vote', async () => {
  const text = 'nodes: { count: 5, snapshot_threshold: 512 }';
  assert.match(await previewOf(text), /5 nodes, 3 voters:/);
  assert.match((await planOf(text)).notes.join(), /only 3 of the 5 nodes are voters/);
  assert.match(await previewOf('nodes: 5'), /5 nodes, 5 voters:/);
  assert.deepEqual((await planOf('nodes: 5')).notes, []);
});

test('the announced time counts the keys, unless they are not preloaded', async () => {
  const minutesOf = async (fields: string) =>
    Number(/Time: about (\d+) min/.exec(await previewOf(`systems: [etcd]\nkind: write\n${fields}`))?.[1]);
  const few = await minutesOf('client: { keys: 10 }');
  assert.ok((await minutesOf('client: { keys: 200000 }')) > 2 * few);
  assert.equal(await minutesOf('client: { keys: 200000 }\npreload: false'), few);
});

test.for([
  ['faults: [{ kind: crash, target: leader }]', /crash on the leader causes an outage/],
  ['faults: [{ kind: cpu-contention, target: follower }]', /hits all nodes.*cpu-contention-pinned/],
  ['faults: [{ kind: cpu-limit, target: folower }]', /faults\[0\].target.*did you mean follower/],
  ['faults: [{ kind: cpu-limit, taget: leader }]', /unknown field taget \(did you mean target\?\)/],
  ['faults: [{ kind: network-delay, severity: 50% }]', /expected a positive number of ms/],
  ['nodes: [3, 4]', /expected 3, 5, 7 or 9.*received 4/],
  ['nodes: { count: [3, 5], voters: 5 }', /voters: expected at most nodes.count \(3\)/],
  ['client: { value_bytes: [5, 5] }', /5-byte values would be measured twice/],
  [
    'client: { value_bytes: [1, 2] }\ncrash: { client: { value_bytes: 0 } }',
    /crash.client.value_bytes: leave it out/,
  ],
  [
    'client: { value_bytes: [1, 2, 3, 4, 5, 6] }\nnodes: { tcp_retries2: [1, 2, 3, 4, 5, 6] }',
    /36 combinations/,
  ],
  [
    'systems: [postgres]\nnodes: [3, 5]\ncrash: false',
    /run:\n +nodes: 5 does not work with PostgreSQL, which has 3 nodes: .*PostgreSQL$/,
  ],
  ['preload: false', /needs kind: write/],
  ['preload: false\nclient: { mix: mixed }', /needs kind: write/],
] as const)('%s is refused', async ([text, message]) => {
  await assert.rejects(campaignOf(text), message);
});

test.for([
  'client: { rate: 100 }',
  'client: { arrivals: open }',
  'faults: [[cpu-limit, network-delay]]',
  'faults: [cpu-limit:0.1+network-delay]',
  'faults: [{ kind: [cpu-limit, network-delay] }]',
  'faults: [{ kind: cpu-limit, inject_at: 5 }]',
])('%s points to a scenario', async (text) => {
  const message = await campaignOf(text).then(String, (error) => error.message);
  const [, example = 'none'] = /give it a workload, as in (\S+)/.exec(message) ?? [];
  assert.ok(existsSync(packagePath(example)), message);
});
