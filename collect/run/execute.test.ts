import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { ScriptedRuntime } from '../../test/helpers/fakes/scripted-runtime.js';
import pause from '../faults/pause.js';
import { type CommandContext, execute } from './execute.js';

/** Whether a node counts as recovered from a first pause, if it learns of a leader and is paused again at the given times. */
async function recovers({ leaderAtMs, repeatedAtMs }: { leaderAtMs: number; repeatedAtMs: number }) {
  const runtime = new ScriptedRuntime([{}]);
  const { clock, surroundings } = runtime;
  const release = 'trixie';
  const cluster = await runtime.up({
    release,
    workload: 'registers',
    workers: 1,
    durationS: 30,
    driver: 'client',
  });
  const injection = await pause.prepare({
    cluster,
    signs: {} as never,
    membership: surroundings.membership,
    release,
    severity: 0,
  });
  surroundings.clusterApi.knowsLeader = async () => clock.elapsedMs() >= leaderAtMs;
  const state = () => ({
    faults: [{ target: 'raft2' }, { target: clock.elapsedMs() >= repeatedAtMs ? 'raft2' : null }],
  });
  const context = {
    plan: { faults: [{ target: 'leader' }] },
    cluster,
    injections: [injection, injection],
    surroundings,
    state,
  } as unknown as CommandContext;
  const result = await clock.advanceUntilDone(execute({ do: 'recover', fault: 0 }, context));
  return result?.type === 'done' && result.hadEffect;
}

test('a node has recovered from a fault only if it knows the leader before the fault is repeated', async () => {
  assert.equal(await recovers({ leaderAtMs: 1000, repeatedAtMs: 3000 }), true);
  assert.equal(await recovers({ leaderAtMs: 7000, repeatedAtMs: 3000 }), false);
});

test('a node has not recovered if it learns of the leader too late', async () => {
  assert.equal(await recovers({ leaderAtMs: 25_000, repeatedAtMs: 30_000 }), false);
});

test('a node of which only the name is known is not dialled, and is not said to know the leader', async () => {
  const { clock, surroundings } = new ScriptedRuntime([{}]);
  const knowsLeader = vi.spyOn(surroundings.clusterApi, 'knowsLeader');
  const context = {
    plan: { faults: [{ target: 'leader' }] },
    cluster: { nodes: [] },
    injections: [{ hasEnded: async () => true }],
    surroundings,
    state: () => ({ faults: [{ target: 'db0' }] }),
  } as unknown as CommandContext;
  const result = await clock.advanceUntilDone(execute({ do: 'recover', fault: 0 }, context));
  assert.deepEqual([knowsLeader.mock.calls, result?.type === 'done' && result.hadEffect], [[], false]);
});

test('a fault is measured less often the longer it has been confirmed', async () => {
  const pauseMs = async (stage: string, ageS: number) => {
    const { clock, surroundings } = new ScriptedRuntime([{}]);
    const begin = clock.nowMs();
    const state = () => ({
      plan: { faults: [{ kind: 'crash', injectAtS: 2 }] },
      faults: [{ stage, measurements: [{}] }],
      beganAt: begin - 1000 * (2 + ageS),
      pending: [],
    });
    const context = { surroundings, state } as unknown as CommandContext;
    await clock.advanceUntilDone(execute({ do: 'measure', fault: 0 }, context));
    return clock.nowMs() - begin;
  };
  assert.equal(await pauseMs('injected', 60), 200);
  assert.equal(await pauseMs('confirmed', 1), 200);
  assert.equal(await pauseMs('confirmed', 10), 1000);
  assert.equal(await pauseMs('confirmed', 60), 2000);
});
