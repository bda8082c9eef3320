import { Agent, type ClientRequestArgs, type IncomingMessage, request } from 'node:http';
import type { Duplex } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { Address, Dial } from '../../model/node.js';

export function postJson<T>(address: Address, path: string, timeoutMs: number, body = {}): Promise<T> {
  return fetchJson(address, path, timeoutMs, { method: 'POST', body: JSON.stringify(body) });
}

/** Returns the node's response, parsed as JSON. @throws if the node refuses the request, or does not answer in time */
export async function fetchJson<T>(
  { host, port, dial }: Address,
  path: string,
  timeoutMs: number,
  { method = 'GET', body }: { method?: string; body?: string } = {},
): Promise<T> {
  const options = {
    host,
    port,
    path,
    method,
    agent: dial && poolOf(dial),
    signal: AbortSignal.timeout(timeoutMs),
  };
  const throwWithPath = (error: Error) => {
    throw new Error(`${path}: ${(error.cause as Error | undefined)?.message ?? error.message}`);
  };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(options, resolve).on('error', reject).end(body);
  }).catch(throwWithPath);
  const content = await text(response).catch(throwWithPath);
  if (response.statusCode !== 200) throw new Error(`${path}: ${response.statusCode}`);
  return JSON.parse(content) as T;
}

const pools = new WeakMap<Dial, Agent>();

function poolOf(dial: Dial): Agent {
  const pool = pools.get(dial) ?? new RelayedPool(dial);
  pools.set(dial, pool);
  return pool;
}

/** Keeps relayed connections open, as Node does for direct ones. They lack the methods of a socket that the defaults would call. */
class RelayedPool extends Agent {
  constructor(private readonly dial: Dial) {
    super({ keepAlive: true });
  }

  override createConnection({ host, port }: ClientRequestArgs): Duplex {
    return Object.assign(this.dial(String(host), Number(port)), { ref: () => {} });
  }

  override keepSocketAlive(): boolean {
    return true;
  }
}
