import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { until } from '../../../test/helpers/clusters/own-cluster.js';
import { STORE } from '../../../test/helpers/fakes/memory-stack.js';
import type { WatcherCalls } from '../agent/watcher-calls.js';
import { leadershipOf } from './leader.js';

/** A stack has `primary` if its watcher answers `ask`, and `leader` if it answers that. */
function leadershipWith(watcher: Partial<WatcherCalls>) {
  const cluster = { name: 'staging', hasPrimary: 'ask' in watcher, removesKeys: false, faults: [] };
  const hasLeader = cluster.hasPrimary || 'leader' in watcher;
  return leadershipOf({ ...STORE, nodes: ['a', 'b'], hasLeader, cluster }, watcher as WatcherCalls);
}

/** Returns the leaders that were told, in a list that grows. */
function watch(t: TestContext, watcher: Partial<WatcherCalls>): unknown[] {
  const told: unknown[] = [];
  t.onTestFinished(
    leadershipWith(watcher).watch(
      (leader) => told.push(leader ? leader.name : null),
      (bug) => told.push(bug),
    ),
  );
  return told;
}

const refuse = () => Promise.reject(new Error('connection refused'));

test('each change of primary() is told once, and a call that fails is no loss of the leader', async (t) => {
  const answers = ['a', 'fails', 'a', undefined, 'b'];
  const ask = async () => {
    const answer = answers.length > 1 ? answers.shift() : answers[0];
    return answer === 'fails' ? refuse() : answer;
  };
  const told = watch(t, { ask });
  await until(() => told.length >= 3);
  assert.deepEqual(told, ['a', null, 'b']);
});

test('an answer that comes after the watch has ended is not told', async () => {
  const told: unknown[] = [];
  const leadership = leadershipWith({ ask: async () => 'a' });
  const stop = leadership.watch((leader) => told.push(leader), assert.ifError);
  stop();
  await leadership.isSettled();
  assert.deepEqual(told, []);
});

test('without primary(), the leader is the one that the nodes name', async (t) => {
  const told = watch(t, { leader: async () => 'b' });
  await until(() => told.length > 0);
  assert.deepEqual(told, ['b']);
});

test('the watch of a cluster without a leader can be ended like any other', () => {
  assert.doesNotThrow(leadershipWith({}).watch(assert.ifError, assert.ifError));
});

test('a cluster is settled if it has one leader, or needs none', async () => {
  const areSettled = (...watchers: Partial<WatcherCalls>[]) =>
    Promise.all(watchers.map((one) => leadershipWith(one).isSettled()));
  const ask = async (name: string) => (name === 'primary' ? 'a' : undefined);
  assert.deepEqual(await areSettled({}, { ask }, { leader: async () => 'b' }), [true, true, true]);
  assert.deepEqual(
    await areSettled({ ask: refuse }, { ask: async () => undefined }, { leader: async (node) => node }),
    [false, false, false],
  );
});
