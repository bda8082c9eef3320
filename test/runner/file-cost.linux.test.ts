import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { startMeasuring } from './file-cost.js';
import { formatSlowest } from './slowest-reporter.js';

test('the CPU time of a file includes that of its child processes', async () => {
  const costSoFar = startMeasuring();
  await execa(process.execPath, ['-e', 'while (process.cpuUsage().user < 500_000);']);
  const { cpuS } = costSoFar();
  assert.ok(cpuS >= 0.48, `${cpuS} s`);
});

test('the ten slowest files are listed by their wall time, above the total of all', () => {
  const files = Array.from({ length: 12 }, (_, i) => ({ path: `${i}.test.ts`, wallS: i, cpuS: 0.5 }));
  const lines = formatSlowest(files).trimEnd().split('\n');
  assert.deepEqual(
    [lines[1], lines[10], lines[11]],
    ['    11.0     0.5  11.test.ts', '     2.0     0.5  2.test.ts', '    66.0     6.0  all 12 files'],
  );
});
