import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { fakeHost } from '../../../test/helpers/fakes/fake-host.js';
import { connectHosts } from './connect.js';
import { HOSTS_OWN_NETWORK } from './network.js';
import type { Tunnel } from './tunnel.js';

test('if one host cannot be connected, the other gets its firewall rules removed', async (t) => {
  const machine = fakeHost(t, {
    // in place of a container on host a: its command, which only finds the programs of this test
    docker: `[ "$1" = a ] || { echo no such image >&2; exit 1; }
      while [ "$1" != image ]; do shift; done; shift 2; PATH=$BIN exec /bin/sh "$@"`,
    node: `exec '${process.execPath}' "$@"`,
    iptables: '',
  });
  vi.stubEnv('PATH', machine.path);
  t.onTestFinished(() => void vi.unstubAllEnvs());
  const tunnels = ['a', 'b'].map((name) => ({
    host: { name },
    engine: { cliOptions: [name], call: async () => ({}) },
  }));

  const connecting = connectHosts(tunnels as unknown as Tunnel[], HOSTS_OWN_NETWORK, {
    campaign: 'test',
    image: 'image',
  });

  await assert.rejects(connecting, /host b has ended: no such image/);
  assert.equal(machine.calls().at(-1), 'iptables -w -X DQLITE-OUT');
});
