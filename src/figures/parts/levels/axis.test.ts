import assert from 'node:assert/strict';
import { test } from 'vitest';
import { levelAxis } from './axis.js';

/** In percent of the distance between the outer levels. */
function placesOf(values: number[], isReversed = false): number[] {
  const positions = values.map(levelAxis({ title: '', values, isReversed }, 300).positionOf);
  const [min, max] = [Math.min(...positions), Math.max(...positions)];
  return positions.map((position) => Math.round((100 * (position - min)) / (max - min)));
}

test('equal steps and equal factors are both evenly spaced', () => {
  assert.deepEqual(placesOf([0, 10, 20]), [0, 50, 100]);
  assert.deepEqual(placesOf([0.001, 1, 1000]), [0, 50, 100]);
});

test.for([0, 0.001])('the level %f stands before a break, and leaves the axis to the others', (zero) => {
  const values = [zero, 1, 10, 100, 1000];
  assert.deepEqual(placesOf(values), [0, 27, 51, 76, 100]);
  assert.ok(levelAxis({ title: '', values }, 300).breakAt);
});

test('a limit falls to the right', () => {
  assert.deepEqual(placesOf([30, 40, 70], true), [100, 75, 0]);
});
