import assert from 'node:assert/strict';
import { test } from 'vitest';
import { writtenByFolder } from './own-layer.js';

/** Takes the lines of `docker diff`. */
function foldersOf(diff: string, mounts: string[] = []) {
  const changes = diff.split(', ').map((line) => ({ Kind: 'CAD'.indexOf(line[0]!), Path: line.slice(2) }));
  return Object.fromEntries(writtenByFolder(changes, mounts));
}

test('a file belongs to the deepest folder that the image has, or else to a new one at the top', () => {
  assert.deepEqual(foldersOf('C /var, C /var/lib, A /var/lib/db, A /var/lib/db/wal.log'), {
    '/var/lib': ['/var/lib/db/wal.log'],
  });
  assert.deepEqual(foldersOf('A /store, A /store/a, A /store/a/1, A /log'), {
    '/store': ['/store/a/1'],
    '/': ['/log'],
  });
});

test('mount points, deleted files, and what is never data do not count', () => {
  const noise = 'C /run, A /run/db.sock, C /var, C /var/log, A /var/log/db.log, C /tmp, A /tmp/db.pid';
  assert.deepEqual(foldersOf(`${noise}, C /etc, A /etc/db.conf, D /etc/motd`, ['/etc/db.conf']), {});
});

test('a mount holds what is below it, but not a folder whose name begins with its own', () => {
  assert.deepEqual(foldersOf('A /data, A /data/wal, A /data2, A /data2/wal', ['/data']), {
    '/data2': ['/data2/wal'],
  });
});

test('a path counts as data although a part of it looks like one that never is', () => {
  const paths = ['/db/run/1', '/db/1.pid.wal', '/db/docker-init.wal'];
  assert.deepEqual(foldersOf(paths.map((path) => `A ${path}`).join(', ')), { '/db': paths });
});
