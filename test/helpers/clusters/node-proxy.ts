import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import {
  encodeRequest,
  encodeText,
  REQUEST,
  RESPONSE,
  readText,
  takeMessage,
} from '../../../collect/databases/dqlite/wire.js';
import type { Address } from '../../../collect/model/node.js';
import type { Runtime } from '../../../collect/model/runtime.js';
import { processRuntime } from '../../../collect/runtimes/process.js';
import { addTo } from '../../../src/common/group.js';

/**
 * Runs nodes as processes of this machine. The client reaches each node through a proxy. With `hasStaleReads`, the proxy of the first node
 * answers some reads as the node did 300 ms earlier. The first node is chosen because it is the leader unless there is a fault.
 */
export function proxiedRuntime(hasStaleReads: boolean): Runtime {
  const runtime = processRuntime(`test-proxies-${process.pid}`, () => {});
  return {
    ...runtime,
    async up(spec) {
      const proxyAddresses = new Map<string, string>();
      const toProxy = (leader: string) => proxyAddresses.get(leader) ?? leader;
      const proxies = await Promise.all([hasStaleReads, false, false].map((one) => openProxy(toProxy, one)));
      const clientAddresses = proxies.map(({ address }) => `${address.host}:${address.port}`);
      const close = () => proxies.forEach((proxy) => void proxy.close());
      try {
        const cluster = await runtime.up({ ...spec, clientAddresses });
        for (const [i, { address }] of cluster.nodes.entries()) {
          proxies[i]!.setTarget(address);
          proxyAddresses.set(`${address.host}:${address.port}`, clientAddresses[i]!);
        }
        return { ...cluster, down: () => cluster.down().finally(close) };
      } catch (error) {
        close();
        throw error;
      }
    },
  };
}

/** Opens a loopback proxy for a node. Clients that ask for the leader get the address of the leader's proxy, from `toProxy`. */
async function openProxy(toProxy: (leader: string) => string, hasStaleReads: boolean) {
  const staleCache = hasStaleReads ? createStaleCache() : undefined;
  let node: Address | undefined;
  const sockets = new Set<Socket>();
  const server = createServer((client) => {
    if (!node) return void client.destroy();
    const upstream = connect(node.port, node.host);
    for (const [one, other] of [
      [client, upstream],
      [upstream, client],
    ] as const) {
      one.setNoDelay(true);
      sockets.add(one);
      one.on('error', () => {}); // a `close` event follows, which cleans up
      one.on('close', () => {
        sockets.delete(one);
        other.destroy();
      });
    }
    forwardMessages(client, upstream, toProxy, staleCache);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  return {
    address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    setTarget(to: Address) {
      node = to;
    },
    close() {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

/** Simulates a lagging node. Every tenth read gets the answer that the same query got at least 300 ms earlier. */
function createStaleCache() {
  const answersByQuery = new Map<string, { at: number; answer: Buffer }[]>();
  let reads = 0;
  return {
    staleAnswerTo(query: string): Buffer | undefined {
      reads += 1;
      if (reads % 10 !== 0) return undefined;
      return answersByQuery.get(query)?.findLast(({ at }) => at <= Date.now() - 300)?.answer;
    },
    remember: (query: string, answer: Buffer) => addTo(answersByQuery, query, { at: Date.now(), answer }),
  };
}

export const HANDSHAKE_BYTES = 8;
/** The last byte of a message if more messages with rows follow. */
const MORE_ROWS_MARKER = 0xee;

/** Forwards messages in both directions. Reads in a transaction are always answered by the node. */
function forwardMessages(
  client: Socket,
  node: Socket,
  toProxy: (leader: string) => string,
  staleCache: ReturnType<typeof createStaleCache> | undefined,
): void {
  let hasHandshake = false;
  let inTransaction = false;
  // at most one query is pending, because a client waits for each answer
  let query: string | null = null;
  let answer: Buffer[] = [];
  const onClientData = messageSplitter((type, raw, body) => {
    query = null;
    if (type === REQUEST.execSql) inTransaction = isOpenAfter(readText(body, 8).value, inTransaction);
    if (type === REQUEST.querySql && !inTransaction) {
      query = raw.toString('latin1');
      const staleAnswer = staleCache?.staleAnswerTo(query);
      if (staleAnswer) return void client.write(staleAnswer);
    }
    node.write(raw);
  });
  const onNodeData = messageSplitter((type, raw, body) => {
    if (type === RESPONSE.node) return void client.write(replaceLeaderAddress(body, toProxy));
    client.write(raw);
    if (query === null || type !== RESPONSE.rows) return;
    answer.push(raw);
    if (raw.at(-1) === MORE_ROWS_MARKER) return;
    staleCache?.remember(query, Buffer.concat(answer));
    answer = [];
  });
  client.on('data', (bytes: Buffer) => {
    if (hasHandshake) return onClientData(bytes);
    node.write(bytes.subarray(0, HANDSHAKE_BYTES));
    hasHandshake = true;
    onClientData(bytes.subarray(HANDSHAKE_BYTES));
  });
  node.on('data', onNodeData);
}

/** Returns a function that takes the bytes of a stream, and calls `onMessage` for each complete message. */
export function messageSplitter(onMessage: (type: number, raw: Buffer, body: Buffer) => void) {
  let buffered: Buffer = Buffer.alloc(0);
  return (bytes: Buffer): void => {
    buffered = Buffer.concat([buffered, bytes]);
    for (let next = takeMessage(buffered); next; next = takeMessage(buffered)) {
      const raw = buffered.subarray(0, buffered.length - next.rest.length);
      buffered = next.rest;
      onMessage(next.message.type, raw, next.message.body);
    }
  };
}

/** Whether a transaction is open after this statement. */
function isOpenAfter(sql: string, wasOpen: boolean): boolean {
  if (/^\s*begin/i.test(sql)) return true;
  return /^\s*(commit|end|rollback)/i.test(sql) ? false : wasOpen;
}

function replaceLeaderAddress(body: Buffer, toProxy: (leader: string) => string): Buffer {
  const leader = readText(body, 8).value;
  return encodeRequest(RESPONSE.node, body.subarray(0, 8), encodeText(leader === '' ? '' : toProxy(leader)));
}
