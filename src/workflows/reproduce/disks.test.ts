import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { describeCampaign } from '../../../collect/campaign/study-preview.js';
import { subjectsOf } from '../../../collect/campaign/subjects.js';
import type { Runtime } from '../../../collect/model/runtime.js';
import { afterFile } from '../../../test/helpers/after-file.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { draftCampaign } from '../measure.js';
import { planReproduction } from './plan.js';
import type { PlanOptions } from './plan-types.js';
import { addSwapIfNeeded, findPossible } from './set-up.js';

const folder = temporaryFolder(afterFile);

function planOf(text: string, options: PlanOptions = {}) {
  writeFileSync(join(folder, 'mine.yml'), text);
  return planReproduction([join(folder, 'mine.yml')], options, [0, 1]);
}

async function campaignOf(text: string, options?: PlanOptions) {
  const plan = await planOf(text, options);
  return draftCampaign({ ...plan.campaign(plan), name: 'test', seed: 1 }, plan.systems.stacks);
}

function writeDriver(fields: string) {
  writeFileSync(
    join(folder, 'mydb.ts'),
    `export default { name: 'mydb', nodes: ['a', 'b', 'c'], ${fields} connect: () => ({ read() {}, write() {} }) };`,
  );
  writeFileSync(
    join(folder, 'docker-compose.yml'),
    'services: { a: { image: x }, b: { image: x }, c: { image: x } }',
  );
}

test.for<[string, PlanOptions, number | undefined, string]>([
  ['trials: 1', {}, 1, '{ flush_ms: 1 }'],
  ['systems: [etcd, postgres]', {}, 1, '{ flush_ms: 1 }'],
  ['nodes: 3', {}, 1, '{ flush_ms: 1 }'],
  ['nodes: 5', {}, 1, '{ count: 5, voters: 5, flush_ms: 1 }'],
  ['client: { mix: read-mostly }', {}, 1, '{ flush_ms: 1 }'],
  ['faults: [disk-throttle]', {}, 1, '{ flush_ms: 1 }'],
  ['nodes: { flush_ms: 0 }', {}, 0, '{ flush_ms: 0 }'],
  ['nodes: { flush_ms: real }', {}, undefined, '{ flush_ms: real }'],
  ['kind: read', {}, undefined, '{ flush_ms: real }'],
  ['{ kind: read, faults: [disk-delay] }', {}, 1, '{ flush_ms: 1 }'],
  ['trials: 1', { hosts: 'hosts.yml' }, undefined, '{ flush_ms: real }'],
  ['trials: 1', { runtime: 'process' }, undefined, '{ flush_ms: real }'],
  ['faults: [disk-delay, crash]', { hosts: 'hosts.yml' }, undefined, '{ flush_ms: real }'],
])('the study "%s" with %j has the flush time %s, and stores it', async ([text, options, flushMs, nodes]) => {
  const campaign = await campaignOf(text, options);
  const file = campaign.study?.file ?? '';
  const all = [...subjectsOf(campaign), ...campaign.runs];
  assert.deepEqual([...new Set(all.map(({ nodeSettings }) => nodeSettings?.flush_ms))], [flushMs]);
  assert.ok(file.includes(`\nnodes: ${nodes}\n`), file);

  const repeated = await campaignOf(file);
  assert.deepEqual(repeated.study?.design.nodes, campaign.study?.design.nodes);
});

test('a list compares the real disk with an emulated one', async () => {
  const subjects = subjectsOf(await campaignOf('nodes: { flush_ms: [real, 2] }'));
  assert.deepEqual(
    subjects.map(({ combination, nodeSettings }) => [combination?.label, nodeSettings?.flush_ms]),
    [
      ['real disk', undefined],
      ['flush 2 ms', 2],
    ],
  );
});

test.for<[string, PlanOptions, RegExp | undefined]>([
  ['trials: 1', {}, undefined],
  ['kind: read', {}, undefined],
  ['nodes: { flush_ms: real }', { hosts: 'hosts.yml' }, undefined],
  ['nodes: { flush_ms: real }', {}, /not independent.*flush_ms: real/],
  ['faults: [disk-delay, crash]', { hosts: 'hosts.yml' }, /^disk-delay is left out/],
  ['trials: 1', { runtime: 'process' }, /not independent.*--runtime process/],
])('the plan of "%s" with %j warns of a shared disk: %s', async ([text, options, note]) => {
  const { notes } = await planOf(text, options);
  assert.match(notes.join(), note ?? /^$/);
});

test('a driver gets its own disks if it names its data folder, and otherwise no system does', async () => {
  writeDriver(`data: '/data',`);
  assert.equal((await planOf('systems: [dqlite, mydb.ts]')).hasOwnDisks, true);

  writeDriver('');
  const { hasOwnDisks, notes } = await planOf('systems: [dqlite, mydb.ts]');
  assert.equal(hasOwnDisks, false);
  assert.match(notes.join(), /not independent.*mydb.ts does not say where a node keeps its data/);
  await assert.rejects(
    campaignOf('{ systems: [mydb.ts], faults: [disk-delay] }'),
    /disk-delay does not work/,
  );
});

test('a machine that cannot make the volumes says so, and stores the real disk', async () => {
  const runtime = {
    name: 'compose',
    whyUnavailable: async (capability) => (capability === 'fuse' ? 'there is no /dev/fuse' : undefined),
  } as Runtime;
  const plan = await planOf('trials: 1');
  const possible = await findPossible(plan, runtime);
  assert.match(possible.diskNotice ?? '', /not independent.*there is no \/dev\/fuse/);
  assert.match(plan.campaign(possible).study?.file ?? '', /flush_ms: real/);
});

test('a machine without swap keeps its independent disks', async () => {
  const remoteMachines = [{ role: 'docker-vm', columns: { host_swap_bytes: 0 } }] as never;
  const plan = await planOf('trials: 1');
  const { possible } = await addSwapIfNeeded({ ...plan, remoteMachines });
  assert.equal(plan.campaign(possible).study?.design.nodes?.flush_ms, 1);
});

test('--dry-run names the disks', async () => {
  const disksOf = async (text: string, hosts?: string) =>
    /^Disks: (.*)\.$/m.exec(
      describeCampaign(await campaignOf(text, { hosts }), 2 ** 34, Boolean(hosts)),
    )?.[1];
  assert.equal(await disksOf('trials: 1'), 'independent, emulated with 1 ms per flush');
  assert.equal(await disksOf('nodes: { flush_ms: real }'), 'one real disk for all nodes');
  assert.equal(await disksOf('trials: 1', 'hosts.yml'), 'real, one on each host');
});

test('a study that was begun on the real disk is only continued there', async () => {
  const { study } = await campaignOf('nodes: { flush_ms: real }');
  const resume = async (text: string) => {
    const plan = await planOf(text);
    return plan.campaign(plan, { study: JSON.parse(JSON.stringify(study)), folder: 'mine' });
  };
  await assert.rejects(resume('trials: 5'), /begun with nodes.flush_ms: real, and would now have 1/);
  assert.equal((await resume('{ trials: 5, nodes: { flush_ms: real } }')).study?.trials, 5);
});

const scenario = (fault: string) => `workload: registers
workers: 4
nodes: { flush_ms: real }
fault: { kind: ${fault}, target: leader, severity: 10, inject_at: 2 }`;

test('a scenario may state the real disk, which is its default', async () => {
  const { runs } = await campaignOf(scenario('network-delay'));
  assert.deepEqual([...new Set(runs.map(({ nodeSettings }) => nodeSettings?.flush_ms))], [undefined]);
});

test.for([
  'nodes: { flush_ms: real }\nfaults: [disk-delay]',
  'nodes: { flush_ms: [1, real] }\ndqlite: { read_faults: [disk-delay] }',
  scenario('disk-delay'),
])('disk-delay on the real disk is refused in %j', async (text) => {
  await assert.rejects(planOf(text), /disk-delay cannot delay the real disk/);
});
