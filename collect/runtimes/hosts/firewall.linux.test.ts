import assert from 'node:assert/strict';
import { once } from 'node:events';
import { execa } from 'execa';
import { test } from 'vitest';
import { fakeHost } from '../../../test/helpers/fakes/fake-host.js';
import { HOSTS_OWN_NETWORK } from './network.js';
import { Overlay } from './overlay.js';

test.for([
  ['the hosts’ own network', HOSTS_OWN_NETWORK],
  ['the overlay', new Overlay('test', [])],
] as const)('in %s, an agent removes its firewall rules when the engine stops it', async ([, network], t) => {
  const machine = fakeHost(t, { iptables: '', unshare: 'shift; exec "$@"' });
  // in place of the agent: repeats its input
  const command = ['-c', network.agentOptions.wrapper ?? '', 'agent', '/bin/cat'];
  const container = execa('/bin/sh', command, { env: { PATH: machine.path }, reject: false });
  t.onTestFinished(() => void container.stdin.end());
  container.stdin.write('running\n');
  await once(container.stdout, 'data');

  container.kill('SIGTERM');
  await once(container.nodeChildProcess, 'exit');

  assert.match(machine.calls().at(-1) ?? '', /^iptables -w -X DQLITE-/);
});
