import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { ComparedRun } from '../../workflows/compare/compared-runs.js';
import { percentWithVerdict } from './compare.js';

test('a release that is judged better does not count as a slowdown that was found', () => {
  const missing = { median_ms: null, p99_ms: null, first_write_s: null, back_s: null };
  const run = (served: number) => [{ ...missing, kind: 'write', served } as ComparedRun];
  const configurations = [{ pairs: [[run(100), run(101)] as const], perBlock: 1 }];
  const speedUp = (one: ComparedRun) => ({ ...one, served: 2 * one.served! });
  assert.ok(percentWithVerdict(/worse|better/, configurations, 5, speedUp) > 90);
  assert.equal(percentWithVerdict(/worse/, configurations, 5, speedUp), 0);
});
