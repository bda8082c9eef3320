import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ScriptedRuntime } from '../../src/tools/testing/scripted-runtime.js';
import { AGREEMENT_TIMEOUT_MS, attachedLoad, CATCH_UP_MS, clientLoad } from './client-load.js';
import type { LoadContext } from './load.js';

test.for([
  { agreeAtMs: 5000, isLeaderless: false, expectedMs: 5000 },
  { agreeAtMs: Number.POSITIVE_INFINITY, isLeaderless: false, expectedMs: AGREEMENT_TIMEOUT_MS },
  { agreeAtMs: Number.POSITIVE_INFINITY, isLeaderless: true, expectedMs: CATCH_UP_MS },
])('final reads wait for the nodes: %o', async ({ agreeAtMs, isLeaderless, expectedMs }) => {
  const { clock, surroundings } = new ScriptedRuntime([{}]);
  const signals: string[] = [];
  const cluster = {
    nodes: ['leader', 'follower', 'dead', 'spare'].map((name) => ({ name })),
    driver: { node: { name: 'client' } },
    state: async ({ name }: { name: string }) => ({ running: name !== 'dead' }),
    signal: async ({ name }: { name: string }, signal: string) => signals.push(`${name} ${signal}`),
  };
  surroundings.clusterApi.agreeOnLeader = async (nodes) =>
    nodes.length === 2 && clock.elapsedMs() >= agreeAtMs;
  const plan = { roles: ['voter', 'voter', 'voter', 'spare'], faults: [{}], isLeaderless };
  await clock.advanceUntilDone(
    clientLoad.startFinalReads!({ plan, cluster, surroundings } as unknown as LoadContext),
  );
  assert.deepEqual(signals, ['client SIGUSR1']);
  assert.ok(Math.abs(clock.elapsedMs() - expectedMs) < 500, `after ${clock.elapsedMs()} ms`);
});

test('on a cluster that its owner runs, final reads wait for a lifted node, although the others answer', async () => {
  const { clock, surroundings } = new ScriptedRuntime([{}]);
  const toldAtMs: number[] = [];
  const cluster = {
    driver: { node: { name: 'client' } },
    signs: { returnMs: 5000, areServersBack: async () => true },
    signal: async () => toldAtMs.push(clock.elapsedMs()),
  };
  await clock.advanceUntilDone(
    attachedLoad.startFinalReads!({ cluster, surroundings } as unknown as LoadContext),
  );
  assert.deepEqual(toldAtMs, [5000]);
});
