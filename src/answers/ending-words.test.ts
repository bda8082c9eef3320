import assert from 'node:assert/strict';
import { test } from 'vitest';
import { depthWords } from './disruption-words.js';
import { returnCell, slowerWords, whyNotShownBack } from './ending-words.js';

test('an unclear end is told with both shares, and with what to change', () => {
  const why = whyNotShownBack({ ending: 'unclear', share_before: 0, share_after: 0.0166 });
  assert.match(why, /^1\.7 % .* 0 % before the fault.*higher rate/);
});

test('latency is told if it has tripled, and grown by 10 ms', () => {
  const isTold = (before: number, after: number) =>
    slowerWords({ latency_before_ms: before, latency_after_ms: after }) !== undefined;
  assert.deepEqual([isTold(5, 15), isTold(4, 13), isTold(10, 29)], [true, false, false]);
});

test('the cell of a return has the mean of the trials that came back', () => {
  const run = (return_disruption_s: number, return_ending: string) => ({
    return_disruption_s,
    return_ending,
  });
  const cells = [
    [run(0, 'back')],
    [run(1, 'back'), run(3, 'back'), run(60, 'worse')],
    [run(9, 'too short')],
    [{}],
  ];
  assert.deepEqual(cells.map(returnCell), ['none', '2.0 s, not back in 1 of 3', 'not back', '–']);
});

test('requests that all succeeded are slow, unless nothing was answered for most of the time', () => {
  const words = (failed: number, longest_gap_s: number, disruption_s: number) =>
    depthWords([{ failed, longest_gap_s, disruption_s, requests_hit: 1 }]);
  assert.deepEqual(
    [words(0, 3, 8), words(0, 1.3, 1.3), words(0, 5, 8), words(1, 3, 8)],
    ['slow', 'slow', 'down', 'down'],
  );
});
