import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { test } from 'vitest';
import {
  assertConfirmedAndEnded,
  runFault,
  runFaults,
  TEST_CAMPAIGN,
} from '../../test/helpers/clusters/fault-trial.js';
import { loopDevicesOf, mountsBelow, volumesFolder } from '../disks/host-disks.js';

// only Compose can emulate disks
test('with a fixed flush time, a power cut loses exactly what was not flushed', async () => {
  const load = { workload: 'registers', client: { rate: 60 }, nodes: { flush_ms: 1 } };
  const [result] = await runFaults('compose', [['power-cut', 'all']], load);
  assertConfirmedAndEnded(result, 'unsynced_bytes');
  assertConfirmedAndEnded(result, 'synced_bytes');
});

for (const runtime of ['process', 'compose'] as const) {
  test(`${runtime}: a full disk refuses writes until some of it is freed`, async () => {
    assertConfirmedAndEnded(await runFault(runtime, 'disk-full', 'follower'), 'writes_refused');
  });

  test(`${runtime}: a read-only disk refuses writes until it is mended`, async () => {
    assertConfirmedAndEnded(await runFault(runtime, 'disk-read-only', 'follower'), 'writes_refused');
  });

  test(`${runtime}: a write of a slow disk takes as much longer as was asked`, async () => {
    const result = await runFault(runtime, 'disk-slow', 'follower', 20);
    assertConfirmedAndEnded(result, 'write_time');
    assert.ok(Number(result.evidence[0]!.during) < 60, `${result.evidence[0]!.during} ms`);
  });

  test(`${runtime}: a power cut ends all nodes, and loses what was not on their disks`, async () => {
    const result = await runFault(runtime, 'power-cut', 'all');
    assertConfirmedAndEnded(result, 'unsynced_bytes', 'synced_bytes');
  });

  test(`${runtime}: nothing is left of the file systems`, () => {
    const folder = volumesFolder(TEST_CAMPAIGN);
    assert.deepEqual([mountsBelow(folder), loopDevicesOf(folder), existsSync(folder)], [[], [], false]);
  });
}
