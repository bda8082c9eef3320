import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { fakeHost } from '../../../src/tools/testing/fake-host.js';
import { copyImages } from './copy-images.js';
import type { Tunnel } from './tunnel.js';

/** Copies an image, with scripts in place of `docker save` and `docker load`. */
function copy(t: TestContext, save: string, load: string) {
  const { path } = fakeHost(t, { docker: `if [ "$1" = save ]; then ${save}; else ${load}; fi` });
  const usualPath = process.env['PATH'];
  t.onTestFinished(() => void Object.assign(process.env, { PATH: usualPath }));
  process.env['PATH'] = path;
  const tunnel = { host: { name: 'a' }, socket: 'unused', engine: { call: async () => undefined } };
  return copyImages(tunnel as unknown as Tunnel, new Map([['image', 'id']]), () => {});
}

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
