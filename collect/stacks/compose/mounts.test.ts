import assert from 'node:assert/strict';
import { once } from 'node:events';
import { symlinkSync, truncateSync } from 'node:fs';
import { createServer } from 'node:net';
import { join, relative, resolve } from 'node:path';
import { test } from 'vitest';
import { composeProject } from '../../../test/helpers/clusters/compose-project.js';
import { parseConfig } from './config.js';
import { planMounts } from './mounts.js';

const BINARY = Buffer.from([1, 0, 2]);

/** Plans the mounts of the node `db` and of the service `app`. Paths are relative to the folder. */
function plan(folder: string, mounts: { db?: string[]; app?: string[] }, data: string | null = null) {
  const service = (list: string[] = []) => ({ volumes: list.map((mount) => resolve(folder, mount)) });
  const config = parseConfig(
    JSON.stringify({ services: { db: service(mounts.db), app: service(mounts.app) } }),
  );
  const { roots, entries, missing, refusals } = planMounts(config, { nodes: ['db'], data });
  const short = (paths: readonly string[]) => paths.map((path) => relative(folder, path));
  return {
    roots: short(roots),
    entries: short(entries),
    missing: short(missing),
    refusal: refusals.join('\n'),
  };
}

test('configuration is copied, and a mount inside another is copied once', (t) => {
  const { folder } = composeProject(t, { 'conf/db/a.conf': 'a', 'conf/keys.jks': BINARY });
  assert.deepEqual(plan(folder, { db: ['conf/db:/etc/db', 'logs:/logs'], app: ['conf:/conf'] }), {
    roots: ['conf'],
    entries: ['conf', 'conf/db', 'conf/db/a.conf', 'conf/keys.jks'],
    missing: ['logs'],
    refusal: '',
  });
});

test('the data folder of a node starts empty, also as a part of another mount', (t) => {
  const { folder } = composeProject(t, { 'db/a.conf': 'a', 'db/data/table': BINARY });
  const { entries, refusal } = plan(folder, { db: ['db:/db'], app: ['db/data:/backup:ro'] }, '/db/data/');
  assert.deepEqual([entries, refusal], [['db', 'db/a.conf', 'db/data'], '']);
});

test('a mount that looks like real data is refused, with what to do', (t) => {
  const { folder } = composeProject(t, { 'text/log': 'SET a 1', 'binary/table': BINARY });
  assert.match(
    plan(folder, { db: ['text:/data'] }).refusal,
    /has log, which is probably real data.*data: '\/data'/,
  );
  assert.match(plan(folder, { app: ['binary:/store'] }).refusal, /services.app.volumes: .*mount a volume/);
  assert.equal(plan(folder, { db: ['binary:/data:ro'], app: ['text:/data'] }).refusal, '');
});

test('a mount through a symbolic link is copied from its target, so that the copy does not lead back', (t) => {
  const { folder } = composeProject(t, { 'conf/a': 'a', 'real/b': 'b' });
  symlinkSync(join(folder, 'real'), join(folder, 'conf/link'));
  symlinkSync(join(folder, 'gone'), join(folder, 'conf/dead'));
  const { roots, missing } = plan(folder, { db: ['conf:/a', 'conf/link:/b', 'conf/link/new:/c'] });
  assert.deepEqual([roots, missing], [['conf', 'real'], ['real/new']]);
  for (const source of ['conf/dead', 'conf/dead/new'])
    assert.match(plan(folder, { db: [`${source}:/a`] }).refusal, /link whose target does not exist/);
});

test('sockets are refused, also read-only and inside a folder', async (t) => {
  const { folder } = composeProject(t, { 'run/pid': '1' });
  const server = createServer().listen(join(folder, 'run/db.sock'));
  t.onTestFinished(() => void server.close());
  await once(server, 'listening');
  assert.match(plan(folder, { app: ['run/db.sock:/s:ro'] }).refusal, /db.sock is a socket/);
  assert.match(plan(folder, { app: ['run:/run:ro'] }).refusal, /has db.sock, which is a socket/);
  assert.match(plan(folder, { app: ['docker.sock:/s:ro'] }).refusal, /socket of Docker/);
});

test('the folders of the system are refused', () => {
  for (const source of ['/', '/proc', '/sys/fs', '/dev/null'])
    assert.match(plan('/', { app: [`${source}:/host:ro`] }).refusal, /system/);
});

test('the limit of size holds for all mounts together', (t) => {
  const { folder } = composeProject(t, { a: '', b: '' });
  for (const name of ['a', 'b']) truncateSync(join(folder, name), 30e6);
  assert.equal(plan(folder, { db: ['a:/a:ro'], app: ['a:/a:ro'] }).refusal, '');
  assert.match(plan(folder, { db: ['a:/a:ro', 'b:/b:ro'] }).refusal, /b is too large.* 50 MB/);
});
