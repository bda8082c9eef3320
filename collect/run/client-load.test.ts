import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ScriptedRuntime } from '../../test/helpers/fakes/scripted-runtime.js';
import { nodeNamed } from '../model/node.js';
import { clientLoad } from './client-load.js';
import type { LoadContext } from './load.js';
import { awaitWhole, CATCH_UP_MS } from './whole.js';

test.for([
  { agreeAtMs: 5000, isLeaderless: false, expectedMs: 5000 },
  { agreeAtMs: Number.POSITIVE_INFINITY, isLeaderless: false, expectedMs: 60_000 },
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

test.for<[string, (s: number) => boolean, number]>([
  ['nothing shows the return', () => true, 15],
  ['the return stops all service from 3 s to 23 s', (s) => s < 3 || s >= 23, 33],
  ['it only does so from 12 s to 14 s', (s) => s < 12 || s >= 14, 23],
  ['the servers never answer', () => false, 76],
])('a node that may take 5 s to return is watched, if %s', async ([, answersAt, expectedS]) => {
  const { clock, surroundings } = new ScriptedRuntime([{}]);
  const areServersBack = async () => answersAt(clock.elapsedMs() / 1000);
  const whyNotBack = async () => ((await areServersBack()) ? undefined : 'refused');
  const cluster = { nodes: [], signs: { returnMs: 5000, areServersBack, whyNotBack } };
  const context = { plan: { roles: [] }, cluster, surroundings } as unknown as LoadContext;
  await clock.advanceUntilDone(awaitWhole(context, nodeNamed('a')));
  assert.ok(Math.abs(clock.elapsedMs() / 1000 - expectedS) <= 1, `after ${clock.elapsedMs()} ms`);
});
