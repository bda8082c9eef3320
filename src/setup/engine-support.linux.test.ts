import assert from 'node:assert/strict';
import { release } from 'node:os';
import { type TestContext, test } from 'vitest';
import { fakeHost } from '../../test/helpers/fakes/fake-host.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { requireEngineForStacks, supportedEngine } from './engine-support.js';
import type { Host } from './host.js';
import { satisfy } from './satisfy.js';

const hostWith = (t: TestContext, info: string, platform: NodeJS.Platform = 'linux') =>
  fakeHost(t, { docker: `[ "$1" = info ] && echo '${info}'` }, { platform });
const requireEngine = (host: Host) => satisfy([supportedEngine], host, () => {});

test('the engine of this machine runs built-in databases and drivers', async (t) => {
  const host = hostWith(t, `[name=seccomp name=cgroupns] Debian kernel=${release()}`);
  assert.equal(await supportedEngine.check(host), 'on this machine');
  await requireEngineForStacks(host);
});

test.for([
  ['Docker Desktop in WSL', `[] Docker Desktop kernel=${release()}`, 'linux'],
  ['Colima on a Mac', '[] Ubuntu', 'darwin'],
  ['an engine with another kernel', '[] Ubuntu kernel=6.8.0-other', 'linux'],
] as const)('%s runs built-in databases, but no drivers', async ([, info, platform], t) => {
  const host = hostWith(t, info, platform);
  assert.equal(await supportedEngine.check(host), 'in a virtual machine');
  await assertUserError(requireEngineForStacks(host), /virtual machine.*\n.*A cluster of your own/);
});

test('a rootless engine is refused, with the alternatives', async (t) => {
  const host = hostWith(t, '[name=seccomp name=rootless] Debian');
  await assertUserError(requireEngine(host), /is rootless.*\n.*--runtime process.*DOCKER_HOST=unix:/);
  await assertUserError(requireEngineForStacks(host), /is rootless.*\n.*A cluster of your own/);
  const podman = fakeHost(t, { docker: 'case "$3" in *Rootless*) echo true ;; *) exit 125 ;; esac' });
  await assertUserError(requireEngine(podman), /is Podman without root/);
});

test('an engine with userns-remap runs no drivers', async (t) => {
  const host = hostWith(t, '[name=userns] Debian');
  await assertUserError(requireEngineForStacks(host), /userns-remap.*\n.*A cluster of your own/);
});

test('refusals on a Mac name neither processes nor the system’s socket', async (t) => {
  const host = hostWith(t, '[name=rootless] Ubuntu', 'darwin');
  for (const check of [requireEngine, requireEngineForStacks]) {
    const message = String(await check(host).catch(String));
    assert.match(message, /is rootless/);
    assert.doesNotMatch(message, /--runtime process|DOCKER_HOST/);
  }
});

test('Windows is sent to WSL 2', async (t) => {
  await assertUserError(requireEngine(hostWith(t, '[] Docker Desktop', 'win32')), /WSL 2/);
});
