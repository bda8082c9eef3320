import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { parse } from 'csv-parse/sync';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { loadConfig, memoryStack, never, runInProcess } from '../../../test/helpers/fakes/memory-stack.js';
import type { Stack } from '../../model/stack.js';
import type { LoadConfig } from './config.js';
import { Generator, schedule } from './generate.js';
import type { LoadSurroundings } from './load.js';
import { withKeyPrefix } from './prefix.js';
import { sleep } from './time.js';

type Row = Record<
  'client' | 'op' | 'key' | 'argument' | 'result' | 'intended_ns' | 'done_ns' | 'outcome' | 'error',
  string
>;

async function load(
  t: TestContext,
  stack: Stack,
  config: LoadConfig,
  surroundings?: Partial<LoadSurroundings>,
) {
  const files = await runInProcess(stack, config, temporaryFolder(t), surroundings);
  const rows: Row[] = parse(files['attempts.csv'], { columns: true, comment: '#' });
  const report = JSON.parse(files['client.json']);
  const finalRows = rows.filter(
    (row) => Number(row.intended_ns) >= report.started_ns + config.duration_ms * 1e6,
  );
  return { rows, finalRows, report, text: files['attempts.csv'] };
}

const VERIFY = { final_reads: true, fresh_keys: true, mix: { write: 1 } };

test('an open loop sends every request of its schedule, and reads what was written', async (t) => {
  const stack = memoryStack();
  const events: object[] = [];
  const config = loadConfig({ settings: { value_bytes: 8 } });
  const { rows, report, text } = await load(t, stack, config, { announce: (event) => events.push(event) });
  assert.deepEqual(report.totals, { offered: 100, ok: 100, fail: 0, unknown: 0, dropped: 0 });
  assert.match(text, /\n#flushed,\d+,100,100\n$/);
  const values = new Map<string, string>();
  for (const [i, { op, key, argument, result, intended_ns }] of rows.entries()) {
    assert.ok(Math.abs(Number(intended_ns) - report.started_ns - i * 1e6) <= 1);
    if (op === 'write') values.set(key, argument);
    else assert.equal(result, values.get(key) ?? 'null');
  }
  assert.match(stack.store.get('k3')!, new RegExp(`^${values.get('3')}_[a-z]{7}$`));
  assert.deepEqual(events[0], { event: 'started', started_ns: report.started_ns, anchor: report.anchor });
});

test('a driver that blocks the process shows in the lag', async (t) => {
  const block = async () => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 3);
  const { report } = await load(
    t,
    memoryStack(() => ({ read: block, write: block })),
    loadConfig(),
  );
  const { median, p99, max } = report.dispatch_lag_ns;
  assert.ok(median > 90e6 && p99 > 190e6 && max > 190e6, JSON.stringify(report.dispatch_lag_ns));
});

test.for([
  ['read', 'not answered by its deadline'],
  ['write', 'not answered by the end of the run'],
] as const)('a %s that hangs is unknown, and keeps its place', async ([kind, text], t) => {
  const config = {
    ...loadConfig({ settings: { operation_timeout_s: 0.01, mix: { [kind]: 1 } } }),
    drain_ms: 50,
  };
  const arrivals = { kind: 'open', rate_per_s: 1000, spacing: 'uniform', in_flight: 5 } as const;
  const { rows, report } = await load(
    t,
    memoryStack(() => ({ read: never, write: never })),
    { ...config, arrivals },
  );
  assert.deepEqual(report.totals, { offered: 100, ok: 0, fail: 0, unknown: 5, dropped: 95 });
  assert.deepEqual(
    rows
      .filter(({ outcome }) => outcome === 'unknown')
      .map(({ client, done_ns, error }) => [client, done_ns, error]),
    ['0', '1', '2', '3', '4'].map((client) => [client, '', text]),
  );
});

test('without a deadline, the workers of a closed loop wait until the drain is over', async (t) => {
  const config = {
    ...loadConfig({ ratePerS: null, durationS: 0.5, settings: { operation_timeout_s: 'none' } }),
    drain_ms: 20,
  };
  const { rows, report } = await load(
    t,
    memoryStack(() => ({ write: never })),
    config,
  );
  const errors = rows.filter(({ op }) => op === 'write').map(({ error }) => error);
  assert.deepEqual(errors, Array(4).fill('not answered by the end of the run'));
  assert.equal(report.dispatch_lag_ns, undefined);
});

test('a write that is acknowledged late is ok at its true time, and a later read checks it', async (t) => {
  const moments = new EventEmitter();
  const settled = sleep(600);
  // the store drops the writes 1 to 3, and acknowledges them after their deadline, while the cluster settles, and after the key has been read
  const acknowledgements = [() => sleep(60), () => settled, () => once(moments, 'reading')];
  const acknowledgedAt: number[] = [];
  const stack = memoryStack((store) => ({
    async write(key, value) {
      const index = Number(value) - 1;
      await (acknowledgements[index]?.() ?? store.set(key, value));
      acknowledgedAt[index] = performance.now();
    },
    async read(key) {
      await sleep(1);
      if (key === 'k29') moments.emit('reading');
      return store.get(key);
    },
  }));
  const settings = { ...VERIFY, keys: 10, operation_timeout_s: 0.02 };
  const config = { ...loadConfig({ settings }), drain_ms: 100, final_catch_up_ms: 0 };
  const { rows } = await load(t, stack, config, { settled });
  for (const i of [0, 1, 2]) {
    const write = rows.find(({ argument }) => argument === String(i + 1))!;
    const lastRead = rows.findLast(({ op, key }) => op === 'read' && key === write.key)!;
    assert.deepEqual([write.outcome, lastRead.result], ['ok', 'null']);
    assert.ok(Number(write.done_ns) / 1e6 >= acknowledgedAt[i]!);
    assert.ok(Number(lastRead.intended_ns) > Number(write.done_ns), `write ${i + 1}`);
  }
});

test('the worker of a closed loop moves on at the deadline of a write', async (t) => {
  const settings = { operation_timeout_s: 0.01, mix: { write: 1 } };
  const config = loadConfig({ ratePerS: null, workers: 1, durationS: 0.5, settings });
  const { report } = await load(
    t,
    memoryStack(() => ({ write: () => sleep(600) })),
    config,
  );
  assert.ok(
    report.totals.ok > 1 && report.totals.ok === report.totals.offered,
    JSON.stringify(report.totals),
  );
});

test('the load begins after a healthy time, whose requests are not recorded', async (t) => {
  let [calls, failedAt] = [0, 0];
  const stack = memoryStack((store) => ({
    async write(key, value) {
      if (![1, 3].includes(++calls)) return store.set(key, value);
      failedAt = performance.now();
      throw new Error('warming up');
    },
  }));
  const config = { ...loadConfig(), warm_up: { healthy_ms: 300, timeout_ms: 60_000 } };
  const { report } = await load(t, stack, config);
  assert.ok(calls > 3 && report.started_ns / 1e6 >= failedAt + 300);
  assert.deepEqual(report.totals, { offered: 100, ok: 100, fail: 0, unknown: 0, dropped: 0 });
});

test('steady errors keep the load from a cluster that the user runs, but not from a copy', async (t) => {
  let calls = 0;
  const stack = memoryStack((store) => ({
    write: async (key, value) =>
      ++calls % 3 === 0 ? Promise.reject(new Error('conflict')) : store.set(key, value),
  }));
  const config = { ...loadConfig(), warm_up: { healthy_ms: 60_000, timeout_ms: 200 } };
  assert.equal((await load(t, stack, config)).report.totals.offered, 100);
  await assert.rejects(
    load(t, withKeyPrefix(Object.assign(stack, { cluster: 'staging' }), 'run-'), config),
    /no fault was injected/,
  );
});

test.for([
  ['refuses', () => Promise.reject(new Error('no backend')), /no fault was injected.*"no backend".*setUp/],
  ['hangs', never, /no fault was injected.*"not answered within 1 s"/],
] as const)('a load does not begin on a stack that %s', async ([, read, message], t) => {
  const config = { ...loadConfig(), warm_up: { healthy_ms: 100, timeout_ms: 200 } };
  const announce = () => assert.fail('the load has begun');
  await assert.rejects(
    load(
      t,
      memoryStack(() => ({ read })),
      config,
      { announce },
    ),
    message,
  );
});

test('an error is unknown, is not retried, and becomes one line without secrets', async (t) => {
  let calls = 0;
  const write = () => {
    calls++;
    throw new Error('#1 "hunter22",\r\nrefused', { cause: new AggregateError([new RangeError('closed')]) });
  };
  const redact = (text: string) => text.replaceAll('hunter22', '…');
  const { rows } = await load(
    t,
    memoryStack(() => ({ write })),
    loadConfig({ settings: { mix: { write: 1 } } }),
    { redact },
  );
  assert.equal(calls, 100);
  assert.deepEqual(
    [rows[0]!.outcome, rows[0]!.error],
    ['unknown', '#1 "…", refused (AggregateError (RangeError: closed))'],
  );
});

test('bytes and numbers are values, a foreign text is kept, and an object is told', async (t) => {
  const answers: unknown[] = [Buffer.from('7'), 8, 9n, undefined, 'a,"b"', { value: '7' }];
  const stack = memoryStack(() => ({ read: async () => answers.shift() as string }));
  const { rows } = await load(t, stack, loadConfig({ settings: { mix: { read: 1 } } }));
  assert.deepEqual(
    rows.slice(0, 5).map(({ result }) => result),
    ['7', '8', '9', 'null', JSON.stringify('a,"b"')],
  );
  assert.match(rows[5]!.error, /expected the value as a string.*received { value: '7' }/);
});

test('a stop ends the load early, with complete files', async (t) => {
  const stop = new AbortController();
  const stack = memoryStack((store) => ({
    write: async (key, value) => store.set(key, value).size === 5 && stop.abort(),
  }));
  const config = loadConfig({ durationS: 3600, settings: VERIFY });
  const { report } = await load(t, stack, config, { stop: stop.signal });
  assert.deepEqual(report.totals, { offered: 10, ok: 10, fail: 0, unknown: 0, dropped: 0 });
});

test('final reads wait until they are told, use a new connection, and are repeated until they succeed', async (t) => {
  let [isSettled, failures] = [false, 0];
  const stack = memoryStack((store, connection) => {
    if (connection === 1) return { read: never };
    assert.ok(isSettled);
    if (connection === 2) throw new Error('no leader yet');
    return { read: async (key) => (failures++ < 6 ? Promise.reject(new Error('busy')) : store.get(key)) };
  });
  const settled = sleep(400).then(() => {
    isSettled = true;
  });
  const { finalRows } = await load(t, stack, loadConfig({ settings: VERIFY }), { settled });
  assert.equal(finalRows.filter(({ outcome }) => outcome === 'unknown').length, 6);
  const found = finalRows
    .filter(({ outcome }) => outcome === 'ok')
    .map(({ key, result }) => [`k${key}`, result] as const);
  assert.deepEqual(new Map(found), stack.store);
});

test('final reads use connectToVerify, so a replica that lags behind shows no loss', async (t) => {
  const stack = memoryStack((_, connection) => (connection === 1 ? {} : { read: async () => null }));
  const connectToVerify = async () => ({ read: async (key: string) => stack.store.get(key), write: never });
  const { finalRows } = await load(t, { ...stack, connectToVerify }, loadConfig({ settings: VERIFY }));
  assert.deepEqual(new Map(finalRows.map(({ key, result }) => [`k${key}`, result])), stack.store);
});

test('final reads leave a connection that hangs', async (t) => {
  const stack = memoryStack((_, connection) => (connection === 2 ? { read: never } : {}));
  const { finalRows } = await load(t, stack, loadConfig({ settings: VERIFY }));
  assert.equal(finalRows.filter(({ outcome }) => outcome === 'ok').length, 100);
});

test('final reads wait for a pool that needs longer to connect than a read may take', async (t) => {
  const stack = memoryStack((store, connection) => {
    const awake = connection > 1 && sleep(4000);
    return awake ? { read: (key) => awake.then(() => store.get(key)) } : {};
  });
  const { finalRows } = await load(t, stack, {
    ...loadConfig({ settings: VERIFY }),
    final_timeout_ms: 15_000,
  });
  assert.equal(finalRows.filter(({ outcome }) => outcome === 'ok').length, 100);
});

test('final reads end when their time is up', async (t) => {
  const config = { ...loadConfig({ settings: VERIFY }), final_timeout_ms: 300 };
  const { rows, report } = await load(
    t,
    memoryStack(() => ({ read: never })),
    config,
  );
  assert.deepEqual(report.totals, { offered: 104, ok: 100, fail: 0, unknown: 4, dropped: 0 });
  assert.equal(rows.length, 104);
});

test('final reads go on while they succeed, up to their limit', async (t) => {
  const far = () =>
    memoryStack((store, connection) =>
      connection === 1 ? {} : { read: (key) => sleep(40).then(() => store.get(key)) },
    );
  // four readers need a second for the 100 keys
  const config = { ...loadConfig({ settings: VERIFY }), final_timeout_ms: 500 };
  const succeeded = async (limits: object) =>
    (await load(t, far(), { ...config, ...limits })).finalRows.filter(({ outcome }) => outcome === 'ok')
      .length;
  assert.equal(await succeeded({}), 100);
  assert.ok((await succeeded({ final_limit_ms: 600 })) <= 60);
});

test('the final reads of a queue go on while it lists keys, up to their limit', async (t) => {
  const slowQueue = () => {
    const messages: string[] = [];
    return {
      nodes: [],
      connect: async () => ({ write: async (key: string) => void messages.push(key) }),
      // it needs a second for the 100 keys
      async *survivors() {
        for (const key of messages) yield await sleep(10).then(() => key);
      },
    } as unknown as Stack;
  };
  const config = { ...loadConfig({ settings: VERIFY }), final_timeout_ms: 500 };
  const succeeded = async (limits: object) => {
    const { finalRows } = await load(t, slowQueue(), { ...config, ...limits });
    return finalRows.filter(({ outcome }) => outcome === 'ok').length;
  };
  assert.equal(await succeeded({}), 100);
  assert.equal(await succeeded({ final_limit_ms: 600 }), 0);
});

test('the final reads of a queue end in time if it keeps failing after the same key', async (t) => {
  let lists = 0;
  const stack = {
    nodes: [],
    connect: async () => ({ write: async () => {} }),
    async *survivors() {
      lists += 1;
      yield 'k1';
      throw new Error('channel closed');
    },
  } as unknown as Stack;
  // a failed list is repeated after 2 s
  const limits = { final_timeout_ms: 3000, final_limit_ms: 12_000 };
  await load(t, stack, { ...loadConfig({ settings: VERIFY }), ...limits });
  assert.ok(lists <= 2, `${lists} lists`);
});

test('the final reads of a queue go on if it lists new keys after a failure', async (t) => {
  const messages: string[] = [];
  let lists = 0;
  const stack = {
    nodes: [],
    connect: async () => ({ write: async (key: string) => void messages.push(key) }),
    // its second list takes 3 s for the 100 keys
    async *survivors() {
      if (++lists === 1) throw new Error('channel closed');
      for (const key of messages) yield await sleep(30).then(() => key);
    },
  } as unknown as Stack;
  const { finalRows } = await load(t, stack, { ...loadConfig({ settings: VERIFY }), final_timeout_ms: 4000 });
  assert.equal(finalRows.filter(({ outcome }) => outcome === 'ok').length, 100);
});

test('a load begins on a slow system only if such answers are not late', async (t) => {
  const slow = () => memoryStack((store) => ({ read: (key) => sleep(60).then(() => store.get(key)) }));
  const config = { ...loadConfig(), warm_up: { healthy_ms: 50, timeout_ms: 200 } };
  await assert.rejects(load(t, slow(), { ...config, late_after_ms: 30 }), /within 0\.03 s.*--late-after/);
  assert.equal((await load(t, slow(), { ...config, late_after_ms: 5000 })).rows.length, 100);
});

test('if the final reads cannot connect, a failed read tells why', async (t) => {
  const stack = { ...memoryStack(), connectToVerify: () => Promise.reject(new Error('stream not found')) };
  const { finalRows } = await load(t, stack, { ...loadConfig({ settings: VERIFY }), final_timeout_ms: 300 });
  assert.deepEqual(
    finalRows.map(({ op, outcome }) => [op, outcome]),
    [['read', 'unknown']],
  );
  assert.match(finalRows[0]!.error, /stream not found/);
});

test.for(['garbage', '1', '999'])(
  'a final read that finds the wrong value %s is made again',
  async (wrong, t) => {
    const answers = [wrong];
    const stack = memoryStack((store) => ({
      read: async (key) => (store.get(key) === '50' && answers.pop()) || store.get(key),
    }));
    const { finalRows } = await load(t, stack, {
      ...loadConfig({ settings: VERIFY }),
      final_catch_up_ms: 10,
    });
    assert.deepEqual([finalRows.length, finalRows.at(-1)!.result], [112, '50']);
  },
);

test.for([
  { lagMs: Number.POSITIVE_INFINITY, missing: 23 },
  { lagMs: 40, missing: 0 },
])('the last reads show what one replica of three lacks for good: %o', async ({ lagMs, missing }, t) => {
  // the third replica lacks the values up to 23. It gets one of them each `lagMs`, which takes longer than the time for catching up
  const reads = new Map<string, number>();
  let firstReadAt = 0;
  const stack = memoryStack((store) => ({
    async read(key) {
      if (!store.has(key)) return undefined;
      firstReadAt ||= performance.now();
      const count = (reads.get(key) ?? 0) + 1;
      reads.set(key, count);
      const value = Number(store.get(key));
      const isLacking = value <= 23 && value * lagMs > performance.now() - firstReadAt;
      return count % 3 === 1 && isLacking ? undefined : store.get(key);
    },
  }));
  const config = { ...loadConfig({ settings: VERIFY }), final_catch_up_ms: 300 };
  const { finalRows } = await load(t, stack, config);
  const lastResults = new Map(finalRows.map(({ key, result }) => [key, result]));
  assert.equal([...lastResults.values()].filter((result) => result === 'null').length, missing);
});

test('where reads may be stale, a value that only the third read of its key lacks is missing', async (t) => {
  const reads = new Map<string, number>();
  const stack = memoryStack((store) => ({
    async read(key) {
      if (store.get(key) !== '7') return store.get(key);
      reads.set(key, (reads.get(key) ?? 0) + 1);
      return reads.get(key)! % 3 === 0 ? undefined : '7';
    },
  }));
  const config = { ...loadConfig({ settings: { ...VERIFY, mix: { write: 1 } } }), final_catch_up_ms: 10 };
  const missed = async (promises?: 'none') => {
    reads.clear();
    const { finalRows } = await load(t, withKeyPrefix({ ...stack, promises }, 'a_'), config);
    return finalRows.at(-1)!.result === 'null';
  };
  assert.deepEqual([await missed('none'), await missed()], [true, false]);
});

test('a load that cannot connect, or that is to make lists, says so', async (t) => {
  const refusing = { nodes: [], connect: () => Promise.reject(new Error('wrong password')) };
  await assert.rejects(
    load(t, refusing, { ...loadConfig(), setup: { timeout_ms: 50 } }),
    /connect\(\) did not succeed in time: wrong password/,
  );
  await assert.rejects(
    load(t, memoryStack(), loadConfig({ workload: 'lists' })),
    /can only read and write, received append/,
  );
});

test('the seed decides the operations, and Zipf’s law their keys', () => {
  const keysOf = (seed: number) => {
    const generator = new Generator(loadConfig({ seed, settings: { keys: 3, zipf: 1 } }));
    return Array.from({ length: 11_000 }, () => generator.next().key);
  };
  assert.deepEqual(keysOf(1), keysOf(1));
  assert.notDeepEqual(keysOf(1), keysOf(2));
  const thousands = [0, 1, 2].map((key) => Math.round(keysOf(1).filter((one) => one === key).length / 1000));
  assert.deepEqual(thousands, [6, 3, 2]);
});

test('with fresh keys, a read takes the key of the last acknowledged write', () => {
  const generator = new Generator(loadConfig({ settings: { keys: 1, fresh_keys: true } }));
  let [latest, writes] = [0, 0];
  for (let i = 0; i < 50; i++) {
    const operation = generator.next();
    assert.equal(operation.key, operation.write ? 2 + writes++ : latest);
    generator.update(operation, i % 3 === 0);
    if (operation.write && i % 3 === 0) latest = operation.key;
  }
});

test('the gaps of a Poisson schedule are exponential', () => {
  const times = Array.from(
    { length: 10_001 },
    schedule({ kind: 'open', rate_per_s: 100, spacing: 'poisson', in_flight: 1 }, 1),
  );
  const longGaps = times.slice(1).filter((time, i) => time - times[i]! > 10);
  assert.ok(Math.abs(times.at(-1)! / 100_000 - 1) < 0.03);
  assert.ok(Math.abs(longGaps.length / 10_000 - 1 / Math.E) < 0.02);
});
