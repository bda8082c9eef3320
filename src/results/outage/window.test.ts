import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { RunRequests } from '../core/digest.js';
import { windowOf } from './window.js';

/** The requests of a kind, which differ in every column. Its arrays may be longer than `length`. */
function kindOf(kind: string, due: number[], numbers: number[], length = due.length) {
  const [sent, done] = [due.map((ns) => ns + 1), due.map((ns) => ns + 2)];
  return {
    kind,
    length,
    due,
    sent,
    done,
    client: numbers,
    attempts: numbers,
    outcome: numbers,
    cause: numbers,
  };
}

test('a window has the requests that were due in it, and counts from its start', () => {
  const kinds = [kindOf('read', [5, 10, 25, 30, 15], [0, 1, 2, 3, 4], 4), kindOf('write', [40], [0])];
  const run = { start_ns: 1000n, endNs: 50, faultNs: 12, liftNs: null, kinds } as unknown as RunRequests;
  assert.deepEqual(windowOf(run, 10, 30), {
    start_ns: 1010n,
    endNs: 20,
    faultNs: 2,
    liftNs: null,
    kinds: [kindOf('read', [0, 15], [1, 2])],
  });
});
