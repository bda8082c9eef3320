import assert from 'node:assert/strict';
import { afterEach, beforeEach, test, vi } from 'vitest';
import { assertTells } from '../../../test/helpers/facts.js';
import { memoryStack, never } from '../../../test/helpers/fakes/memory-stack.js';
import type { Stack } from '../../model/stack.js';
import { Leaders } from './leaders.js';
import { nodeFinder } from './node-names.js';
import { becomeReady } from './readiness.js';
import { sleep } from './time.js';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const findNode = nodeFinder(
  { db1: ['10.0.0.1', 'fd00::1', 'First', 'db'], db2: ['10.0.0.2', '10.1.0.2', 'db'] },
  async (host) => (host === 'alias' ? ['10.1.0.2'] : Promise.reject(new Error('not found'))),
);

/** Says what has become of a stack after some seconds. */
async function stateAfter(seconds: number, stack: object): Promise<string> {
  let state = '';
  const set = (text: string) => {
    state = text;
  };
  becomeReady(stack as Stack, new Leaders(stack as Stack, findNode), (reason) =>
    set(`waiting: ${reason}`),
  ).then(
    () => set('ready'),
    (error) => set(`mistake: ${error.message}`),
  );
  await vi.advanceTimersByTimeAsync(1000 * seconds);
  return state;
}

test('setUp is called again after it threw or hung, and a slow call counts', async () => {
  const calls = [() => Promise.reject(new Error('no replicas yet')), never, () => sleep(15_000)];
  assert.equal(await stateAfter(27, { ...memoryStack(), setUp: () => (calls.shift() ?? never)() }), 'ready');
  assertTells(await stateAfter(60, { ...memoryStack(), setUp: never }), 'waiting:', 'setUp()', '10 s');
});

test('a bug is a mistake after some seconds, but a server that is not there yet is none', async () => {
  const throwing = (error: Error) => ({ ...memoryStack(), setUp: () => Promise.reject(error) });
  const bug = new TypeError('db.qeury is not a function');
  assert.match(await stateAfter(2, throwing(bug)), /^waiting/);
  assert.match(
    await stateAfter(6, throwing(bug)),
    /^mistake: setUp\(\) threw TypeError: db.qeury is not a function, at .*readiness.test.ts:\d+$/,
  );
  const refused = new TypeError('fetch failed', { cause: new Error('ECONNREFUSED') });
  assert.match(
    await stateAfter(80, throwing(refused)),
    /^waiting: setUp\(\) threw TypeError: fetch failed \(ECONNREFUSED\)/,
  );
});

test('all nodes must name the same node', async () => {
  const naming = (db1: unknown, db2: unknown) => ({
    ...memoryStack(),
    leader: async (node: string) => (node === 'db1' ? db1 : db2),
  });
  assert.equal(await stateAfter(1, naming('db1', '10.0.0.1:6379')), 'ready');
  assertTells(
    await stateAfter(80, naming('db2', null)),
    'waiting:',
    'leader(node)',
    "'db2' from db1",
    'null from db2',
  );
  assert.match(await stateAfter(80, naming('db1', 'db2')), /^waiting/);
  assertTells(
    await stateAfter(21, naming('8e9e05c5', '8e9e05c5')),
    'mistake:',
    "leader('db1')",
    'db1, db2',
    "'8e9e05c5'",
  );
});

test('a leader may be named in many ways', async () => {
  for (const answer of [
    'db1',
    'DB1:27017',
    'first',
    'db1.shop_default.',
    'http://db1:2379/',
    'rabbit@db1',
    '/10.0.0.1:7000',
    'fd00::1',
    '[fd00::1]:5432',
    '::ffff:10.0.0.1',
  ])
    assert.equal(await findNode(answer), 'db1', answer);
  assert.equal(await findNode('alias:80'), 'db2');
  for (const answer of ['db', 'db11', '10.0.0.11', '', 1, null])
    assert.equal(await findNode(answer), undefined);
});

test('a replica that lags, and answers with bytes, passes the trial', async () => {
  const lagging = memoryStack((store) => ({
    write: async (key, value) => void setTimeout(() => store.set(key, value), 2000),
    read: async (key) => (store.has(key) ? (Buffer.from(store.get(key)!) as never) : null),
  }));
  assert.equal(await stateAfter(7, lagging), 'ready');
});

async function warningAbout(stack: object): Promise<string | undefined> {
  const warning = becomeReady(stack as Stack, new Leaders(stack as Stack, findNode), () => {});
  await vi.advanceTimersByTimeAsync(1000);
  return warning;
}

const storeLater = (store: Map<string, string>, key: string, value: string) =>
  sleep(5).then(() => store.set(key, value));

test.for([undefined, 'none'])('a write without await gets a warning, with promises: %s', async (promises) => {
  const stack = memoryStack((store) => ({ write: async (key, value) => void storeLater(store, key, value) }));
  assertTells((await warningAbout({ ...stack, promises })) ?? '', 'without waiting', '`await`');
});

test('a write without await gets a warning, even if its client makes the next read wait for it', async () => {
  let pipeline: Promise<unknown> = Promise.resolve();
  const stack = memoryStack((store) => ({
    async write(key, value) {
      pipeline = storeLater(store, key, value);
    },
    read: (key) => pipeline.then(() => store.get(key)),
  }));
  assertTells((await warningAbout(stack)) ?? '', 'without waiting');
});

test('a write to a queue gets a warning only if it lacks an await', async () => {
  const store = new Map<string, string>();
  const queue = (write: (key: string, value: string) => Promise<unknown>) => ({
    connect: async () => ({ write }),
    survivors: async () => [...store.keys()],
  });
  const hasty = queue(async (key, value) => void storeLater(store, key, value));
  assertTells((await warningAbout(hasty)) ?? '', 'without waiting');
  assert.equal(await warningAbout(queue((key, value) => storeLater(store, key, value))), undefined);
});

test('a stale read after an awaited write gets a warning, unless the system allows it', async () => {
  const lagging = () =>
    memoryStack((store) => ({
      write: (key, value) => sleep(1).then(() => void storeLater(store, key, value)),
    }));
  assertTells((await warningAbout(lagging())) ?? '', '`await`', "promises: 'none'");
  for (const promises of ['none', 'serializability'])
    assert.equal(await warningAbout({ ...lagging(), promises }), undefined);
});

test('a write that awaits its answer, or blocks until it comes, gets no warning', async () => {
  const awaiting = memoryStack((store) => ({
    write: (key, value) => sleep(0).then(() => store.set(key, value)),
  }));
  assert.equal(await warningAbout(awaiting), undefined);
  const blocking = memoryStack((store) => ({
    async write(key, value) {
      vi.advanceTimersByTime(3);
      store.set(key, value);
    },
  }));
  assert.equal(await warningAbout(blocking), undefined);
});

test('a trial that fails is repeated with new keys', async () => {
  const stack = memoryStack((store, connection) =>
    connection > 1
      ? {}
      : { write: (key, value) => Promise.reject(new Error(`${store.set(key, value).size} timed out`)) },
  );
  assert.equal(await stateAfter(1, stack), 'ready');
});

const WRONG_DRIVERS: [string, Parameters<typeof memoryStack>[0], RegExp][] = [
  [
    'returns nothing',
    () => ({ read: async () => undefined }),
    /^mistake: read\('trial1a'\): expected '101' after write\('trial1a', '101'\), received null for 10 s$/,
  ],
  [
    'turns null into a text',
    (store) => ({ read: async (key) => String(store.get(key)) }),
    /^mistake: .*expected null for a new key, received 'undefined'/,
  ],
  [
    'returns rows',
    () => ({ read: async () => [] as never }),
    /^mistake: read\(key\): expected the value as a string.*received \[\]/,
  ],
  [
    'ignores the key',
    (store) => ({ read: async () => [...store.values()].at(-1) }),
    /^mistake: .*Each key needs a value of its own/,
  ],
  [
    'keeps only one key',
    (store) => ({ write: async (key, value) => [store.clear(), store.set(key, value)] }),
    /^mistake: .*a write of another key, received null/,
  ],
  [
    'does not overwrite',
    (store) => ({ write: async (key, value) => store.has(key) || store.set(key, value) }),
    /^mistake: .*expected '103'.*received '101'/,
  ],
  [
    'lacks write',
    () => ({ write: undefined }),
    /^mistake: connect\(\): expected an object with the functions read and write/,
  ],
  [
    'throws for a new key',
    () => ({ read: () => Promise.reject(new Error('404')) }),
    /^waiting: read\(key\) of a new key, which should give null, threw 404/,
  ],
];
for (const [name, change, expected] of WRONG_DRIVERS)
  test(`a driver that ${name} is told`, async () =>
    assert.match(await stateAfter(11, memoryStack(change)), expected));
