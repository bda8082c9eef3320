import assert from 'node:assert/strict';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { test, vi } from 'vitest';
import { loopDevicesOf } from './host-disks.js';

test('a loop device is skipped if the kernel detaches it while the devices are listed', (t) => {
  vi.spyOn(fs, 'readdirSync').mockImplementation(() => ['loop-just-detached'] as never);
  vi.spyOn(fs, 'existsSync').mockImplementation(() => true);
  syncBuiltinESMExports();
  t.onTestFinished(() => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  });
  assert.deepEqual(loopDevicesOf('/var/tmp'), []);
});
