// These tests mostly wait, each for a cluster of its own, so they run side by side.
import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execaNode } from 'execa';
import { test } from 'vitest';
import { withDataset } from '../../src/open/dataset.js';
import { assertFailoversAgree, assertKeysAgree } from '../helpers/clusters/agreement.js';
import { ownCluster } from '../helpers/clusters/own-cluster.js';
import { writeOutputFiles } from '../helpers/data/made-up-runs.js';

/** A node leads while it renews the file `lease`. The others forward nothing, and take over one after another. */
const NODE = `
const fs = require('node:fs');
const name = process.argv[2];
const lease = () => (fs.existsSync('lease') ? JSON.parse(fs.readFileSync('lease', 'utf8')) : { at: 0 });
const patienceMs = 1500 + 300 * Number(name.at(-1));
setInterval(() => {
  const { leader, at } = lease();
  if (leader !== name && Date.now() - at < patienceMs) return;
  fs.writeFileSync(name, JSON.stringify({ leader: name, at: Date.now() }));
  fs.renameSync(name, 'lease');
  if (leader !== name) fs.appendFileSync('elections', Date.now() + '\\n');
}, 20);
const server = require('node:http').createServer((request, response) => {
  const [, key, value] = request.url.split('/');
  if (key === 'leader') return response.end(lease().leader);
  if (lease().leader !== name) return response.writeHead(503).end();
  if (value) fs.writeFileSync('keys/' + key, value);
  response.end(fs.existsSync('keys/' + key) ? fs.readFileSync('keys/' + key) : '');
});
server.listen(0, '127.0.0.1', () => process.send(server.address().port));`;

test.concurrent('of three processes: the failover times are those of their log, and they have the keys that were verified', async (t) => {
  const cluster = ownCluster(t, '');
  writeOutputFiles(cluster.folder, { 'node.cjs': NODE });
  const nodes: Record<string, { pid: number; port: number }> = {};
  for (const name of ['db0', 'db1', 'db2']) {
    const node = execaNode('node.cjs', [name], {
      cwd: cluster.folder,
      nodeOptions: [],
      ipc: true,
      reject: false,
    });
    t.onTestFinished(() => void node.kill('SIGKILL'));
    nodes[name] = { pid: node.pid!, port: Number(await node.getOneMessage()) };
  }
  const ask = `((node, path) => fetch('http://127.0.0.1:' + (${JSON.stringify(nodes)})[node].port + path)
    .then((answer) => (answer.ok ? answer.text() : Promise.reject(new Error('not the leader')))))`;
  const toLeader = `((path) => ${ask}(JSON.parse(readFileSync('lease', 'utf8')).leader, path))`;
  const signal = (name: string) =>
    `async (node) => process.kill((${JSON.stringify(nodes)})[node].pid, '${name}')`;
  cluster.setFields(`
    nodes: ['db0', 'db1', 'db2'],
    recoversWithinS: 4,
    leader: (node) => ${ask}(node, '/leader'),
    connect: async () => ({
      read: async (key) => (await ${toLeader}('/' + key)) || null,
      write: (key, value) => ${toLeader}('/' + key + '/' + value),
    }),
    faults: { 'leader frozen': { inject: ${signal('SIGSTOP')}, lift: ${signal('SIGCONT')} } }`);

  const gate = '--max-disruption 4s --max-lost 0';
  const { stdout, all, exitCode } = await cluster.run(`failover db.ts --hit staging --trials 2 ${gate}`);
  assert.match(stdout, /^leader frozen +down for [12]\.\d s .* 0 of \d+/m, all);
  assert.equal(exitCode, 0, all);
  const out = join(cluster.folder, 'failover/db');
  for (const file of ['report.html', 'figures/every-request.png'])
    assert.ok(existsSync(join(out, file)), file);
  await assertFailoversAgree(out, cluster.read('elections')!.trim().split('\n').map(Number), 2);
  await assertKeysAgree(out, new Map(cluster.keys().map((key) => [key, cluster.read(`keys/${key}`)!])));
});

test.concurrent('a fault counts from its call, and the load outlasts an inject that returns late', async (t) => {
  // as with `kubectl delete pod`, the outage is long over when the call returns, and so is the planned load
  const inject = `async () => { writeFileSync('primary', 'b'); stop(); await sleep(3000); start(); await sleep(7000); }`;
  const primary = `primary: async () => (await sleep(20), existsSync('primary') ? 'b' : 'a')`;
  const { folder, run, keys } = ownCluster(
    t,
    `removeKeys, ${primary}, faults: { rolled: { inject: ${inject} } }`,
  );
  const { all, exitCode } = await run(
    'failover db.ts --hit staging --trials 1 --max-disruption 5s --no-report',
  );
  assert.deepEqual([exitCode, keys()], [0, []], all);
  assert.deepEqual(readdirSync(join(folder, 'failover/db')).sort(), [
    'campaign',
    'dataset',
    'failover.json',
    'table.txt',
  ]);
  assert.equal(JSON.parse(readFileSync(join(folder, 'failover/db/failover.json'), 'utf8')).finished, true);
  assert.doesNotMatch(all, /report\.html|figures/);
  const [times] = await withDataset(join(folder, 'failover/db/dataset'), (data) =>
    data.query<Record<'down' | 'call' | 'load', number>>(
      `SELECT downtime_s AS down, duration_s AS load,
         (SELECT (max(time_ns) - min(time_ns)) / 1e9 FROM events WHERE event IN ('fault_injected', 'inject_returned')) AS call
       FROM impact JOIN runs USING (run_id)`,
    ),
  );
  const { down, call, load } = times!;
  assert.ok(Math.abs(down - 3) < 0.5 && Math.abs(call - 10) < 0.5 && load > call + 5, JSON.stringify(times));
});

test.concurrent('a queue is only written to: its outage is whole, and its lost messages are counted', async (t) => {
  const inject = `async () => { stop(); keys().filter((key) => /k\\d+$/.test(key)).slice(0, 10).forEach(remove); await sleep(2000); start(); }`;
  // listing takes the messages out of the queue
  const survivors = `async *survivors() { for (const key of keys()) { remove(key); yield key; } }`;
  const { folder, run } = ownCluster(
    t,
    `connect: async () => ({ write }), ${survivors}, faults: { drops: { inject: ${inject}, confirm: async () => isDown() } }`,
  );
  const { stdout, all, exitCode } = await run('failover db.ts --hit staging --trials 1 --no-report');
  assert.match(stdout, /^drops +down for .* 10 of \d+/m, all);
  assert.equal(exitCode, 1);
  const [impact] = await withDataset(join(folder, 'failover/db/dataset'), (data) =>
    data.query<{ downtime_s: number }>('SELECT downtime_s FROM impact'),
  );
  assert.ok(Math.abs(impact!.downtime_s - 2) < 0.5, String(impact!.downtime_s));
});

test.concurrent('a write without await gets one warning, and is still measured', async (t) => {
  const connect = `async () => ({ read, write: async (key, value) => void sleep(20).then(() => write(key, value)) })`;
  const { run, calls } = ownCluster(
    t,
    `connect: ${connect}, faults: { down: { inject: async () => stop(), lift: async () => start() } }`,
  );
  const { all } = await run('failover db.ts --hit staging --trials 1 --no-report');
  assert.equal(all.match(/^warning: .*db\.ts: .*`await`/gm)?.length, 1, all);
  assert.equal(calls()[0], 'inject', all);
});
