// Nothing here can leave this machine, even without the guard: other addresses are only given to stubs.
import assert from 'node:assert/strict';
import { createSocket } from 'node:dgram';
import { lookup, resolve4 } from 'node:dns';
import * as dnsPromises from 'node:dns/promises';
import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { type AddressInfo, Socket, type SocketConstructorOpts } from 'node:net';
import { connect as connectTls } from 'node:tls';
import { execa } from 'execa';
import { test, vi } from 'vitest';
import { assertStayedOffline, networkGuard } from './offline.js';

/** An address that is reserved for documentation. */
const ELSEWHERE = '203.0.113.7';
const neverLookUp = () => {};

/** A socket whose handle is a stub, so the kernel knows nothing of it. */
function stubbedSocket() {
  const connect = vi.fn(() => 0);
  const handle = { connect, connect6: connect, getAsyncId: () => 1 };
  return { socket: new Socket({ handle, manualStart: true } as unknown as SocketConstructorOpts), connect };
}

function assertRefused(attempt: () => unknown, target: string): void {
  const refusal = (error: Error) => error.message.includes(` ${target}, but may only reach the loopback`);
  assert.throws(attempt, refusal);
  assert.throws(assertStayedOffline, refusal);
}

test.for(['127.0.0.1', '127.9.9.11', '::1', '::ffff:127.0.0.1'])('a socket may dial %s', async (host) => {
  const { socket, connect } = stubbedSocket();
  socket.connect({ host, port: 9001 });
  await vi.waitUntil(() => connect.mock.calls.length === 1, { interval: 1 });
});

test.for([ELSEWHERE, '2001:db8::7', `::ffff:${ELSEWHERE}`, '127.0.0.1.invalid'])(
  'a socket that dials %s fails before it looks up or connects',
  async (host) => {
    const { socket, connect } = stubbedSocket();
    const lookUp = vi.fn();
    assertRefused(() => socket.connect({ host, port: 9001, lookup: lookUp }), host);
    await new Promise(setImmediate);
    assert.deepEqual([lookUp.mock.calls, connect.mock.calls], [[], []]);
  },
);

test('a port and a host are checked like options, also in the list that net.connect makes', () => {
  const { socket } = stubbedSocket();
  assertRefused(() => socket.connect(9001, ELSEWHERE), ELSEWHERE);
  assertRefused(() => socket.connect([{ host: ELSEWHERE, port: 9001 }, null] as never), ELSEWHERE);
});

test.fails('a test fails even if its client swallows the error', async () => {
  await Promise.allSettled([(async () => stubbedSocket().socket.connect(9001, ELSEWHERE))()]);
});

test('fetch, http and tls all dial through the method that is guarded', async (t) => {
  const server = createServer((_, response) => response.writeHead(200, { connection: 'close' }).end());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.onTestFinished(() => void server.close());
  const { port } = server.address() as AddressInfo;
  const connect = vi.spyOn(Socket.prototype, 'connect');

  await (await fetch(`http://127.0.0.1:${port}`)).text();
  assert.equal(connect.mock.calls.length, 1);
  await once(get({ host: '127.0.0.1', port, agent: false }), 'response');
  assert.equal(connect.mock.calls.length, 2);
  await once(connectTls({ host: '127.0.0.1', port }), 'error');
  assert.equal(connect.mock.calls.length, 3);
});

test('a datagram to another machine is refused', (t) => {
  // this socket waits for ever for its look-up, even of an address, so it is never bound
  const socket = createSocket({ type: 'udp4', lookup: neverLookUp });
  t.onTestFinished(() => void socket.unref());
  assertRefused(() => socket.send('hello', 9001, ELSEWHERE), ELSEWHERE);
  assertRefused(() => socket.send('hello', 0, 5, 9001, ELSEWHERE), ELSEWHERE);
  assertRefused(() => socket.connect(9001, ELSEWHERE), ELSEWHERE);
});

test('no name server is asked', () => {
  // without the guard, Node would reject these arguments before any query
  const noOptions = 'invalid' as never;
  const noName = 7 as never;
  assertRefused(() => lookup('db.invalid', noOptions, () => {}), 'db.invalid');
  assertRefused(() => dnsPromises.lookup('db.invalid', noOptions), 'db.invalid');
  assertRefused(() => resolve4(noName, () => {}), '7');
  assertRefused(() => new dnsPromises.Resolver().resolveTxt(noName), '7');
});

test('a Node process that a test starts ends when it dials another machine, even if it catches errors', async () => {
  const script = `
    const handle = { connect: () => (console.log('dialled'), 0), getAsyncId: () => 1 };
    try { new net.Socket({ handle, manualStart: true }).connect(9001, '${ELSEWHERE}'); } catch {}`;
  const { exitCode, stdout, stderr } = await execa(process.execPath, ['--eval', script], { reject: false });
  assert.deepEqual([exitCode, stdout], [113, '']);
  assert.ok(stderr.includes(`tried to connect to ${ELSEWHERE}`), stderr);
});

test('an address is of an own container only while its route leads to a bridge of the tests', () => {
  const routes = `
Iface	Destination	Gateway	Flags	RefCnt	Use	Metric	Mask
eth0	00000000	0101A8C0	0003	0	0	0	00000000
br0	0001A8C0	00000000	0001	0	0	0	00FFFFFF
tun0	000010AC	00000000	0001	0	0	0	0000F0FF
docker0	000011AC	00000000	0001	0	0	0	0000FFFF
tun0	000511AC	00000000	0001	0	0	0	00FFFFFF
br-0123456789ab	004D1CAC	00000000	0001	0	0	0	00FFFFFF
dr77-br	004D630A	00000000	0001	0	0	0	00FFFFFF`;
  const own = ['172.17.0.2', '172.28.77.11', '10.99.77.211'];
  const others = ['172.17.5.2', '172.28.78.11', '192.168.1.9', ELSEWHERE];
  assert.deepEqual(
    [...own, ...others].filter((address) => networkGuard.isBehindOwnBridge(address, routes)),
    own,
  );
});
