import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { test } from 'vitest';
import { fakeHost } from '../../../test/helpers/fakes/fake-host.js';
import { checkHosts } from './check.js';

test('if the check of one host fails, its report has the reason, and the other host is checked', async (t) => {
  const machine = fakeHost(t, {
    // in place of ssh: links the forwarded socket to the simulated engine of the host
    ssh: `for a; do case $a in */engine:*) ln -s "\${a#*:}" "\${a%%:*}" ;; esac; done; exec sleep 60`,
  });
  const hosts = ['good', 'broken'].map((name, i) => {
    return { name, ssh: name, address: `127.0.0.${i + 1}`, socket: join(machine.folder, name) };
  });
  for (const { name, socket } of hosts) {
    const engine = createServer(({ url = '' }, response) => {
      if (url.includes('/images/')) response.writeHead(404).end();
      else if (name === 'broken' && url.endsWith('/info')) response.writeHead(500).end('out of order');
      else response.end(JSON.stringify({ ApiVersion: '1.41', MinAPIVersion: '1.12', NCPU: 4 }));
    });
    await new Promise<void>((resolve) => engine.listen(socket, resolve));
    t.onTestFinished(() => engine.close().closeAllConnections());
  }
  const file = join(machine.folder, 'hosts.yml');
  writeFileSync(file, JSON.stringify({ hosts }));
  const usualPath = process.env['PATH'];
  t.onTestFinished(() => void Object.assign(process.env, { PATH: usualPath }));
  process.env['PATH'] = machine.path;

  const { reports, warnings } = await checkHosts(file, 'trixie');
  const [good, broken] = reports;
  assert.match(warnings.join(), /network and swap were not checked on good, broken/);
  assert.equal(good!.problem, undefined);
  assert.equal(Object(good!.facts).cores, '4');
  assert.equal(broken!.host.name, 'broken');
  assert.match(broken!.problem!, /out of order/);
});
