// These tests start the real watcher and load, but no campaign, so each takes about a second.
import assert from 'node:assert/strict';
import { existsSync, realpathSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test, vi } from 'vitest';
import { ownCluster, until } from '../../../test/helpers/clusters/own-cluster.js';
import { assertEachTells, assertTells } from '../../../test/helpers/facts.js';
import { clientSchema } from '../../model/client-settings.js';
import { type Load, stackLoadConfig } from '../../model/load.js';
import { CLIENT, CLIENT_NODE, nodeNamed } from '../../model/node.js';
import type { LoadConfig } from '../agent/config.js';
import { describeStack } from '../describe.js';
import { bundleDriver } from '../driver.js';
import { type Journal, journalPath, writeJournal } from '../parts/journal.js';
import { attach } from './cluster.js';
import { removeLeftovers } from './leftovers.js';
import { localLoad } from './load.js';
import { openSession } from './session.js';

const FAULTS = `faults: {
  stuck: { inject: async () => {}, lift: async () => { throw new Error('forbidden'); } },
  stopped: { inject: async () => stop(), lift: async () => start() },
}`;
const LOAD: Load = {
  workload: 'registers',
  workers: 1,
  durationS: 60,
  settings: clientSchema.parse({ mix: { write: 1 } }),
  ratePerS: 100,
  seed: 1,
};
const NODE = nodeNamed('a');
const openFault = (label: string) => ({ label, node: 'a', at: '2026-01-01T00:00:00Z' });

async function staging(t: TestContext, fields = 'removeKeys') {
  const store = ownCluster(t, `${FAULTS}, ${fields}`);
  vi.stubEnv('XDG_STATE_HOME', store.env['XDG_STATE_HOME']);
  const file = realpathSync(join(store.folder, 'db.ts'));
  const driver = await bundleDriver(await describeStack(file));
  const said: string[] = [];
  const say = (text: string) => void said.push(text);
  return {
    ...store,
    said,
    open: () => openSession(driver, { signal: undefined, say }),
    async attachFor(scenario: string) {
      return attach(driver, { ...LOAD, release: 'db', driver: CLIENT, scenario, load: LOAD }, say);
    },
    cleanUpAfter(left: Partial<Journal>) {
      writeJournal(journalPath('staging'), { file, prefixes: [], ...left });
      return removeLeftovers('staging', [driver], say);
    },
  };
}

test('the fault of the scenario is injected, confirmed by a new leader, and lifted', async (t) => {
  const { attachFor, calls, keys, journal, said } = await staging(
    t,
    `removeKeys, primary: async () => isDown() ? 'b' : 'a'`,
  );
  const { ownFault, signs, watchLeader, down } = await attachFor('stopped');
  let leader: string | undefined;
  const stopWatching = watchLeader?.((node) => {
    leader = node?.name;
  }, assert.ifError);
  try {
    await ownFault.inject(NODE, NODE);
    await until(() => leader === 'b');
    assert.equal((await ownFault.measure(NODE))[0]?.during, 1);
    assert.equal(await signs?.areServersBack(), false);
    await ownFault.lift(NODE);
    assert.deepEqual([await ownFault.hasEnded(NODE), await signs?.areServersBack()], [true, true]);
  } finally {
    stopWatching?.();
    await down();
  }
  assert.deepEqual([calls(), keys(), journal(), said], [['inject', 'lift'], [], null, []]);
});

test('the load tells its start, ends at a signal, and leaves its requests', async (t) => {
  const { attachFor, folder, read, keys, said } = await staging(t, '');
  const cluster = await attachFor('stopped');
  try {
    await cluster.start(CLIENT_NODE);
    await until(() => keys().some((key) => /k\d$/.test(key)));
    await cluster.signal(CLIENT_NODE, 'SIGTERM');
    assert.equal(await cluster.driver.exit, 0);
    assert.match(await cluster.log(CLIENT_NODE), /"event":"started"/);
    await cluster.driver.copyOutput(join(folder, 'out'));
    assertTells(read('out/attempts.csv'), ',write,', ',ok,');
  } finally {
    await cluster.down();
  }
  assertEachTells(said, ['stay in staging', 'removeKeys']);
});

test('the load tells for how long it has been served', async (t) => {
  const session = await (await staging(t)).open();
  const load = localLoad(session, stackLoadConfig(LOAD, []) as LoadConfig);
  t.onTestFinished(() => load.kill().then(session.close));
  load.signal('SIGTERM');
  assert.deepEqual([load.servedMs(), load.log()], [0, '']);
  const startMs = performance.now();
  load.start();
  await until(() => load.servedMs() > 100);
  assert.ok(load.servedMs() < performance.now() - startMs);
});

test('the nodes count as running, also without a leader, but can be neither measured nor controlled', async (t) => {
  const cluster = await (await staging(t, `primary: async () => isDown() ? '' : 'a'`)).attachFor('stopped');
  t.onTestFinished(() => cluster.down());
  const told: unknown[] = [];
  const stopWatching = cluster.watchLeader?.(
    (leader) => told.push(leader),
    (bug) => told.push(bug),
  );
  t.onTestFinished(() => stopWatching?.());
  await until(() => told.length === 1);
  await cluster.ownFault.inject(NODE, NODE);
  await until(() => told.length === 2);
  assert.deepEqual(told, [NODE, null]);
  assert.deepEqual(await cluster.state(NODE), { running: true, exitCode: null, killedForMemory: false });
  assert.deepEqual(
    [cluster.nodes, await cluster.usage(), await cluster.hostCpu?.()],
    [[], [], { usedNs: 0, totalNs: 0 }],
  );
  await assert.rejects(cluster.start(NODE), /cannot be controlled/);
  await assert.rejects(cluster.signal(NODE, 'SIGKILL'), /cannot be controlled/);
  assertTells((await cluster.otherLogs?.())?.get('watcher'), 'keys of this run', 'ready');
});

test('the end of a run kills its load, and tells of a fault that cannot be lifted', async (t) => {
  const { attachFor, said } = await staging(t);
  const cluster = await attachFor('stuck');
  await cluster.ownFault.inject(NODE, NODE);
  await cluster.ownFault.awaitReturn?.();
  await cluster.start(CLIENT_NODE);
  await cluster.down();
  assert.equal(await cluster.driver.exit, 1);
  assertEachTells(said, ['NOT LIFTED', 'stuck', 'forbidden']);
});

test('a watcher that ends fails the start, or the run', async (t) => {
  const early = await staging(t, 'setUp: async () => process.exit(3)');
  await assert.rejects(early.attachFor('stopped'), /exit code 3/);
  const late = await staging(t, 'faults: { exits: { inject: async () => process.exit(4) } }');
  const { ownFault, driver, down } = await late.attachFor('exits');
  await ownFault.inject(NODE, NODE);
  await assert.rejects(driver.exit.finally(down), /exit code 4/);
});

test('the fault and the keys that an earlier command has left are removed', async (t) => {
  const { cleanUpAfter, folder, keys, journal, said } = await staging(t);
  assert.deepEqual(await cleanUpAfter({}), []);
  for (const name of ['down', 'keys/old_k1', 'keys/mine']) writeFileSync(join(folder, name), '');
  assertEachTells(await cleanUpAfter({ fault: openFault('stopped') }), ['stopped', 'on a']);
  assertEachTells(await cleanUpAfter({ prefixes: ['old_'] }), ['old_']);
  assert.deepEqual([existsSync(join(folder, 'down')), keys(), journal(), said], [false, ['mine'], null, []]);
});

test('a fault that stays open stops the command, but keys that stay do not', async (t) => {
  const { cleanUpAfter, said } = await staging(
    t,
    `removeKeys: async () => { throw new Error('read-only'); }`,
  );
  await assert.rejects(cleanUpAfter({ fault: openFault('stuck') }), /NOT LIFTED.*forbidden/);
  assert.deepEqual(await cleanUpAfter({ prefixes: ['old_'] }), []);
  assertEachTells(said, ['old_', 'still in staging', 'read-only']);
});

test('what another file has left is not touched', async (t) => {
  const { cleanUpAfter, read, journal, said } = await staging(t);
  await assert.rejects(cleanUpAfter({ file: 'other.ts', fault: openFault('stopped') }), /Only other\.ts/);
  assert.deepEqual(await cleanUpAfter({ file: 'other.ts', prefixes: ['old_'] }), []);
  assertEachTells(said, ['old_', 'other.ts']);
  assert.deepEqual([read('calls'), journal()], [undefined, null]);
});
