import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type TestContext, test } from 'vitest';
import { fakeJsonServers } from '../../test/helpers/fakes/fake-json-server.js';
import { freePorts } from '../runtimes/parts/free-ports.js';
import { chooseFollower } from '../study/members.js';
import { connectTo } from './connect.js';
import type { NodeClient } from './parts/database.js';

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

/** Answers as the etcd in which Patroni keeps its state. */
async function patroni(state: Record<string, object | string>) {
  const readRange = ({ key, range_end }: { key: string; range_end?: string }) => {
    const kvs = Object.entries(state)
      .filter(([name]) => {
        const path = `/service/main/${name}`;
        return range_end ? path >= atob(key) && path < atob(range_end) : path === atob(key);
      })
      .map(([, value]) => ({ value: btoa(typeof value === 'string' ? value : JSON.stringify(value)) }));
    return kvs.length > 0 ? { kvs } : {};
  };
  return { host: '10.0.0.1', port: 9001, dial: await fakeJsonServers({ '10.0.0.1:2379': readRange }) };
}

const member = (n: number, role: string, state: string, replication_state?: string) => ({
  [`members/10.0.0.${n}`]: {
    conn_url: `postgres://10.0.0.${n}:9001/postgres`,
    role,
    state,
    replication_state,
  },
});
const rolesOf = async (client: NodeClient) => [...(await client.members()).values()].map(({ role }) => role);

test('a replica of PostgreSQL is ready only once it streams', async () => {
  const address = await patroni({
    leader: '10.0.0.1',
    ...member(1, 'primary', 'running'),
    ...member(2, 'replica', 'running', 'streaming'),
    ...member(3, 'replica', 'running'),
    ...member(4, 'replica', 'running', 'in archive recovery'),
    ...member(5, 'primary', 'starting'),
  });
  const client = connectTo({ ...address, database: 'postgres' }, 10_000);
  assert.equal(await client.leader(), '10.0.0.1:9001');
  assert.deepEqual(await rolesOf(client), ['voter', 'voter', 'standby', 'standby', 'standby']);
});

test('synchronous PostgreSQL is ready only once it has a synchronous replica', async () => {
  const state = { ...member(1, 'primary', 'running'), ...member(2, 'replica', 'running', 'streaming') };
  const client = connectTo({ ...(await patroni(state)), database: 'postgres-sync' }, 10_000);
  assert.deepEqual(await rolesOf(client), ['standby', 'standby']);
  Object.assign(state, { sync: { leader: '10.0.0.1', sync_standby: '10.0.0.2' } });
  assert.deepEqual(await rolesOf(client), ['voter', 'voter']);
});

test('a study puts its follower faults on the synchronous replica, if there is one', async () => {
  const state = {};
  const leader = {
    name: 'n1',
    address: { ...(await patroni(state)), database: 'postgres-sync' },
  } as const;
  const replicas = [2, 3].map((n) => ({
    name: `n${n}`,
    address: { ...leader.address, host: `10.0.0.${n}` },
  }));
  assert.equal((await chooseFollower([leader, ...replicas], leader))?.name, 'n3');
  Object.assign(state, { sync: { sync_standby: '10.0.0.2' } });
  assert.equal((await chooseFollower([leader, ...replicas], leader))?.name, 'n2');
});
