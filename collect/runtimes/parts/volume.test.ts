import assert from 'node:assert/strict';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { test } from 'node:test';
import { loopDevicesOf } from './volume.js';

test('a loop device is skipped if the kernel detaches it while the devices are listed', (t) => {
  t.mock.method(fs, 'readdirSync', () => ['loop-just-detached']);
  t.mock.method(fs, 'existsSync', () => true);
  syncBuiltinESMExports();
  t.after(() => {
    t.mock.restoreAll();
    syncBuiltinESMExports();
  });
  assert.deepEqual(loopDevicesOf('/var/tmp/raft1.img'), []);
});
