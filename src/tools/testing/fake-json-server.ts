import { vi } from 'vitest';

/**
 * Answers `fetch` until the test ends, by `host:port`. It is for servers with a fixed port, where a real one would not do: the port may be
 * taken, and macOS has only one loopback address.
 */
export function fakeJsonServers<Body>(servers: Record<string, (body: Body) => object>): void {
  vi.stubGlobal('fetch', async (url: string, { body }: RequestInit) => {
    const respond = servers[new URL(url).host];
    if (!respond) throw new TypeError(`no fake server at ${url}`);
    return Response.json(respond(JSON.parse(String(body))));
  });
}
