import assert from 'node:assert/strict';
import { test } from 'vitest';
import { edgesOnCycles, shortestPath } from './graph.js';

const steps = (...pairs: [from: number, to: number][]) => pairs.map(([from, to]) => ({ from, to }));

test('steps between nodes that reach each other are part of a cycle', () => {
  const all = steps([0, 1], [1, 2], [2, 1], [2, 3], [3, 4]);
  assert.deepEqual(edgesOnCycles(5, all), steps([1, 2], [2, 1]));
});

test('a cycle of a hundred thousand nodes is found', () => {
  const nodes = 100_000;
  const cycle = Array.from({ length: nodes }, (_, i) => ({ from: i, to: (i + 1) % nodes }));
  assert.equal(edgesOnCycles(nodes, cycle).length, nodes);
  assert.deepEqual(edgesOnCycles(nodes, cycle.slice(0, -1)), []);
});

test('the shortest path is found if there is one', () => {
  const out = new Map([
    [0, steps([0, 1], [0, 2])],
    [1, steps([1, 3])],
    [2, steps([2, 4])],
    [3, steps([3, 4])],
  ]);
  assert.deepEqual(
    shortestPath(out, 0, (node) => node === 4),
    steps([0, 2], [2, 4]),
  );
  assert.equal(
    shortestPath(out, 4, (node) => node === 0),
    undefined,
  );
});
