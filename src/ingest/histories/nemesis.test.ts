import assert from 'node:assert/strict';
import { test } from 'vitest';
import { readEvents } from '../../consistency/jepsen/events.js';
import { faultsOf } from './nemesis.js';

/** Each action gets its two events, and the time of its end is its number. */
function faultsIn(actions: string, value = 'nil') {
  const lines = actions
    .split(' ')
    .flatMap((f, i) =>
      [-1, i].map((time) => `{:process :nemesis :type :info :f :${f} :time ${time} :value ${value}}`),
    );
  const { faults, unknownActions } = faultsOf(readEvents(lines.join('\n'), 'history.edn').events);
  return [
    ...faults.map(({ kind, injection, lift }) => `${kind} ${injection.time}-${lift?.time ?? ''}`),
    ...unknownActions,
  ];
}

test(':start begins a fault, but ends a :kill', () => {
  assert.deepEqual(faultsIn('start stop start'), ['nemesis 0-1', 'nemesis 2-']);
  assert.deepEqual(faultsIn('start stop', '[:isolated {"n1" #{"n2"}}]'), ['partition 0-1']);
  assert.deepEqual(faultsIn('start kill kill start start'), ['crash 1-3']);
  assert.deepEqual(faultsIn('kill-db start-db'), ['crash 0-1']);
  assert.deepEqual(faultsIn('crash restart crash start crash'), ['crash 0-1', 'crash 2-3', 'crash 4-']);
});

test('faults of several kinds overlap, and other actions are told', () => {
  assert.deepEqual(
    faultsIn(
      'start-partition pause bump-clock check-clock-offsets stop-partition compact resume reset-clock stop-packet',
    ),
    ['partition 0-4', 'pause 1-6', 'clock 2-7', 'compact'],
  );
});
