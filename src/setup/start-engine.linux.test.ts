import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { type FakeHost, fakeHost } from '../../test/helpers/fakes/fake-host.js';
import { UserError } from '../common/errors.js';
import { startEngine } from './start-engine.js';

const paths = ({ folder }: FakeHost) => ({
  log: join(folder, 'log'),
  enginePid: join(folder, 'docker.pid'),
  containerdPid: join(folder, 'containerd.pid'),
});

test('an engine is started with a log, and waited for', async (t) => {
  const host = fakeHost(t, {
    dockerd: 'echo $$ >"$FOLDER/pid"; echo listening; touch "$FOLDER/answers"; exec sleep 60',
  });
  await startEngine(host, async () => existsSync(join(host.folder, 'answers')), paths(host));
  process.kill(Number(readFileSync(join(host.folder, 'pid'), 'utf8')));
  assert.equal(readFileSync(paths(host).log, 'utf8'), 'listening\n');
});

test('the error for an engine that ends has the errors of its log', async (t) => {
  const host = fakeHost(t, {
    dockerd: 'echo "time=now level=info msg=hello"; echo "Devices cgroup is not mounted" >&2; exit 1',
  });
  await assert.rejects(
    startEngine(host, async () => false, paths(host)),
    (error) =>
      error instanceof UserError && /^ended .*\n {2}Devices cgroup is not mounted/.test(error.message),
  );
});

test('a killed engine’s old PID file does not stop the next one', async (t) => {
  const host = fakeHost(t, {
    dockerd: '[ -e "$FOLDER/docker.pid" ] || [ -e "$FOLDER/containerd.pid" ] || touch "$FOLDER/answers"',
  });
  // the number of this test’s process, which runs, but is no engine
  writeFileSync(paths(host).enginePid, `${process.pid}`);
  writeFileSync(paths(host).containerdPid, `${process.pid}`);
  await startEngine(host, async () => existsSync(join(host.folder, 'answers')), paths(host));
});

test('systemd starts the engine if it runs', async (t) => {
  const host = fakeHost(t, { systemctl: 'touch "$FOLDER/answers"' }, { hasSystemd: true });
  await startEngine(host, async () => existsSync(join(host.folder, 'answers')), paths(host));
  assert.deepEqual(host.calls(), ['systemctl start docker']);
});
