import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type TestContext, test } from 'vitest';
import { freePorts } from '../runtimes/parts/free-ports.js';
import { connectTo } from './parts/connect.js';

/** Answers each path with the JSON that a node of etcd sends. */
async function node(t: TestContext, answers: (path: string) => object) {
  const server = createServer((asked, answer) => answer.end(JSON.stringify(answers(asked.url!))));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  t.onTestFinished(() => void server.close());
  return { host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

test('a node of etcd names its leader and its members', async (t) => {
  const members = [
    { ID: '7', clientURLs: ['http://10.0.0.1:9001'] },
    { ID: '8', clientURLs: ['http://10.0.0.2:9001'], isLearner: true },
    { ID: '9' },
  ];
  const address = await node(t, (path) =>
    path === '/v3/maintenance/status' ? { leader: '7' } : { members },
  );
  const client = connectTo({ ...address, database: 'etcd' }, 1000);
  assert.equal(await client.leader(), '10.0.0.1:9001');
  assert.deepEqual(
    [...(await client.members())],
    [
      ['10.0.0.1:9001', { role: 'voter' }],
      ['10.0.0.2:9001', { role: 'standby' }],
    ],
  );
});

test('a node of etcd without a leader names none, and one that is gone fails', async (t) => {
  const address = await node(t, () => ({ leader: '0' }));
  assert.equal(await connectTo({ ...address, database: 'etcd' }, 1000).leader(), undefined);
  const [gone] = await freePorts('127.0.0.1', 1);
  await assert.rejects(connectTo({ host: '127.0.0.1', port: gone!, database: 'etcd' }, 1000).leader(), {
    name: 'Error',
    message: /ECONNREFUSED/,
  });
});

test('a node that dies in the middle of its response does not count as a bug', async (t) => {
  const server = createServer((_, response) => response.write('{"leader":', () => response.socket!.end()));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  t.onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const client = connectTo({ host: '127.0.0.1', port, database: 'etcd' }, 10_000);
  await assert.rejects(client.leader(), { name: 'Error' });
});
