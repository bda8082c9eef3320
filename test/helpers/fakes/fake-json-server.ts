import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished } from 'vitest';
import type { Dial } from '../../../collect/model/node.js';

/**
 * Answers HTTP requests for each `host:port` in `servers`, until the test ends. Returns a dial that leads every address to one server on the
 * loopback, because a fixed port may be taken, and macOS has only one loopback address.
 */
export async function fakeJsonServers<Body>(servers: Record<string, (body: Body) => object>): Promise<Dial> {
  const server = createServer(async (request, response) => {
    const respond = servers[request.headers.host ?? ''];
    const body = JSON.parse((await text(request)) || '{}');
    response.writeHead(respond ? 200 : 404, { connection: 'close' }).end(JSON.stringify(respond?.(body)));
  });
  onTestFinished(() => server.close().closeAllConnections());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return () => connect(port, '127.0.0.1');
}
