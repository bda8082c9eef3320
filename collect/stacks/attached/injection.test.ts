import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { confirmsFault } from '../../../src/vocabulary/evidence.js';
import { FakeClock } from '../../../test/helpers/fakes/fake-clock.js';
import { STORE } from '../../../test/helpers/fakes/memory-stack.js';
import { nodeNamed } from '../../model/node.js';
import { MAX_INJECT_S } from '../../model/stack.js';
import { systemClock } from '../../observe/clock.js';
import type { WatcherCalls } from '../agent/watcher-calls.js';
import { ownInjection } from './injection.js';

const TARGET = nodeNamed('a');

interface Setting {
  hasLeader?: boolean;
  hasConfirm?: boolean;
  ask?: WatcherCalls['ask'];
  servedMs?: () => number;
}

/** Injects a fault into the node `a`, which has taken over from `b` before. */
async function inject({
  hasLeader = true,
  hasConfirm = false,
  ask = async () => undefined,
  servedMs = () => 0,
}: Setting) {
  const leaders = ['b', 'a'];
  const injection = ownInjection({
    stack: { ...STORE, hasLeader, recoversWithinS: 30, readyWithinS: 20 },
    fault: { scenario: 'stopped', label: 'stopped', hasLift: true, hasConfirm },
    watcher: { ask } as WatcherCalls,
    leaders,
    servedMs,
  });
  await injection.inject(TARGET, TARGET);
  const evidence = async () =>
    (await injection.measure(TARGET)).map((row) => [row.metric, confirmsFault(row)]);
  return { injection, leaders, evidence };
}

test('only another leader after the injection confirms a fault: not an earlier one, nor the same one again', async () => {
  const { leaders, evidence } = await inject({});
  assert.deepEqual(await evidence(), [['leadership_moved', false]]);
  leaders.push('a');
  assert.deepEqual(await evidence(), [['leadership_moved', false]]);
  leaders.push('c');
  assert.deepEqual(await evidence(), [['leadership_moved', true]]);
});

test('without a leader and without confirm(), there is no evidence', async () => {
  assert.deepEqual(await (await inject({ hasLeader: false })).evidence(), []);
});

test('a fault is confirmed from the first time that confirm() returns true', async () => {
  // the watcher only tells an answer that is not true
  let answer: string | undefined = 'false';
  const { evidence } = await inject({ hasConfirm: true, ask: async () => answer });
  await assert.rejects(evidence(), /confirm\(\) returned false/);
  for (answer of [undefined, 'false']) assert.deepEqual(await evidence(), [['confirmed_by_stack', true]]);
});

test('the functions of a fault are called with the node, and the fault has ended after its lift', async () => {
  const calls: string[] = [];
  const ask: WatcherCalls['ask'] = async (...call) => void calls.push(call.join(' '));
  const { injection, evidence } = await inject({ hasConfirm: true, ask });
  await evidence();
  await injection.lift(TARGET);
  assert.deepEqual(calls, ['inject a', 'confirm a', 'lift a']);
  assert.equal(await injection.hasEnded(TARGET), true);
});

test('a new leader confirms a fault, whatever confirm() returns', async () => {
  const { leaders, evidence } = await inject({ hasConfirm: true, ask: async () => 'false' });
  leaders.push('c');
  assert.deepEqual(await evidence(), [['leadership_moved', true]]);
});

test('an inject() may take long, but fails the run if it throws or exceeds its time', async (t) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  t.onTestFinished(() => void vi.useRealTimers());
  const awaitReturn = async (ask: WatcherCalls['ask']) => {
    const { injection } = await inject({ ask });
    await Promise.all([injection.awaitReturn?.(), vi.runAllTimersAsync()]);
  };
  const takes = (s: number) => () => new Promise<undefined>((resolve) => setTimeout(resolve, 1000 * s));
  await awaitReturn(takes(MAX_INJECT_S - 1));
  await assert.rejects(awaitReturn(takes(MAX_INJECT_S + 1)), /did not return/);
  await assert.rejects(
    awaitReturn(() => Promise.reject(new Error('forbidden'))),
    /forbidden/,
  );
});

test.for([
  { backAtS: 0, endS: 30 + 5 },
  { backAtS: 40, endS: 40 + 5 },
  { backAtS: Infinity, endS: 30 + 5 + 20 },
])('if service is back at $backAtS s, the load ends at $endS s', async ({ backAtS, endS }, t) => {
  t.onTestFinished(() => void vi.restoreAllMocks());
  const clock = new FakeClock();
  vi.spyOn(systemClock, 'sleep').mockImplementation((ms) => clock.sleep(ms));
  vi.spyOn(systemClock, 'elapsedMs').mockImplementation(() => clock.elapsedMs());
  const { injection } = await inject({ servedMs: () => Math.max(0, clock.elapsedMs() - 1000 * backAtS) });
  await clock.advanceUntilDone(Promise.resolve(injection.awaitService?.(new AbortController().signal)));
  assert.equal(Math.round(clock.elapsedMs() / 1000), endS);
});
