import assert from 'node:assert/strict';
import { test } from 'vitest';
import { formatDepth } from './outage.js';
import { formatReturn, formatSlower, formatStillWorse, returnCell, whyNotShownBack } from './recovery.js';

test('an unclear end is told with both shares, and with what to change', () => {
  const why = whyNotShownBack({ ending: 'unclear', share_before: 0, share_after: 0.0166 });
  assert.match(why, /^1\.7 % .* 0 % before the fault.*higher rate/);
});

test('an end that is too short asks for a longer load', () => {
  assert.match(whyNotShownBack({ ending: 'too short' }), /^the run ended .*: let the load go on for 5 s/);
  assert.match(whyNotShownBack({}), /^the run ended before service recovered$/);
  assert.match(
    whyNotShownBack({ ending: 'unclear' }),
    /^requests still failed at the end, which may be chance/,
  );
});

test('a worse end has both shares, if they show it', () => {
  const words = (share_before: number | null, share_after: number | null) =>
    formatStillWorse({ ending: 'worse', share_before, share_after });
  assert.match(words(0.5, 1)!, /^still worse when the load ended: 100 % .* at the end, and 50 % before/);
  for (const without of [words(null, 0.5), words(0, null), words(0.5, 0.5)])
    assert.equal(without, 'still worse when the load ended');
  assert.equal(formatStillWorse({ ending: 'unclear', share_before: 0, share_after: 1 }), undefined);
});

test.for<[number | null, string | null, string | undefined]>([
  [null, null, undefined],
  [0, 'back', undefined],
  [2.1, 'back', 'disrupted for 2.1 s'],
  [2.19, 'worse', 'disrupted for ≥ 2.1 s, not recovered'],
  [0, 'unclear', 'recovery unclear'],
])('a return that cost %s s and is %s', ([return_disruption_s, return_ending, words]) => {
  assert.equal(formatReturn({ return_disruption_s, return_ending })?.replace(/\s/g, ' '), words);
});

test('latency is told if it has tripled, and grown by 10 ms', () => {
  const isTold = (before: number, after: number) =>
    formatSlower({ latency_before_ms: before, latency_after_ms: after }) !== undefined;
  assert.deepEqual([isTold(5, 15), isTold(4, 13), isTold(10, 29)], [true, false, false]);
  assert.equal(formatSlower({ latency_after_ms: 15 }), undefined);
  assert.equal(formatSlower({ latency_before_ms: 5 }), undefined);
  assert.match(
    formatSlower({ latency_before_ms: 5, latency_after_ms: 15 })!,
    /15 ms at the end, and 5 ms before/,
  );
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
  assert.deepEqual(cells.map(returnCell), ['none', '2.0 s, not recovered in 1 of 3', 'not recovered', '–']);
});

test('requests that all succeeded are slow, unless nothing was answered for most of the time', () => {
  const words = (failed: number, longest_gap_s: number, disruption_s: number) =>
    formatDepth([{ failed, longest_gap_s, disruption_s, requests_hit: 1 }]);
  assert.deepEqual(
    [words(0, 3, 8), words(0, 1.3, 1.3), words(0, 5, 8), words(1, 3, 8)],
    ['slow', 'slow', 'down', 'down'],
  );
});
