import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { test } from 'vitest';
import { fakeHost } from '../../src/tools/testing/fake-host.js';
import hosts from './hosts.js';

test('if the helper of one host cannot start, the other hosts get their firewall rules removed', async (t) => {
  const machine = fakeHost(t, {
    // in place of ssh: links the forwarded socket to the simulated engine of the host
    setpriv: `for a; do case $a in */engine:*) ln -s "\${a#*:}" "\${a%%:*}" ;; esac; done; exec sleep 60`,
    // in place of the helper's container: a shell that only finds the commands of this test
    docker: `case $(readlink "\${2#unix://}") in */a) PATH=$BIN exec /bin/sh ;; *) exit 1 ;; esac`,
    iptables: '',
  });
  const entries = ['a', 'b'].map((name, i) => {
    return { name, ssh: name, address: `127.0.0.${i + 1}`, socket: join(machine.folder, name) };
  });
  for (const { socket } of entries) {
    const version = JSON.stringify({ ApiVersion: '1.41', MinAPIVersion: '1.12' });
    const engine = createServer(({ url }, response) => response.end(url === '/version' ? version : '[]'));
    await new Promise<void>((resolve) => engine.listen(socket, resolve));
    t.onTestFinished(() => engine.close().closeAllConnections());
  }
  const file = join(machine.folder, 'hosts.yml');
  writeFileSync(file, JSON.stringify({ hosts: entries }));
  const usualPath = process.env['PATH'];
  t.onTestFinished(() => void Object.assign(process.env, { PATH: usualPath }));
  process.env['PATH'] = machine.path;
  const runtime = hosts.open('test', () => {}, { hosts: file });
  t.onTestFinished(() => runtime.close?.());

  const spec = { release: 'trixie', workers: 1, durationS: 1, driver: 'raft1' };
  await assert.rejects(runtime.up({ ...spec, workload: 'kvreadwrite' }), /the shell ended/);
  const chainChanges = machine.calls().filter((call) => /-[NX] DQLITE-IN/.test(call));
  assert.deepEqual(chainChanges.slice(-2), ['iptables -w -N DQLITE-IN', 'iptables -w -X DQLITE-IN']);
});
