import assert from 'node:assert/strict';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { composeRuntime } from '../runtimes/compose.js';
import { readOwnBuild } from './own-build.js';

test('nodes run the dqlite from a folder of Debian packages, and runs record its version', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'packages-'));
  t.onTestFinished(() => rm(folder, { recursive: true }));
  const get =
    'cd /tmp && { apt-get update && apt-get download libdqlite0 && dpkg-deb -R libdqlite0*.deb own && rm *.deb && ' +
    'sed -i "s/^Version: .*/&+mine/" own/DEBIAN/control && dpkg-deb -b own own.deb; } >&2 && cat own.deb';
  const got = await execa('docker', ['run', '--rm', 'debian:trixie-slim', 'sh', '-c', get], {
    encoding: 'buffer',
  });
  await writeFile(join(folder, 'libdqlite0.deb'), got.stdout);
  const builds = { mine: await readOwnBuild(folder) };
  const runtime = composeRuntime(`test-own-${process.pid}`, () => {}, { builds });
  const { dqlite_version } = await runtime.prepare('mine', new Set(['registers']));
  assert.match(dqlite_version!, /^1\.18\.\d-.*\+mine$/);
});
