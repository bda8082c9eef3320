import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { postJson } from '../../databases/parts/post-json.js';
import { Agent, agentCommand } from './client.js';

async function startAgent(t: TestContext, ...variables: string[]) {
  const agent = new Agent('host a', 'env', [...variables, ...(await agentCommand())]);
  t.onTestFinished(() => agent.close());
  return agent;
}

async function serve(t: TestContext, listener: RequestListener, path?: string) {
  const server = createServer(listener).listen(path ? { path } : { host: '127.0.0.1', port: 0 });
  await once(server, 'listening');
  t.onTestFinished(() => server.close().closeAllConnections());
  return { server, host: '127.0.0.1', port: (server.address() as AddressInfo).port };
}

test('a file can be read whose name stands in another file', async (t) => {
  const folder = temporaryFolder(t);
  writeFileSync(join(folder, 'first'), 'second');
  writeFileSync(join(folder, 'second'), 'found');
  const agent = await startAgent(t);
  assert.equal(await agent.read((read) => read(`${folder}/${read(`${folder}/first`)}`)), 'found');
});

test('files that are asked for together are read in one request', async (t) => {
  const agent = await startAgent(t);
  const [first, second] = await Promise.all([
    agent.readFiles(['/proc/stat']),
    agent.readFiles(['/proc/uptime']),
  ]);
  assert.equal(first.remoteNs, second.remoteNs);
  assert.match(second.read('/proc/uptime') ?? '', /^\d/);
});

test('relayed HTTP requests share one connection', async (t) => {
  const { server, host, port } = await serve(t, (request, response) => request.pipe(response));
  let connections = 0;
  server.on('connection', () => connections++);
  const { dial } = await startAgent(t);
  const body = { text: 'ü'.repeat(200_000) };
  for (let i = 0; i < 3; i++) assert.deepEqual(await postJson({ host, port, dial }, '/', 20_000, body), body);
  assert.equal(connections, 1);
});

test('a relayed request to a dead node is refused, and one to a silent node times out', async (t) => {
  const { server, host, port } = await serve(t, () => {});
  const { dial } = await startAgent(t);
  await assert.rejects(postJson({ host, port, dial }, '/', 50), { name: 'Error', message: /timeout/ });
  server.close();
  await assert.rejects(postJson({ host, port, dial }, '/', 20_000), /ECONNREFUSED/);
});

test('after the agent has ended, errors name its machine', async (t) => {
  const agent = await startAgent(t);
  await agent.close();
  await assert.rejects(agent.readFiles([]), /host a has ended/);
  await assert.rejects(
    postJson({ host: '127.0.0.1', port: 1, dial: agent.dial }, '/', 20_000),
    /host a has ended/,
  );
});

test('when the collector is gone, the agent removes the containers of its campaign alone', async (t) => {
  const socket = join(temporaryFolder(t), 'engine');
  const containers = new Set(['mine', 'mine_job2', 'mine_job-agent', 'mine-too', 'other']);
  const engine: RequestListener = ({ method, url = '' }, response) => {
    if (method === 'DELETE') containers.delete(url.replace(/.*\/|\?.*/g, ''));
    response.end(JSON.stringify([...containers].map((Id) => ({ Id, Labels: { campaign: Id } }))));
  };
  await serve(t, engine, socket);
  const cleanUp = { socket, labelName: 'campaign', campaign: 'mine', ownLabel: 'mine_job-agent' };
  const agent = await startAgent(t, `CLEAN_UP=${JSON.stringify(cleanUp)}`);
  await agent.close();
  assert.deepEqual([...containers], ['mine_job-agent', 'mine-too', 'other']);
});
