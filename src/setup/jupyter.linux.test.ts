import assert from 'node:assert/strict';
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { test, vi } from 'vitest';
import { type FakeHost, fakeHost } from '../../test/helpers/fakes/fake-host.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { lockForWriting } from '../common/write-with-lock.js';
import { which } from './host.js';
import { jupyter, jupyterCommand, programFolders } from './jupyter.js';
import { satisfy } from './satisfy.js';

const OWN = '"$FOLDER/cache/jupyter"';
const INSTALLS = `mkdir -p ${OWN}/bin; cd ${OWN}/bin
  for one in python jupyter-lab; do printf '#!/bin/sh\\necho %s "$@" >>"%s"\\n' $one "$FOLDER/calls" >$one; chmod +x $one; done`;
const FAILS = `mkdir -p ${OWN}/half; echo "no network" >&2; exit 1`;

const setUp = (host: FakeHost) => satisfy([jupyter], host, () => {});
const own = (host: FakeHost, path = '') => join(host.cacheFolder, 'jupyter', path);
const installations = (host: FakeHost) =>
  host.calls().flatMap((call) => (/^$|--version/.test(call) ? [] : call.replaceAll(own(host), 'OWN')));

test.for(['jupyter-lab', 'jupyter-notebook'])('the user’s %s is taken', async (program, t) => {
  const host = fakeHost(t, { [program]: '', uv: INSTALLS });
  await setUp(host);
  assert.deepEqual(installations(host), []);
  assert.deepEqual(jupyterCommand(host), { program, path: host.path });
});

test.for<[string, string[]]>([
  ['uv', ['uv venv OWN', 'uv pip install --python OWN/bin/python jupyterlab']],
  ['python3', ['python3 -m venv OWN', 'python -m pip install jupyterlab']],
  ['conda', ['conda create --yes --prefix OWN --override-channels --channel conda-forge jupyterlab']],
])('without root, %s installs JupyterLab once', async ([tool, commands], t) => {
  const host = fakeHost(t, { [tool]: INSTALLS, 'apt-get': '', sudo: '' }, { isDebian: true });
  await setUp(host);
  await setUp(host);
  assert.deepEqual(installations(host), commands);
  const { program, path } = jupyterCommand(host);
  assert.equal(which({ ...host, path }, program), own(host, 'bin/jupyter-lab'));
});

test('after a tool that fails or installs nothing, the next starts afresh', async (t) => {
  const host = fakeHost(t, { uv: FAILS, micromamba: `mkdir -p ${OWN}`, mamba: INSTALLS, conda: INSTALLS });
  await setUp(host);
  assert.deepEqual(
    installations(host).map((call) => call.split(' ')[0]),
    ['uv', 'micromamba', 'mamba'],
  );
  assert.equal(existsSync(own(host, 'half')), false);
});

test('a tool shows its progress, and one that makes none is given up', async (t) => {
  const uv =
    'until [ -e "$FOLDER/cache/go" ]; do sleep 0.1; done; echo Collecting jupyterlab; exec sleep 600';
  const host = fakeHost(t, { uv, conda: INSTALLS });
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  t.onTestFinished(() => void vi.useRealTimers());
  const said: string[] = [];
  const installed = satisfy([jupyter], host, (line) => said.push(line.trim()));
  await vi.waitUntil(() => vi.getTimerCount() > 0, 10_000);
  vi.advanceTimersByTime(30_000);
  writeFileSync(join(host.cacheFolder, 'go'), '');
  while (!said.includes('Collecting jupyterlab')) {
    await pause(500);
    vi.advanceTimersByTime(10_000);
  }
  vi.advanceTimersByTime(120_000);
  await installed;
  const afterOutput = said.slice(said.indexOf('Collecting jupyterlab') + 1);
  assert.equal(afterOutput[0], 'no progress for 10 s, giving up at 120 s');
  assert.equal(afterOutput[11], 'that failed; trying conda …');
});

test('if all fail, the error has each cause, and nothing is left', async (t) => {
  const host = fakeHost(t, { python3: FAILS, conda: FAILS });
  await assertUserError(
    setUp(host),
    /python3 .* failed:\s+no network\s+conda .* failed:\s+no network\s+install uv/,
  );
  assert.deepEqual(readdirSync(host.cacheFolder), []);
});

test('a signal stops the installation, and nothing is left', async (t) => {
  const host = fakeHost(t, { uv: `mkdir -p ${OWN}; exec sleep 20`, conda: INSTALLS });
  const stopped = assert.rejects(setUp(host), /stopped by SIGHUP/);
  await vi.waitUntil(() => existsSync(own(host)), 10_000);
  process.emit('SIGHUP', 'SIGHUP');
  await stopped;
  assert.deepEqual(installations(host), ['uv venv OWN']);
  assert.deepEqual(readdirSync(host.cacheFolder), []);
});

test('an installation that was killed, or has lost its Python, is made again', async (t) => {
  const host = fakeHost(t, { conda: INSTALLS });
  await setUp(host);
  rmSync(own(host, '.complete'));
  await setUp(host);
  writeFileSync(own(host, 'bin/jupyter-lab'), '#!/nowhere/python\n');
  await setUp(host);
  assert.equal(installations(host).length, 3);
});

test('two commands do not install at once', async (t) => {
  const host = fakeHost(t, { conda: INSTALLS });
  lockForWriting(own(host));
  await assertUserError(setUp(host), /another process/);
});

test('root on Debian gets the package', async (t) => {
  const apt = '[ "$1" = update ] || cp "$0" "$BIN/jupyter-notebook"';
  const host = fakeHost(t, { 'apt-get': apt, uv: INSTALLS }, { isDebian: true, isRoot: true });
  await setUp(host);
  assert.match(host.calls().at(-1)!, /^apt-get install .* jupyter-notebook$/);
});

test('on Windows, programs and conda’s libraries are in other folders', () => {
  assert.deepEqual(programFolders('C:\\env', 'win32'), [
    'C:\\env\\Scripts',
    'C:\\env',
    'C:\\env\\Library\\bin',
  ]);
});
