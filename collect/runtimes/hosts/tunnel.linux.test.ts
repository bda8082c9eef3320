import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { type TestContext, test, vi } from 'vitest';
import { fakeHost } from '../../../test/helpers/fakes/fake-host.js';
import { openTunnels } from './tunnel.js';

/** Longer than the pause before ssh is started again. */
const TIME_FOR_RETRIES_MS = 1200;
const FORWARD = `for a; do case $a in */engine:*) link=\${a%%:*}; ln -sf "\${a#*:}" "$link" ;; esac; done`;
const REFUSE = `echo 'root@a: Permission denied (publickey).' >&2; exit 255`;
/** The first connection works until the file `cut` exists. */
const LOSE_FIRST_CONNECTION = `if [ ! -e "$FOLDER/cut" ]; then
  ${FORWARD}; until [ -e "$FOLDER/cut" ]; do sleep 0.05; done; rm "$link"; exit 255
fi`;

/** Opens a tunnel to a simulated engine, with a script in place of ssh. */
async function tunnelWith(t: TestContext, ssh: string) {
  const machine = fakeHost(t, { ssh });
  const socket = join(machine.folder, 'docker');
  const engine = createServer((_, response) => {
    response.setHeader('connection', 'close');
    response.end(JSON.stringify({ ApiVersion: '1.41', MinAPIVersion: '1.12' }));
  });
  await new Promise<void>((resolve) => engine.listen(socket, resolve));
  t.onTestFinished(() => engine.close().closeAllConnections());
  const file = join(machine.folder, 'hosts.yml');
  writeFileSync(
    file,
    JSON.stringify({ hosts: [{ name: 'a', ssh: 'root@a', address: '127.0.0.1', socket }] }),
  );
  vi.stubEnv('PATH', machine.path);
  t.onTestFinished(() => void vi.unstubAllEnvs());

  const [tunnel] = await openTunnels(file);
  assert.ok(tunnel);
  t.onTestFinished(tunnel.close);
  const cut = () => writeFileSync(join(machine.folder, 'cut'), '');
  return { whyUnusable: tunnel.whyUnusable, cut, logins: () => machine.calls().length };
}

test('a failed forwarding is reported in ssh’s words, while ssh still runs', async (t) => {
  const complaint = 'channel 2: open failed: administratively prohibited: open failed';
  const { whyUnusable } = await tunnelWith(t, `echo '${complaint}' >&2; exec sleep 60`);
  assert.match((await whyUnusable()) ?? '', new RegExp(`^ssh root@a: ${complaint}.*AllowTcpForwarding`));
});

test('a banner is no failure', async (t) => {
  const { whyUnusable } = await tunnelWith(t, `echo Welcome >&2; sleep 0.3; ${FORWARD}; exec sleep 60`);
  assert.equal(await whyUnusable(), undefined);
});

test.for([
  [REFUSE, 'root@a: Permission denied (publickey).'],
  [`printf 'No more keys\\r\\nDisconnected\\r\\n' >&2; exit 255`, 'No more keys; Disconnected'],
  ['exit 3', 'it has ended (exit code 3)'],
] as const)('a first login that fails is reported, and not repeated: %s', async ([ssh, reason], t) => {
  const { whyUnusable, logins } = await tunnelWith(t, ssh);
  await sleep(TIME_FOR_RETRIES_MS);
  assert.equal(await whyUnusable(), `ssh root@a: ${reason}`);
  assert.equal(logins(), 1);
});

test('a lost connection is made again', async (t) => {
  const { whyUnusable, cut, logins } = await tunnelWith(
    t,
    `${LOSE_FIRST_CONNECTION}; ${FORWARD}; exec sleep 60`,
  );
  cut();
  await vi.waitUntil(async () => logins() === 2 && (await whyUnusable()) === undefined, 10_000);
});

test('a login that is refused after a lost connection is not repeated', async (t) => {
  const { whyUnusable, cut, logins } = await tunnelWith(t, `${LOSE_FIRST_CONNECTION}; ${REFUSE}`);
  cut();
  await vi.waitUntil(async () => (await whyUnusable())?.includes('Permission denied'), 10_000);
  await sleep(TIME_FOR_RETRIES_MS);
  assert.equal(logins(), 2);
});
