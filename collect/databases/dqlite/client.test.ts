import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { type TestContext, test } from 'vitest';
import { HANDSHAKE_BYTES } from '../../../test/helpers/clusters/node-proxy.js';
import { DqliteClient } from './client.js';
import { encodeRequest, encodeText, encodeWord, RESPONSE } from './wire.js';

const EXPIRED = 'leadership transfer failed';

/** Asks for a transfer from a leader that answers with these errors, and then with success. */
async function transferAfter(t: TestContext, errors: string[]) {
  const server = createServer((socket) => {
    socket.on('error', () => {});
    socket.on('data', () => {
      if (socket.bytesRead <= HANDSHAKE_BYTES) return;
      const error = errors.shift();
      socket.write(
        error
          ? encodeRequest(RESPONSE.failure, encodeWord(1n), encodeText(error))
          : encodeRequest(RESPONSE.empty, encodeWord(0n)),
      );
    });
  });
  t.onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const client = new DqliteClient(
    { host: '127.0.0.1', port: (server.address() as AddressInfo).port },
    10_000,
  );
  await client.transferTo(2n).finally(() => client.close());
}

test('a transfer that expires is requested again, up to three times in all', async (t) => {
  await assert.doesNotReject(transferAfter(t, [EXPIRED, EXPIRED]));
  await assert.rejects(transferAfter(t, [EXPIRED, EXPIRED, EXPIRED]), /failed 3 times/);
});

test('a transfer that is refused is not requested again', async (t) => {
  await assert.rejects(transferAfter(t, ['not leader']), /not leader/);
});
