import assert from 'node:assert/strict';
import { test } from 'vitest';
import { idleWorkers } from './idle-workers.js';
import type { Load } from './load.js';

const OUTCOMES: Record<string, number[]> = { 'read r': [0], 'read x': [1], 'read m': [0, 1], 'write w': [0] };

/** Each worker has a letter for each second: r and w are a read and a write in time, x is a read that failed, and m is both r and x. The fault comes at 5 s. */
function missing(workers: string[], changes: Partial<Load> = {}): string {
  const requests = ['read', 'write'].map((kind) => {
    const rows = workers.flatMap((letters, client) =>
      [...letters].flatMap((letter, s) =>
        (OUTCOMES[`${kind} ${letter}`] ?? []).map((outcome) => ({ client, ns: s * 1e9, outcome })),
      ),
    );
    const due = rows.map(({ ns }) => ns);
    const [client, outcome] = [rows.map((row) => row.client), rows.map((row) => row.outcome)];
    return { kind, length: rows.length, client, due, done: due, outcome };
  });
  const load = {
    isOwn: true,
    faultS: 5,
    durationS: 15,
    lateAfterS: 1,
    requests,
    ...changes,
  } as unknown as Load;
  return idleWorkers(load)
    .map(({ second, kind = 'all', share }) => `${second}:${kind}:${share}`)
    .join(' ');
}

const BUSY = 'rrrrrrrrrrrrrrr';

test.for<[string, string[], string]>([
  ['a pause at the fault', [BUSY, 'wwwww..wwwwwwww'], '5:write:0.5 6:write:0.5'],
  ['a worker of both kinds', [BUSY, 'rwrwr.rwrwrwrwr'], '5:all:0.5'],
  ['a pause 5 s after the fault', [BUSY, 'rrrrrrrrrr.rrrr'], '10:read:0.5'],
  ['a pause 6 s after the fault', [BUSY, 'rrrrrrrrrrr.rrr'], ''],
  ['a late failure, and then nothing', [BUSY, 'rrrrrrrrrrrrx..'], '12:read:0.5 13:read:0.5 14:read:0.5'],
  ['a worker that also paused just before the fault', [BUSY, 'r.rrr..rrrrrrrr'], ''],
  ['a worker that only paused long before it', [BUSY, '.rrrr.rrrrrrrrr'], '5:read:0.5'],
  ['a worker that another replaces', [BUSY, 'rrrrr..........', '......rrrrrrrrr'], '5:read:0.5'],
  ['a worker that another replaces at once', [BUSY, 'rrrrr..........', '.....rrrrrrrrrr'], ''],
  [
    'a worker that pauses for good, and fails once more',
    [BUSY, 'rrrrrrrrrrr.x.r'],
    '12:read:0.5 13:read:0.5',
  ],
  ['a failure among successes, and then a pause', [BUSY, 'rrrrrrrrrrrm.rr'], '12:read:0.5'],
  ['one worker of 20', [...Array(19).fill(BUSY), 'rrrrr..........'], ''],
])('%s', ([, workers, expected]) => {
  assert.equal(missing(workers), expected);
});

test('only a load of your own with a fault has such workers, since the others record each wait', () => {
  const workers = [BUSY, 'rr.rr..........', 'rrrrr..........'];
  assert.deepEqual([missing(workers, { isOwn: false }), missing(workers, { faultS: null })], ['', '']);
});

test('a file that names no workers has none that are idle', () => {
  const due = [0, 1, 2, 3, 4].map((s) => s * 1e9);
  const requests = [
    { kind: 'read', length: 5, client: due.map(() => -1), due, done: due, outcome: due.map(() => 0) },
  ];
  assert.equal(missing([], { requests } as unknown as Load), '');
});
