import assert from 'node:assert/strict';
import { test } from 'vitest';
import { TimeLeft } from './study-size.js';

test('the time left follows the runs that have been timed', () => {
  // 1 and 9 workers, the control, and a follower's crash
  const study = {
    trials: 2,
    seconds: { read: 48, write: 6 },
    unbroken: ['write'],
    kind: 'write',
    faults: [{ kind: 'crash' }],
    without: [],
  } as const;
  const timeLeft = new TimeLeft({ release: 'trixie' }, study, 2);
  timeLeft.record('unbroken', 50);
  timeLeft.record('unbroken', 70);
  assert.equal(timeLeft.seconds, 6 * 60);
  timeLeft.endTrial(false);
  assert.equal(timeLeft.seconds, 8 * 60);
});
