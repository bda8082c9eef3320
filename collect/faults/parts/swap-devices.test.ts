import assert from 'node:assert/strict';
import { test } from 'vitest';
import { describeSwap } from './swap-devices.js';

const HEADER = 'Filename\tType\tSize\tUsed\tPriority\n';
const SWAPS = `${HEADER}/home/ann/my\\040swap  file\t1048572\t0\t-2\n/dev/zram0  partition\t524284\t0\t100\n/dev/sda2  partition\t2097148\t8\t-3\n`;

test('swap devices are described by type and size, without paths', () => {
  assert.equal(describeSwap(SWAPS), 'with swap (file, 1024 MiB + zram, 512 MiB + partition, 2048 MiB)');
  assert.equal(describeSwap(HEADER), 'with swap (none)');
});
