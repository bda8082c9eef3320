import assert from 'node:assert/strict';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'vitest';
import { lockCampaign, wasKilled } from './campaign-lock.js';

const isRoot = process.getuid!() === 0;

test('a lock that another user has left says to choose another name', { skip: !isRoot }, () => {
  // not below TMPDIR, which the other user may be unable to enter
  const folder = mkdtempSync('/tmp/shared-');
  chmodSync(folder, 0o1777);
  const path = join(folder, 'dqlite-reliability-mine.lock');
  writeFileSync(path, '1 1 another-boot');
  process.seteuid!('nobody');
  try {
    assert.throws(() => lockCampaign('mine', folder), {
      message: new RegExp(`another user.* mine .*${path}.*--name`),
    });
  } finally {
    process.seteuid!(0);
    rmSync(folder, { recursive: true });
  }
});

test('a campaign was killed if its lock has outlived its process', () => {
  const name = `killed-${process.pid}`;
  writeFileSync(join(tmpdir(), `dqlite-reliability-${name}.lock`), '1 1 another-boot');
  assert.equal(wasKilled(name), true);
  const unlock = lockCampaign(name);
  assert.equal(wasKilled(name), false);
  unlock();
  assert.equal(wasKilled(name), false);
});
