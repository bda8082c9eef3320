import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../src/tools/testing/made-up-runs.js';
import { cgroupVersion } from '../observe/cgroup.js';
import { cpuSettings, engineLimits, limitMemoryIn } from './cgroup-limits.js';

test('a quarter of a core is 25 ms in every 100 ms, whoever sets the limit', () => {
  const values = (cpus: number | null, version: 1 | 2) =>
    cpuSettings(() => '', cpus, version).map(([, value]) => value);
  assert.deepEqual([values(0.25, 2), values(null, 2)], [['25000 100000'], ['max 100000']]);
  assert.deepEqual(
    [values(0.25, 1), values(null, 1)],
    [
      [100_000, 25_000],
      [100_000, -1],
    ],
  );
  assert.deepEqual(engineLimits.cpu(0.25), { CpuPeriod: 100_000, CpuQuota: 25_000 });
});

test('a node may swap four times its memory limit, whoever sets the limit', (t) => {
  // the engine and cgroup v1 limit memory and swap together
  assert.deepEqual(engineLimits.memory(100, { MemTotal: 8000 }), { Memory: 100, MemorySwap: 500 });
  const folder = temporaryFolder(t);
  const names = cgroupVersion === 2 ? ['max', 'swap.max'] : ['limit_in_bytes', 'memsw.limit_in_bytes'];
  const paths = names.map((name) => join(folder, `memory.${name}`));
  for (const path of paths) writeFileSync(path, '');
  const limitsAfter = (bytes: number | null) => {
    limitMemoryIn(() => folder, bytes);
    return paths.map((path) => readFileSync(path, 'utf8'));
  };
  assert.deepEqual(limitsAfter(100), cgroupVersion === 2 ? ['100', '400'] : ['100', '500']);
  assert.deepEqual(limitsAfter(null), cgroupVersion === 2 ? ['max', 'max'] : ['-1', '-1']);
});

test('removing the memory limit of a cgroup that is gone fails, so that the engine is asked instead', (t) => {
  const gone = join(temporaryFolder(t), 'gone');
  assert.throws(() => limitMemoryIn(() => gone, null), { code: 'ENOENT' });
});
