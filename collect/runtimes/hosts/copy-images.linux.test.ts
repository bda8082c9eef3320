import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { fakeHost } from '../../../test/helpers/fakes/fake-host.js';
import type { Engine } from '../../docker/api.js';
import { chooseBuilders, copyImages } from './copy-images.js';
import type { Tunnel } from './tunnel.js';

/** Copies an image, with scripts in place of `docker save` and `docker load`. */
function copy(t: TestContext, save: string, load: string, imageOnHost?: object) {
  const { path } = fakeHost(t, { docker: `if [ "$1" = save ]; then ${save}; else ${load}; fi` });
  const usualPath = process.env['PATH'];
  t.onTestFinished(() => void Object.assign(process.env, { PATH: usualPath }));
  process.env['PATH'] = path;
  return copyImages(engineWith(IMAGE), hostWith('a', imageOnHost), ['image'], () => {});
}

const IMAGE = { Id: 'sha256:1', RootFS: { Layers: ['base', 'client'] }, Config: { Labels: {} } };
const engineWith = (response?: object) =>
  ({ cliOptions: [], call: async () => response }) as unknown as Engine;
const hostWith = (name: string, response?: object) =>
  ({ host: { name }, engine: engineWith(response) }) as Tunnel;

const LARGE_ARCHIVE = "head -c 5000000 /dev/zero | tr '\\0' '\\377'";

test('the archive arrives unchanged', async (t) => {
  await copy(t, LARGE_ARCHIVE, `[ "$(cksum)" = "$(${LARGE_ARCHIVE} | cksum)" ]`);
});

test('if this machine cannot save the images, the error says why', async (t) => {
  const copying = copy(t, 'echo "no space left" >&2; exit 1', 'cat; echo "unexpected EOF" >&2; exit 1');
  await assert.rejects(copying, /docker save: no space left/);
});

test('if the host cannot load the images, the error says why', async (t) => {
  await assert.rejects(copy(t, LARGE_ARCHIVE, 'echo "no space left" >&2; exit 1'), /host a: .*no space left/);
});

test('an image is copied again only if its layers differ, whatever its id', async (t) => {
  await copy(t, 'exit 1', 'exit 1', { ...IMAGE, Id: 'sha256:2' });
  await assert.rejects(
    copy(t, 'exit 1', 'exit 1', { ...IMAGE, RootFS: { Layers: ['base'] } }),
    /not be copied/,
  );
});

test('from an Arm laptop, the first Intel host builds the images of all Intel hosts', async () => {
  const laptop = engineWith({ Architecture: 'aarch64' });
  const hosts = Object.entries({ a: 'x86_64', b: 'aarch64', c: 'x86_64' }).map(([name, Architecture]) =>
    hostWith(name, { Architecture }),
  );
  const [arm, intel] = await chooseBuilders(laptop, hosts);
  assert.deepEqual(arm, { builder: laptop, destinations: [hosts[1]] });
  assert.deepEqual(intel, { builder: hosts[0]?.engine, destinations: [hosts[0], hosts[2]] });
});
