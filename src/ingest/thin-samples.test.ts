import assert from 'node:assert/strict';
import { test } from 'vitest';
import { thinSamples } from './thin-samples.js';

const samplesOf = (node: string, cpu: number[]) =>
  cpu.map((ns, s) => ({ node, time_ns: BigInt(100 + s) * 1_000_000_000n, cpu_ns: BigInt(ns) }));
const keptCpu = (samples: ReturnType<typeof samplesOf>) =>
  thinSamples(samples, 5).map(({ cpu_ns }) => Number(cpu_ns));

test('each node keeps a sample for every five seconds, and its last', () => {
  const samples = [...samplesOf('a', [0, 1, 2, 3, 4, 5, 6, 7]), ...samplesOf('b', [10, 11, 12])];
  assert.deepEqual(keptCpu(samples), [0, 5, 7, 10, 12]);
});

test('the samples on both sides of a restart stay', () => {
  assert.deepEqual(keptCpu(samplesOf('a', [10, 11, 12, 1, 2, 20, 21, 22])), [10, 12, 1, 20, 22]);
});
