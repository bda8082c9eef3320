import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { temporaryFolder, writeOutputFiles } from '../../test/helpers/data/made-up-runs.js';
import { localEngine } from '../docker/api.js';
import { listContainers } from '../docker/containers.js';
import { buildImage } from '../image/build.js';

const NAME = `test-stack-${process.pid}`;
const PASSWORD = 'correct-horse-7';
const image = await buildImage(localEngine(), 'driver', DEFAULT_RELEASE, () => {});

/** A store that keeps its values in a file. `monitor` asks it over the network `back`, and logs when the answer changes. */
const STORE = `
const fs = require('fs');
console.log('starting with ' + process.env.STORE_PASSWORD);
process.on('SIGINT', () => process.exit(42));
require('http').createServer((request, response) => {
  const [, key, value] = request.url.split('/');
  if (value) fs.writeFileSync('/tmp/' + key, value);
  response.end(fs.existsSync('/tmp/' + key) ? fs.readFileSync('/tmp/' + key) : '');
}).listen(80);
let last;
if (process.argv[2]) setInterval(async () => {
  const signal = AbortSignal.timeout(700);
  const seen = await fetch('http://db-a/ping', { signal }).then(() => 'is there', () => 'is gone');
  if (seen !== last) console.log('db-a ' + (last = seen));
}, 200);`;

const COMPOSE = `
x-store: &store
  image: ${image}
  command: node /store.cjs
  restart: always
  stop_signal: SIGINT
  mem_limit: 300m
  environment: [STORE_PASSWORD]
  volumes: [./store.cjs:/store.cjs:ro]
  networks: [front, back]
services:
  db-a: *store
  db-b: *store
  monitor: { <<: *store, command: node /store.cjs monitor, networks: [back] }
networks: { front: {}, back: {} }`;

const driver = (read: string) => `
import { get } from 'node:http';
import { text } from 'node:stream/consumers';
const call = (path) => new Promise((resolve, reject) =>
  get('http://db-a/' + path, { agent: false, timeout: 500 }, (answer) => resolve(text(answer)))
    .on('timeout', function () { this.destroy(new Error('silence, for ' + process.env.STORE_PASSWORD)); })
    .on('error', reject));
export default {
  name: 'A store in files',
  nodes: ['db-a', 'db-b'],
  recoversWithinS: 1,
  version: async (node) => '1.0 on ' + node + ', with ' + process.env.STORE_PASSWORD,
  connect: async () => ({ read: ${read}, write: (key, value) => call(key + '/' + value) }),
};`;

const SCENARIO = `
title: One fault after the other
question: Do faults work on a stack?
workload: registers
workers: 2
nodes: { address: goes }
client: { rate: 20 }
faults:
  - { kind: memory-limit, target: db-b, severity: 200, inject_at: 1, lift_at: 2 }
  - { kind: network-rate, target: db-b, severity: 1000, inject_at: 3, lift_at: 4 }
  - { kind: network-cut-peers, target: db-a, inject_at: 1, lift_at: 4 }
  - { kind: stop, target: db-b, inject_at: 6, lift_at: 9 }
  - { kind: crash, target: db-a, inject_at: 8, lift_at: 13 }`;

async function collect(t: TestContext, read: string, otherFiles = {}) {
  const folder = temporaryFolder(t);
  writeOutputFiles(folder, {
    'docker-compose.yml': COMPOSE,
    '.env': `STORE_PASSWORD=${PASSWORD}\n`,
    'store.cjs': STORE,
    'files.ts': driver(read),
    'tour.yml': SCENARIO,
    ...otherFiles,
  });
  const args = [
    'collect',
    'tour.yml',
    '--stack',
    'files.ts',
    '--duration',
    '18',
    '--name',
    NAME,
    '--out',
    'out',
  ];
  const options = { cwd: folder, env: { INIT_CWD: folder }, reject: false, all: true } as const;
  const result = await execa(process.execPath, [packagePath('dist/src/cli/main.js'), ...args], options);
  assert.deepEqual(await listContainers(localEngine(), `dqlite-reliability.campaign=${NAME}`), []);
  const out = join(folder, 'out');
  for (const entry of readdirSync(out, { recursive: true, withFileTypes: true }).filter((one) =>
    one.isFile(),
  ))
    assert.ok(!readFileSync(join(entry.parentPath, entry.name), 'utf8').includes(PASSWORD), entry.name);
  return { ...result, out };
}

test('faults hit the named nodes of a stack on two networks, and no password is recorded', async (t) => {
  const { exitCode, all, out } = await collect(t, 'async (key) => (await call(key)) || null');
  assert.equal(exitCode, 0, all);
  const capture = join(out, 'captures', readdirSync(join(out, 'captures')).sort()[0]!);
  const read = (name: string) => readFileSync(join(capture, name), 'utf8');
  const rows = (name: string) => parse<Record<string, string>>(read(name), { columns: true, comment: '#' });
  const { run } = JSON.parse(read('manifest.json'));
  assert.deepEqual([run.status, run.database, run.database_label], ['complete', 'files', 'A store in files']);
  assert.match(run.database_version, /^1\.0 on db-a, with /);
  assert.deepEqual([run.image_id, run.debian_release], [image, null]);

  const exits = rows('evidence.csv').filter(({ metric }) => metric === 'exit_code');
  assert.deepEqual(
    exits.map(({ node, during }) => `${node} ${during}`),
    ['db-b 42', 'db-a 137'],
    'a node is stopped with its own signal, and its restart policy does not undo a crash',
  );
  const limits = rows('samples.csv').flatMap((one) =>
    one['node'] === 'db-b' && one['memory_limit_bytes'] ? Number(one['memory_limit_bytes']) / 2 ** 20 : [],
  );
  assert.deepEqual(
    limits.filter((limit, i) => limit !== limits[i - 1]),
    [300, 200, 300],
  );
  const sightings = read('logs/monitor.log')
    .match(/is \w+/g)!
    .join(', ');
  assert.match(sightings, /is there, is gone, is there, is gone, is there$/);

  const attempts = rows('results/attempts.csv');
  const startNs = JSON.parse(read('results/client.json')).started_ns;
  const errorsBetween = (fromS: number, toS: number) => {
    const dueS = (one: Record<string, string>) => (Number(one['intended_ns']) - startNs) / 1e9;
    return attempts.filter((one) => dueS(one) > fromS && dueS(one) < toS).map(({ error }) => error!);
  };
  assert.ok(errorsBetween(2, 3.5).includes(''), 'the client reaches a node that is cut off from its peers');
  assert.deepEqual([...new Set(errorsBetween(11, 12))], ['silence, for [redacted]']);
  assert.equal(errorsBetween(17, 18).at(-1), '');
});

test('a wrong read ends the campaign before any fault, and the logs are kept', async (t) => {
  const { exitCode, all, out } = await collect(t, 'async () => null');
  assert.equal(exitCode, 1);
  assert.match(all, /files\.ts: .*read.*\n(.*\n)*The logs of its containers are in .*logs\/files$/);
  assert.match(readFileSync(join(out, 'logs/files/db-a.log'), 'utf8'), /starting with \[redacted\]/);
  assert.deepEqual(readdirSync(out), ['logs']);
});

test.for([
  ['/data', 1, /data: \/data is still empty on every node.* A node wrote \/tmp\/trial/],
  ['/srv', 1, /data: \/srv is still empty/],
  // only db-a stores anything, and only from its first write on
  ['/tmp', 0, /1 run made, 0 failed/],
] as const)('a disk fault on a store with data: %s exits with %i', async ([data, status, expected], t) => {
  const read = 'async (key) => (await call(key)) || null';
  const { exitCode, all } = await collect(t, read, {
    'files.ts': driver(read).replace('nodes:', `data: '${data}', nodes:`),
    'tour.yml':
      'workload: registers\nclient: { rate: 20 }\nfault: { kind: disk-full, target: db-b, inject_at: 1, for: 1 }',
  });
  assert.match(all, expected);
  assert.equal(exitCode, status);
});
