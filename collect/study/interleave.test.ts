import assert from 'node:assert/strict';
import { test } from 'vitest';
import { createRandom } from '../../src/common/random.js';
import { type StudyConfiguration, withoutFault } from './configurations.js';
import { interleave } from './interleave.js';

/** Interleaves configurations with these latencies, on a simulated clock. Null: no request succeeds. */
async function simulate(
  latenciesMs: Record<string, number | null>,
  {
    seconds = 10,
    seed = 1,
    changes = {} as Record<string, Partial<StudyConfiguration>>,
    pauseMs = 0,
    isRemote = false,
  } = {},
) {
  let now = 0;
  const order: string[] = [];
  const runners = Object.entries(latenciesMs).map(([name, latencyMs]) => ({
    configuration: { ...withoutFault(2), name, turns: { read: 1, write: 0 }, ...changes[name] },
    cluster: isRemote ? { clocks: () => [] } : {},
    async runSlice(_: unknown, ms: number) {
      order.push(name);
      now += pauseMs;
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
  const slicesByRunner = await interleave(runners, {
    operationType: 'read',
    workers: 9,
    seconds,
    random: createRandom(seed),
    nowMs: () => now,
  });
  return {
    order,
    now,
    slices: Object.fromEntries(
      [...slicesByRunner].map(([{ configuration }, own]) => [configuration.name, own]),
    ),
  };
}

const FOUR_ALIKE = { a: 1, b: 1, c: 1, d: 1 };

test('each round has every configuration, in a new order', async () => {
  const { order } = await simulate(FOUR_ALIKE);
  const rounds = order.join('').match(/.{1,4}/g)!;
  assert.ok(rounds.every((round) => [...round].sort().join('') === 'abcd'));
  assert.ok(new Set(rounds).size > 10);
});

test('the rounds end when the time is up', async () => {
  const { now } = await simulate(FOUR_ALIKE);
  assert.ok(Math.abs(now - 10_000) < 500, `${now} ms`);
});

test('a local study ends on time, however long it pauses between slices', async () => {
  const { slices } = await simulate(FOUR_ALIKE, { pauseMs: 45 });
  assert.equal(slices['a']!.length, 10_000 / (4 * (80 + 45)));
});

test.for([15, 120, 1300])(
  'with %i ms of round trips per slice, a study has the slices of a local one',
  async (pauseMs) => {
    // these need slices that do not count between them
    const changes = { a: { workers: 9, turns: { read: 3, write: 0 } }, b: { workers: 9, cluster: 'twin' } };
    const local = await simulate({ a: 1, b: 1 }, { changes, pauseMs: 12 });
    const distant = await simulate({ a: 1, b: 1 }, { changes, pauseMs, isRemote: true });
    assert.deepEqual(distant.order, local.order);
  },
);

test('the seed decides the order', async () => {
  const { order } = await simulate(FOUR_ALIKE);
  assert.deepEqual((await simulate(FOUR_ALIKE)).order, order);
  assert.notDeepEqual((await simulate(FOUR_ALIKE, { seed: 2 })).order, order);
});

test('after one uncounted slice, a configuration gets its number of slices in each round', async () => {
  const { order, slices } = await simulate(
    { a: 1, b: 1, never: 1 },
    { seconds: 0, changes: { a: { turns: { read: 4, write: 0 } }, never: { turns: { read: 0, write: 1 } } } },
  );
  assert.deepEqual([slices['a']!.length, slices['b']!.length, slices['never']], [12, 3, undefined]);
  assert.equal(order.length, 12 + 3 + 2);
});

test('a slice lasts for ten requests of a worker', async () => {
  const { slices } = await simulate({ fast: 0.5, slow: 40 });
  assert.deepEqual([slices['fast']![0]!.ms, slices['slow']![0]!.ms], [80, 400]);
});

test('a configuration without a successful request stops after three slices', async () => {
  const { slices } = await simulate({ healthy: 1, dead: null });
  assert.equal(slices['dead']!.length, 3);
  assert.ok(slices['healthy']!.length > 50);
  assert.equal((await simulate({ dead: null })).slices['dead']!.length, 3);
});

test('a configuration that is compared follows neither CPU hogs nor a slice on its own cluster', async () => {
  const changes: Record<string, Partial<StudyConfiguration>> = {
    b: { workers: 9, turns: { read: 3, write: 0 } },
    t: { workers: 9, cluster: 'twin' },
    h: { workers: 9, fault: { kind: 'cpu-contention', role: 'leader', amount: 3 } },
  };
  const { order, slices } = await simulate({ b: 1, t: 1, h: 1, c: 1 }, { changes });
  const afterFirstSlices = order.slice(4).join('');
  const before = (name: string) =>
    [...new Set(slices[name]!.slice(1).map(({ report }) => report.previous))].sort();
  assert.deepEqual([before('b'), before('t')], [['t'], ['b', 'c']]);
  // the twin has fewer slices, so it also runs slices that do not count
  assert.ok(afterFirstSlices.match(/t/g)!.length > 2 * slices['t']!.length);
  assert.equal(slices['b']!.length, 3 * slices['t']!.length);
});
