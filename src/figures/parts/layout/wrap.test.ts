import assert from 'node:assert/strict';
import { test } from 'vitest';
import { labelLinesWithin, wrapLabel } from './wrap.js';

test('a text that is too long is broken where a reader would pause', () => {
  const broken = (text: string) => wrapLabel(text, 25).split('\n');
  assert.deepEqual(broken('Network delay, 10 ms'), ['Network delay, 10 ms']);
  assert.deepEqual(broken('Network delay, 10 ms, 5 nodes'), ['Network delay', '10 ms, 5 nodes']);
  assert.deepEqual(broken('Partition: constrained election, 5 nodes'), [
    'Partition:',
    'constrained election',
    '5 nodes',
  ]);
  assert.deepEqual(broken('Crash of the leader of another cluster'), [
    'Crash of the leader of another cluster',
  ]);
});

test('a long parameter breaks after a separator', () => {
  assert.deepEqual(labelLinesWithin('heartbeat_period_ms=False', 10, 130), ['heartbeat_period_ms=', 'False']);
});

test.for(['6000', '0.125', '1,000', '1e-05', '3/4'])('no width breaks the number %s', (number) => {
  for (const label of [`heartbeat_period_ms=${number}`, `heartbeatperiod${number}ms`])
    for (let width = 20; width < 170; width++) {
      const lines = labelLinesWithin(label, 10, width);
      assert.ok(
        lines.some((line) => line.includes(number)),
        lines.join('|'),
      );
      assert.equal(lines.join(''), label);
    }
});
