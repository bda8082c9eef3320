import assert from 'node:assert/strict';
import { test } from 'vitest';
import { createRandom } from '../../src/common/random.js';
import { type StudyConfiguration, withoutFault } from './configurations.js';
import { interleave } from './interleave.js';

/** Plays settings whose requests take so many ms, on a clock that only their slices move. Null: no request succeeds. */
async function play(
  latenciesMs: Record<string, number | null>,
  { seconds = 10, seed = 1, changes = {} as Record<string, Partial<StudyConfiguration>> } = {},
) {
  let now = 0;
  const order: string[] = [];
  const players = Object.entries(latenciesMs).map(([name, latencyMs]) => ({
    setting: { ...withoutFault(2), name, turns: { read: 1, write: 0 }, ...changes[name] },
    async run(_: unknown, ms: number) {
      order.push(name);
      const start_ns = now * 1e6;
      now += ms;
      const operations = latencyMs ? Math.round((2 * ms) / latencyMs) : 2;
      return {
        start_ns,
        end_ns: now * 1e6,
        first_operation: 0,
        operations,
        ok: latencyMs ? operations : 0,
        empty_reads: 0,
        previous: order.at(-2),
      };
    },
  }));
  const all = await interleave(players, {
    kind: 'read',
    workers: 9,
    seconds,
    random: createRandom(seed),
    nowMs: () => now,
  });
  return { order, now, turns: Object.fromEntries([...all].map(([{ setting }, own]) => [setting.name, own])) };
}

test('each round has every setting, in a new order that the seed decides', async () => {
  const settings = { a: 1, b: 1, c: 1, d: 1 };
  const { order, now } = await play(settings);
  const rounds = order.join('').match(/.{1,4}/g)!;
  assert.ok(rounds.every((round) => [...round].sort().join('') === 'abcd'));
  assert.ok(new Set(rounds).size > 10);
  assert.ok(Math.abs(now - 10_000) < 500, `${now} ms`);
  assert.deepEqual((await play(settings)).order, order);
  assert.notDeepEqual((await play(settings, { seed: 2 })).order, order);
});

test('a first slice does not count, and a setting gets its number of turns', async () => {
  const { order, turns } = await play(
    { a: 1, b: 1, never: 1 },
    { seconds: 0, changes: { a: { turns: { read: 4, write: 0 } }, never: { turns: { read: 0, write: 1 } } } },
  );
  assert.deepEqual([turns['a']!.length, turns['b']!.length, turns['never']], [12, 3, undefined]);
  assert.equal(order.length, 12 + 3 + 2);
});

test('a slice lasts for ten requests of a worker', async () => {
  const { turns } = await play({ fast: 0.5, slow: 40 });
  assert.deepEqual([turns['fast']![0]!.ms, turns['slow']![0]!.ms], [80, 400]);
});

test('a setting that serves nothing keeps its slices, and gets no more', async () => {
  const { turns } = await play({ healthy: 1, dead: null });
  assert.equal(turns['dead']!.length, 3);
  assert.ok(turns['healthy']!.length > 50);
  assert.equal((await play({ dead: null })).turns['dead']!.length, 3);
});

test('a setting that is compared follows neither CPU hogs nor a slice on its own cluster', async () => {
  const changes: Record<string, Partial<StudyConfiguration>> = {
    b: { workers: 9, turns: { read: 3, write: 0 } },
    t: { workers: 9, cluster: 'twin' },
    h: { workers: 9, fault: { kind: 'cpu-contention', role: 'leader', amount: 3 } },
  };
  const { order, turns } = await play({ b: 1, t: 1, h: 1, c: 1 }, { changes });
  const afterFirstSlices = order.slice(4).join('');
  const before = (name: string) =>
    [...new Set(turns[name]!.slice(1).map(({ report }) => report.previous))].sort();
  assert.deepEqual([before('b'), before('t')], [['t'], ['b', 'c']]);
  // the twin has fewer turns, so it also plays slices that do not count
  assert.ok(afterFirstSlices.match(/t/g)!.length > 2 * turns['t']!.length);
  assert.equal(turns['b']!.length, 3 * turns['t']!.length);
});
