import { randomBytes, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { inspect } from 'node:util';
import { adaptCommands } from '../../common/adapt-commands.js';
import { UserError } from '../../common/errors.js';
import { say } from '../../common/say.js';
import { bundleScript } from '../report/script.js';
import type { ExplorerData } from './database.js';
import { handleRequest } from './handlers.js';
import { CONTENT_SECURITY_POLICY, explorerPage, SCRIPT_PATH } from './page.js';

/** The address holds the reader's query. This is the most that Chromium sends. */
const MAX_ADDRESS_BYTES = 2 ** 21;

/** Serves the explorer on loopback. Every request needs the random token in the returned URL, except the one for the page's script. */
export async function serve(data: ExplorerData, port = 0, warning = '') {
  const token = randomBytes(24).toString('base64url');
  const script = await bundleScript('dist/src/pages/explore/browser/main.js');
  const site = { data, page: await explorerPage(data, warning), script, token };
  const server = createServer({ maxHeaderSize: MAX_ADDRESS_BYTES }, (request, response) => {
    respond(site, request, response).catch((error: Error) => {
      if (request.socket.destroyed) return; // the query was interrupted, because nobody waits for it
      if (error instanceof UserError) return send(response, 400, 'text/plain', error.message);
      send(response, 500, 'text/plain', 'the explorer failed: see the error in its terminal');
      say(inspect(error));
    });
  });
  server.listen(port, '127.0.0.1');
  await once(server, 'listening').catch(({ code, message }: NodeJS.ErrnoException) => {
    const isTaken = code === 'EADDRINUSE';
    throw new UserError(isTaken ? `port ${port} is in use: choose another with --port` : message);
  });
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/?token=${token}`,
    async close() {
      server.close().closeAllConnections();
      await once(server, 'close');
    },
  };
}

async function respond(
  { data, page, script, token }: { data: ExplorerData; page: string; script: string; token: string },
  request: IncomingMessage,
  response: ServerResponse,
): Promise<void> {
  const refuse = (status: number, message: string) => send(response, status, 'text/plain', message);
  const host = request.headers.host ?? '';
  // another site could point its own host name at this machine (DNS rebinding), so only loopback names are accepted
  if (!LOOPBACK.test(host))
    return refuse(403, `expected the host name 127.0.0.1 or localhost, received ${host}`);
  const { pathname, searchParams } = new URL(`http://localhost${request.url}`);
  if (request.method === 'GET') {
    if (pathname === SCRIPT_PATH) return send(response, 200, 'text/javascript', script);
    if (pathname !== '/') return refuse(404, 'no such page');
    if (!matchesSecret(searchParams.get('token'), token)) return refuse(403, BAD_TOKEN);
    return send(response, 200, 'text/html', page);
  }
  if (request.method !== 'POST') return refuse(405, 'expected GET or POST');
  if (!matchesSecret(request.headers.authorization, `Bearer ${token}`)) return refuse(403, BAD_TOKEN);
  const ended = new AbortController();
  response.on('close', () => ended.abort());
  const body = await json(request).catch(() => {
    throw new UserError('expected JSON');
  });
  return send(response, 200, 'text/plain', await handleRequest(data, pathname, body, ended.signal));
}

/** Names that always mean this machine. Any port is accepted, because an ssh tunnel may use another one. */
const LOOPBACK = /^(127\.0\.0\.1|localhost|\[::1\])(:\d+)?$/i;

const BAD_TOKEN = adaptCommands(
  'the token is missing or wrong: open the address that "npm run explore" printed',
);

function matchesSecret(received: string | null | undefined, expected: string): boolean {
  const [a, b] = [Buffer.from(received ?? ''), Buffer.from(expected)];
  return a.length === b.length && timingSafeEqual(a, b);
}

function send(response: ServerResponse, status: number, type: string, content: string): void {
  response.writeHead(status, {
    'content-security-policy': CONTENT_SECURITY_POLICY,
    'content-type': `${type}; charset=utf-8`,
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
    'referrer-policy': 'no-referrer',
  });
  response.end(content);
}
