import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { buildLibraryOnHost } from './build-on-host.js';
import { readOwnBuild } from './own-build.js';

/** Adds a Debian package with one empty file to a folder. */
async function addPackage(t: TestContext, folder: string, name: string, file: string, architecture?: string) {
  const tree = temporaryFolder(t);
  const machine = architecture ?? (await execa('dpkg', ['--print-architecture'])).stdout;
  const control = { Package: name, Version: '1.18.9-1mine', Architecture: machine, Maintainer: 'me' };
  for (const path of ['DEBIAN/control', file]) mkdirSync(dirname(join(tree, path)), { recursive: true });
  const fields = Object.entries({ ...control, Description: name }).map((pair) => `${pair.join(': ')}\n`);
  writeFileSync(join(tree, 'DEBIAN', 'control'), fields.join(''));
  writeFileSync(join(tree, file), '');
  await execa('dpkg-deb', ['--build', tree, join(folder, `${name}_${machine}.deb`)]);
}

/** Returns the dqlite in a folder of packages, as the runtime process uses it. */
async function dqliteIn(t: TestContext, folder: string) {
  const before = process.env['XDG_CACHE_HOME'];
  process.env['XDG_CACHE_HOME'] = temporaryFolder(t);
  try {
    return await buildLibraryOnHost(await readOwnBuild(folder), () => {});
  } finally {
    if (before === undefined) delete process.env['XDG_CACHE_HOME'];
    else process.env['XDG_CACHE_HOME'] = before;
  }
}

const LIBRARY = 'usr/lib/x86_64-linux-gnu/libdqlite.so.0';

test('the library is found although there is a package of debug symbols, and its version is that of its package', async (t) => {
  const folder = temporaryFolder(t);
  await addPackage(t, folder, 'libdqlite0', LIBRARY);
  await addPackage(t, folder, 'libdqlite0-dbgsym', 'usr/lib/debug/.build-id/ab/cdef.debug');
  const { env, packageVersion } = await dqliteIn(t, folder);
  assert.match(env.LD_LIBRARY_PATH, /\/usr\/lib\/x86_64-linux-gnu$/);
  assert.equal(packageVersion, 'libdqlite0\t1.18.9-1mine');
});

test('packages without the library, or for another architecture, are refused', async (t) => {
  const folder = temporaryFolder(t);
  await addPackage(t, folder, 'libdqlite-dev', 'usr/include/dqlite.h');
  await addPackage(t, folder, 'libdqlite0', LIBRARY, 'hppa');
  await assert.rejects(dqliteIn(t, folder), /could not be built:\n.* libdqlite.so.0 /);
});
