import { once } from 'node:events';
import { createServer, globalAgent } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { onTestFinished, vi } from 'vitest';

/**
 * Answers HTTP requests for each `host:port` in `servers`, until the test ends. Every connection is led to one server on the loopback,
 * because a fixed port may be taken, and macOS has only one loopback address.
 */
export function fakeJsonServers<Body>(servers: Record<string, (body: Body) => object>): void {
  const server = createServer(async (request, response) => {
    const respond = servers[request.headers.host ?? ''];
    const body = JSON.parse((await text(request)) || '{}');
    response.writeHead(respond ? 200 : 404, { connection: 'close' }).end(JSON.stringify(respond?.(body)));
  });
  const listening = once(server.listen(0, '127.0.0.1'), 'listening');
  const redirect = vi.spyOn(globalAgent, 'createConnection').mockImplementation((_options, onConnection) => {
    listening.then(() => onConnection?.(null, connect((server.address() as AddressInfo).port, '127.0.0.1')));
    return undefined;
  });
  onTestFinished(() => {
    redirect.mockRestore();
    server.close().closeAllConnections();
  });
}
