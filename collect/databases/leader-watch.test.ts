import assert from 'node:assert/strict';
import { test } from 'vitest';
import { LeaderTracker, type View } from './leader-watch.js';

/**
 * Returns the changes that the watch reports. Each round has the answers of the nodes 1, 2, …: the number of the leader, `-` for none,
 * or `?` if the node does not answer.
 */
function changes(rounds: string, everyMs = 400): string[] {
  const nodes = [...'1234'].map((name) => ({ name, address: { host: name, port: 9001 } }));
  const tracker = new LeaderTracker(nodes);
  const views = new Map<string, View>();
  return rounds.split(' ').flatMap((answers, round) => {
    const at = round * everyMs;
    for (const [i, answer] of [...answers].entries())
      if (answer !== '?')
        views.set(`${i + 1}`, { leader: answer === '-' ? undefined : `${answer}:9001`, at });
    const change = tracker.update(views, at);
    return change ? (change.leader?.name ?? (change.isSilent ? 'silent' : 'none')) : [];
  });
}

test('the leader is the node that names itself', () => {
  assert.deepEqual(changes('222'), ['2']);
  assert.deepEqual(changes('??? 2-2'), [], 'that others name it is not enough');
});

test('if two nodes name themselves, the one that more nodes name is the leader: the other was cut off', () => {
  assert.deepEqual(changes('122'), ['2']);
});

test('a leader that answers late is silent, and not lost', () => {
  assert.deepEqual(changes('111 ?11 111', 399), ['1']);
  assert.deepEqual(changes('111 ?11 111'), ['1', 'silent', '1']);
  assert.deepEqual(changes('111 ??? 111'), ['1', 'silent', '1'], 'the watch itself may be late');
  assert.deepEqual(changes('111- ???- 111-'), ['1', 'silent', '1'], 'a spare never knows the leader');
});

test('a killed leader is silent until a follower gives it up', () => {
  assert.deepEqual(changes('111 ?11 ?-1 ??? ?22 ??2'), ['1', 'silent', 'none', '2', 'silent']);
});

test('a leader that steps down is not silent', () => {
  assert.deepEqual(changes('111 -11'), ['1', 'none']);
});

test('a deposed primary that still names itself does not lead again when its successor is late', () => {
  assert.deepEqual(changes('111 122 1?? 122'), ['1', '2', 'silent', '2']);
  assert.deepEqual(changes('111 122 1?1'), ['1', '2', '1'], 'it can be elected again');
});
