import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { fakeHost } from '../../test/helpers/fakes/fake-host.js';
import { isDebian, thisHost, which } from './host.js';

test('Debian, Ubuntu and systems based on them have apt', () => {
  assert.ok(isDebian('NAME="Debian GNU/Linux"\nID=debian\n'));
  assert.ok(isDebian('ID=ubuntu\nID_LIKE=debian\n'));
  assert.ok(isDebian('ID=linuxmint\nID_LIKE="ubuntu debian"\n'));
  assert.ok(!isDebian('ID=fedora\nNAME="not debian"\nVARIANT_ID=debian\n'));
  assert.ok(!isDebian(''));
});

test('a command is found on the PATH, but not a folder of that name', (t) => {
  const host = fakeHost(t, { docker: '' });
  assert.equal(which(host, 'docker'), `${host.path}/docker`);
  assert.equal(which({ ...host, path: `:/nowhere:${host.path}` }, 'docker'), `${host.path}/docker`);
  assert.equal(which({ ...host, path: host.folder }, 'bin'), undefined);
  assert.equal(which(host, 'dockerd'), undefined);
});

test('on Windows, a command has an extension', (t) => {
  const path = temporaryFolder(t);
  for (const file of ['jupyter-lab.exe', 'conda', 'conda.bat'])
    writeFileSync(join(path, file), '', { mode: 0o755 });
  const host = { ...thisHost(), path, platform: 'win32' as const };
  assert.equal(which(host, 'jupyter-lab'), join(path, 'jupyter-lab.exe'));
  assert.equal(which(host, 'conda'), join(path, 'conda.bat'));
});
