import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { openShell } from '../docker/network-shell.js';
import { Cgroups } from './cgroups.js';

/** A folder stands for the control group. Its name needs quotes in a shell. */
async function groupWith(t: TestContext, version: 1 | 2, files: Record<string, string>) {
  const folder = join(temporaryFolder(t), "a node's $group");
  mkdirSync(folder);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), `${text}\n`);
  const shell = await openShell('sh', []);
  t.onTestFinished(shell.close);
  const values = () => Object.keys(files).map((name) => readFileSync(join(folder, name), 'utf8').trim());
  return { cgroups: new Cgroups(shell.runBuffered, version), group: () => folder, values };
}

test('a quarter of a core is 25 ms in every 100 ms, and the lift gives a node its own limit back', async (t) => {
  const v2 = await groupWith(t, 2, { 'cpu.max': '75000 50000' });
  const v1 = await groupWith(t, 1, { 'cpu.cfs_period_us': '50000', 'cpu.cfs_quota_us': '75000' });
  for (const { cgroups, group } of [v1, v2]) await cgroups.limitCpu(group, 0.5);
  for (const { cgroups, group } of [v1, v2]) await cgroups.limitCpu(group, 0.25);
  assert.deepEqual([v2.values(), v1.values()], [['25000 100000'], ['100000', '25000']]);
  for (const { cgroups, group } of [v1, v2]) await cgroups.limitCpu(group, null);
  assert.deepEqual([v2.values(), v1.values()], [['75000 50000'], ['50000', '75000']]);
});

test.for([
  [1, 'freezer.state', 'FROZEN', true],
  [1, 'freezer.state', 'FREEZING', false],
  [2, 'cgroup.events', 'populated 1\nfrozen 1', true],
  [2, 'cgroup.events', 'populated 1\nfrozen 0', false],
] as const)('in cgroup v%i, %s with %j means frozen: %s', async ([version, file, text, expected], t) => {
  const { cgroups, group } = await groupWith(t, version, { [file]: text });
  assert.equal(
    cgroups.isFrozen(group, (path) => readFileSync(path, 'utf8')),
    expected,
  );
});

test('a node may swap four times its memory limit', async (t) => {
  const v2 = await groupWith(t, 2, { 'memory.max': 'max', 'memory.swap.max': '0' });
  // cgroup v1 limits memory and swap together
  const v1 = await groupWith(t, 1, { 'memory.limit_in_bytes': '900', 'memory.memsw.limit_in_bytes': '1800' });
  for (const { cgroups, group } of [v1, v2]) await cgroups.limitMemory(group, 100);
  assert.deepEqual(
    [v2.values(), v1.values()],
    [
      ['100', '400'],
      ['100', '500'],
    ],
  );
  for (const { cgroups, group } of [v1, v2]) await cgroups.limitMemory(group, null);
  assert.deepEqual(
    [v2.values(), v1.values()],
    [
      ['max', '0'],
      ['900', '1800'],
    ],
  );
});

test('a kernel that cannot limit swap gets only the limit on memory', async (t) => {
  const { cgroups, group, values } = await groupWith(t, 2, { 'memory.max': 'max' });
  await cgroups.limitMemory(group, 100);
  assert.deepEqual(values(), ['100']);
  assert.throws(() => readFileSync(join(group(), 'memory.swap.max')), { code: 'ENOENT' });
});

test('a node that had no list of cores gets all of them back', async (t) => {
  const { cgroups, group, values } = await groupWith(t, 2, { 'cpuset.cpus': '' });
  await cgroups.pin(group, 2, 4);
  assert.deepEqual(values(), ['2']);
  await cgroups.pin(group, null, 4);
  assert.deepEqual(values(), ['0-3']);
});

test('a limit on a node that has ended needs no lift', async (t) => {
  const { cgroups, group } = await groupWith(t, 2, { 'memory.max': 'max' });
  await cgroups.limitMemory(group, 100);
  rmSync(group(), { recursive: true });
  await assert.doesNotReject(cgroups.limitMemory(group, null));
});

test('a limit that the kernel refuses is an error that says what to do', async (t) => {
  const { cgroups, group } = await groupWith(t, 2, {});
  for (const name of ['memory.max', 'cpu.max']) mkdirSync(join(group(), name));
  await assert.rejects(cgroups.limitMemory(group, 100), /limit of 100 bytes.*--swap/);
  await assert.rejects(cgroups.limitCpu(group, 1), /refused to set .*cpu\.max to 100000 100000/);
});

test.for([
  [2, 'limitCpu', 'cpu.max', 'max 100000'],
  [2, 'limitMemory', 'memory.max', 'max'],
  [1, 'limitCpu', 'cpu.cfs_quota_us', '-1'],
  [1, 'limitMemory', 'memory.limit_in_bytes', '9223372036854771712'],
] as const)(
  'with cgroup v%i, the lift of %s says whether the limit had been removed',
  async ([version, method, file, unlimited], t) => {
    const { cgroups, group } = await groupWith(t, version, { [file]: unlimited });
    await cgroups[method](group, 1);
    assert.equal(await cgroups[method](group, null), false);
    await cgroups[method](group, 1);
    writeFileSync(join(group(), file), `${unlimited}\n`);
    assert.equal(await cgroups[method](group, null), true);
  },
);

test.for([
  [2, { 'cpu.max': '4500 10000' }],
  [1, { 'cpu.cfs_period_us': '10000', 'cpu.cfs_quota_us': '4500' }],
] as const)(
  'with cgroup v%i, a limit that was reset to the node’s budget counts as removed',
  async ([version, budget], t) => {
    const { cgroups, group, values } = await groupWith(t, version, budget);
    await cgroups.limitCpu(group, 0.1);
    assert.equal(await cgroups.limitCpu(group, null), false);
    await cgroups.limitCpu(group, 0.1);
    for (const [file, value] of Object.entries(budget)) writeFileSync(join(group(), file), `${value}\n`);
    assert.equal(await cgroups.limitCpu(group, null), true);
    // a second lift has no former value to restore
    await cgroups.limitCpu(group, null);
    assert.deepEqual(values(), Object.values(budget));
  },
);
