import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, test } from 'vitest';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { loadConfig, stackFile } from '../../test/helpers/fakes/memory-stack.js';
import { localEngine } from '../docker/api.js';
import { containerLog, copyOut, createContainer, removeLabelled } from '../docker/containers.js';
import { buildImage } from '../image/build.js';
import { pollUntil } from '../observe/clock.js';
import { DriverError } from './agent/watcher-calls.js';
import { bundleDriver, loadContainer } from './driver.js';
import { startWatcher, type WatcherPlace } from './watcher.js';

const engine = localEngine();
const label = `dqlite-reliability.test=driver-${process.pid}`;
const root = mkdtempSync(join(tmpdir(), 'driver: '));
let place: WatcherPlace;

const SERVER = `
const values = new Map();
require('http').createServer((request, response) => {
  const [, key, value] = request.url.split('/');
  if (value) values.set(key, value);
  response.end(values.get(key));
}).listen(80)`;

const FILES = {
  'node_modules/store/package.json': '{"name": "store", "version": "1.2.3"}',
  'node_modules/store/index.js': `exports['ca' + 'll'] = async (path) => (await fetch('http://127.0.0.1/' + path)).text();`,
  'certs/ca.pem': 'db2.internal:5432',
  'store.ts': `import { readFileSync } from 'node:fs';
import type { Stack } from 'dqlite-reliability';
import { call } from 'store';
const leader = readFileSync(new URL('certs/ca.pem', import.meta.url), 'utf8');
export default {
  nodes: ['db1', 'db2'],
  async connect() {
    setTimeout(() => { throw new Error('cannot log in with ' + process.env.PASSWORD); });
    return { read: async (key) => (await call(key)) || null, write: (key, value) => call(key + '/' + value) };
  },
  leader: async () => leader,
  handOver: async (node) => { throw new Error(node + ' refuses ' + process.env.PASSWORD); },
} satisfies Stack;`,
};

beforeAll(async () => {
  const folder = join(root, 'a-scratch-folder-whose-path-is-too-long-for-a-socket'.repeat(2));
  mkdirSync(folder, { mode: 0o700 });
  const image = await buildImage(engine, 'driver', DEFAULT_RELEASE, () => {});
  const settings = { Image: image, Cmd: ['node', '-e', SERVER], HostConfig: { NetworkMode: 'none' } };
  const holderId = await createContainer(engine, label, settings);
  await engine.call('POST', `/containers/${holderId}/start`);
  const addresses = { db1: ['10.0.0.1'], db2: ['10.0.0.2'] };
  place = {
    engine,
    label,
    image,
    holderId,
    folder,
    addresses,
    variables: { PASSWORD: 'hunter22' },
    secrets: ['hunter22'],
  };
}, 600_000);

afterAll(async () => {
  await removeLabelled(engine, label);
  rmSync(root, { recursive: true });
});

test('the watcher tries a driver, and answers for its nodes', async () => {
  const watcher = await startWatcher(await bundleDriver(stackFile(root, 'store.ts', FILES)), place);
  assert.equal(await watcher.leader('db1', 10_000), 'db2');
  await assert.rejects(watcher.handOver('db2'), {
    code: 'EDRIVER',
    message: "handOver('db2') threw db2 refuses [redacted]",
  });
  await engine.call('POST', `/containers/${watcher.id}/kill`);
  await assert.rejects(watcher.leader('db1', 10_000), { code: 'EPIPE' });
});

test('the load hides secrets, outlives uncaught errors, and makes its final reads on SIGUSR1', async () => {
  const driver = await bundleDriver(stackFile(root, 'store.ts', FILES));
  const config = loadConfig({ durationS: 0.3, ratePerS: 50, settings: { final_reads: true } });
  const id = await createContainer(engine, label, loadContainer(driver, place, config));
  await engine.call('POST', `/containers/${id}/start`);
  const hasStarted = async () => (await containerLog(engine, id)).includes('"event":"started"');
  assert.ok(await pollUntil(hasStarted, { everyMs: 100, forMs: 30_000 }), await containerLog(engine, id));
  await engine.call('POST', `/containers/${id}/kill?signal=SIGUSR1`);
  const { StatusCode } = await engine.call<{ StatusCode: number }>('POST', `/containers/${id}/wait`);
  const log = await containerLog(engine, id);
  assert.equal(StatusCode, 0, log);
  assert.match(log, /uncaught: Error: cannot log in with \[redacted\]\n.*store\.ts:8:/);
  assert.doesNotMatch(log, /hunter22|Debugger/);
  await copyOut(engine, id, '/results', root);
  const { totals } = JSON.parse(readFileSync(join(root, 'client.json'), 'utf8'));
  assert.ok(totals.ok > 15 && totals.ok === totals.offered, JSON.stringify(totals));
});

test('a file that throws is refused with its line, and the watcher ends when nobody listens', async () => {
  const stack = stackFile(root, 'broken.ts', {
    'broken.ts': 'type Port = number;\n\nconnect(80 as Port);\nexport default {};',
  });
  await assert.rejects(startWatcher(await bundleDriver(stack), place), (error: Error) => {
    assert.match(
      error.message,
      /broken\.ts: the file cannot be loaded: ReferenceError: connect is not defined, at .*driver: \w+\/broken\.ts:3/,
    );
    return error instanceof DriverError;
  });
  const filters = encodeURIComponent(JSON.stringify({ label: [label, 'dqlite-reliability.node=watcher'] }));
  const haveEnded = async () =>
    (await engine.call<unknown[]>('GET', `/containers/json?filters=${filters}`)).length === 0;
  assert.ok(await pollUntil(haveEnded, { everyMs: 100, forMs: 30_000 }));
});

test('a stack that is not ready in time, or whose process ends, is told', async () => {
  const start = async (text: string, readyWithinS: number) => {
    const { path, description } = stackFile(root, 'slow.ts', { 'slow.ts': text });
    return startWatcher(await bundleDriver({ path, description: { ...description, readyWithinS } }), place);
  };
  await assert.rejects(
    start('await new Promise(() => {});', 1),
    /slow\.ts: the stack was not ready after 1 s: /,
  );
  await assert.rejects(start(`console.log('no licence'); process.exit(3);`, 60), /exit code 3 .*no licence/s);
});
