import assert from 'node:assert/strict';
import { Socket } from 'node:dgram';
import { test, vi } from 'vitest';
import { whyNoRoute } from './route.js';

test('a network is reachable if the kernel would send from an address within it', async () => {
  assert.equal(await whyNoRoute('127.0.0'), undefined);
  assert.match((await whyNoRoute('127.9.9'))!, / 127.9.9.11 .* lo /);
});

test('a network without any route is unreachable, and the reason says what to do', async () => {
  vi.spyOn(Socket.prototype, 'connect').mockImplementation(function (this: Socket) {
    const error = Object.assign(new Error('connect ENETUNREACH'), {
      code: 'ENETUNREACH',
      syscall: 'connect',
    });
    process.nextTick(() => this.emit('error', error));
  });
  assert.match((await whyNoRoute('127.9.9'))!, /127.9.9.11 .*ENETUNREACH.*--network/);
});
