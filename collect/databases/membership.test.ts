import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { type TestContext, test, vi } from 'vitest';
import { HANDSHAKE_BYTES } from '../../test/helpers/clusters/node-proxy.js';
import { addressOf, type Node } from '../model/node.js';
import { systemClock } from '../observe/clock.js';
import { encodeRequest, encodeText, encodeWord, RESPONSE } from './dqlite/wire.js';
import { membership } from './membership.js';

/** Starts a node that answers the first request of each connection with the address of the leader. */
async function startNode(t: TestContext, name: string, leader: () => Node): Promise<Node> {
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', () => {
      if (socket.bytesRead > HANDSHAKE_BYTES && socket.bytesWritten === 0)
        socket.write(encodeRequest(RESPONSE.node, encodeWord(1n), encodeText(addressOf(leader()))));
    });
  });
  t.onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { name, address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port } };
}

test('if the node to be removed leads, the error names the nodes of which one should lead', async (t) => {
  const nodes: Node[] = [];
  for (const name of ['raft1', 'raft2', 'raft3']) nodes.push(await startNode(t, name, () => nodes[0]!));
  assert.equal(await membership.leaderOf(nodes), nodes[0]);
  let elapsedMs = 0;
  vi.spyOn(systemClock, 'elapsedMs').mockImplementation(() => (elapsedMs += 1000));
  await assert.rejects(membership.remove(nodes, nodes[0]!), /no leader was found among raft2, raft3/);
});
