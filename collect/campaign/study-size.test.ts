import assert from 'node:assert/strict';
import { test } from 'vitest';
import { DEFAULT_STUDY } from '../../test/helpers/data/default-study.js';
import { NEW_TRIAL, TimeLeft } from './study-size.js';

// four runs in a trial: 1 and 9 workers, the control, and a follower's crash
const study = {
  ...DEFAULT_STUDY,
  trials: 2,
  seconds: { read: 48, write: 6 },
  kind: 'write',
  faults: [{ kind: 'crash' }],
} as const;

test('the time left follows the first cluster, and then the runs that have been timed', () => {
  const timeLeft = new TimeLeft({ release: 'trixie', study }, [NEW_TRIAL, NEW_TRIAL]);
  timeLeft.record('usage', 100);
  assert.equal(timeLeft.seconds, 8 * 106);
  timeLeft.record('unbroken', 50);
  timeLeft.record('unbroken', 70);
  assert.equal(timeLeft.seconds, 6 * 60);
});

test('runs that are stored take no more time', () => {
  const begun = { hasInterleavedRuns: true, runIds: ['a', 'b', 'c'] };
  const subject = { release: 'trixie', study: { ...study, usual: { trixie: {} } } };
  assert.equal(new TimeLeft(subject, [begun, NEW_TRIAL]).clusters, 1 + 4);
});
