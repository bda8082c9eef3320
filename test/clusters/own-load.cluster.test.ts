import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { localEngine } from '../../collect/docker/api.js';
import { listContainers } from '../../collect/docker/containers.js';
import { buildImage } from '../../collect/image/build.js';
import { packagePath } from '../../src/common/paths.js';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { temporaryFolder, writeOutputFiles } from '../helpers/data/made-up-runs.js';

const NAME = `test-own-load-${process.pid}`;
const PASSWORD = 'correct-horse-7';
const image = await buildImage(localEngine(), 'driver', DEFAULT_RELEASE, () => {});

/** It only listens after a second, and talks to db-a, so that a cut has packets to drop. */
const SERVER = `
setTimeout(() => require('http').createServer((_, response) => response.end()).listen(80), 1000);
setInterval(() => require('http').get('http://db-a/', { agent: false }, (answer) => answer.resume()).on('error', () => {}), 200);`;

/** Keeps its rows until SIGTERM, and then ends with an exit code of its own, as k6 does. With `short`, it ends by itself. */
const LOAD = `
const { LOAD_RATE, LOAD_DURATION_S, PASSWORD } = process.env;
const rows = [];
setInterval(() => {
  const due = Date.now();
  const record = (outcome) => rows.push([due / 1000, Date.now() - due, outcome, 'as ' + PASSWORD].join());
  require('http').get('http://db-a/', { agent: false }, (answer) => record('ok', answer.resume())).on('error', () => record('fail'));
}, 1000 / LOAD_RATE);
function end() {
  require('fs').writeFileSync('/tmp/requests.csv.gz', require('zlib').gzipSync(['due_s,latency_ms,outcome,note', ...rows, ''].join('\\n')));
  console.log(rows.length + ' requests with ' + PASSWORD);
  process.exit(105);
}
process.on('SIGTERM', end);
if (process.argv[2] === 'short') setTimeout(end, 1000 * LOAD_DURATION_S);`;

const composeFile = (command: string) => `
x-db: &db
  image: ${image}
  command: node /files/server.cjs
  volumes: [./files:/files:ro]
  healthcheck: { test: [CMD, bash, -c, ': < /dev/tcp/127.0.0.1/80'], interval: 1s, retries: 60 }
services:
  db-a: *db
  db-b: *db
  tables: { image: '${image}', command: sleep 4 }
  load:
    depends_on: { tables: { condition: service_completed_successfully } }
    image: ${image}
    command: ${command}
    profiles: [load]
    restart: always
    environment: [PASSWORD]
    volumes: [./files:/files:ro]`;

const SCENARIO = `
title: Two faults
question: What does an own load see?
workload: registers
workers: 2
client: { rate: 20, final_reads: true }
faults:
  - { kind: network-cut-peers, target: db-a, inject_at: 1, lift_at: 3 }
  - { kind: pause, target: db-a, inject_at: 4, lift_at: 7 }`;

async function collect(t: TestContext, command: string, file: string) {
  const folder = temporaryFolder(t);
  writeOutputFiles(folder, {
    'docker-compose.yml': composeFile(command),
    '.env': `PASSWORD=${PASSWORD}\n`,
    'files/server.cjs': SERVER,
    'files/load.cjs': LOAD,
    'mine.ts': `export default { nodes: ['db-a', 'db-b'], recoversWithinS: 1, load: { service: 'load', file: '${file}' } };`,
    'two.yml': SCENARIO,
  });
  const args = `collect two.yml --stack mine.ts --duration 9 --trials 1 --name ${NAME} --out out`.split(' ');
  const options = { cwd: folder, env: { INIT_CWD: folder }, reject: false, all: true } as const;
  const result = await execa(process.execPath, [packagePath('dist/src/cli/main.js'), ...args], options);
  assert.deepEqual(await listContainers(localEngine(), `dqlite-reliability.campaign=${NAME}`), []);
  return { ...result, folder, captures: join(folder, 'out', 'captures') };
}

test('the load of a stack is started, stopped and read, and its file has no password', async (t) => {
  const { exitCode, all, folder, captures } = await collect(t, 'node /files/load.cjs', '/tmp/requests.*');
  assert.equal(exitCode, 0, all);
  const read = (name: string) => readFileSync(join(captures, readdirSync(captures).sort()[0]!, name), 'utf8');
  assert.match(read('results/requests.csv'), /^due_s,.*\n([\d.]+,\d+,ok,as \[redacted\]\n)+$/);
  const [, ownCount] = /(\d+) requests with \[redacted\]/.exec(read('logs/client.log'))!;

  assert.match(
    read('events.csv'),
    /,network-cut-peers$/m,
    'neither the load nor a service that has ended is a peer',
  );

  const out = join(folder, 'data');
  const { runs } = await ingest({ paths: [captures], out });
  const { status, source, workload, arrivals, fault_confirmed, consistency } = runs[0]!;
  assert.deepEqual(
    [status, source, workload, arrivals, fault_confirmed, consistency],
    ['complete', 'measured', 'own', 'open', true, null],
  );
  const [{ count, downtime_s, lost_writes }] = (await withDataset(out, (data) =>
    data.query(
      "SELECT (SELECT count(*) FROM attempts)::INTEGER AS count, downtime_s, lost_writes FROM impact WHERE run_id NOT LIKE '%-a_'",
    ),
  )) as [{ count: number; downtime_s: number; lost_writes: null }];
  assert.deepEqual([count, lost_writes], [Number(ownCount), null]);
  // the last second of the pause is served in time, and the cut from the peers does not reach the load
  assert.ok(Math.abs(downtime_s - 2) < 0.9, `downtime: ${downtime_s}`);
});

test('a load that writes another file is found before any fault, and its log is kept', async (t) => {
  const { exitCode, all, folder, captures } = await collect(
    t,
    'node /files/load.cjs short',
    '/tmp/other.csv',
  );
  assert.equal(exitCode, 1);
  assert.match(all, /mine\.ts: .*nothing .*\/tmp\/other\.csv.* 105\b/);
  assert.match(readFileSync(join(folder, 'out/logs/mine/load.log'), 'utf8'), /requests with \[redacted\]/);
  assert.equal(existsSync(captures), false);
});
