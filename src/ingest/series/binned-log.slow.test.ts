import assert from 'node:assert/strict';
import { test } from 'vitest';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import { createRandom } from '../../common/random.js';
import { withDataset } from '../../open/dataset.js';

const DURATION_S = 60;
const UNIX_S = 1_760_000_000;

/** The header, and how a row gives its interval. */
const LAYOUTS: readonly (readonly [string, (bin: Bin) => (string | number)[]])[] = [
  ['time_s,count', ({ start, count }) => [start, count]],
  ['elapsed_ms,ops_per_sec', ({ start, end, count }) => [1000 * end, count / (end - start)]],
  ['unix_ts,requests', ({ start, count }) => [UNIX_S + start, count]],
  [
    'date,tps',
    ({ start, end, count }) => [new Date(1000 * (UNIX_S + start)).toISOString(), count / (end - start)],
  ],
  ['t_us,cumulative_ops', ({ end, soFar }) => [1e6 * end, soFar]],
];

type Bin = Record<'start' | 'end' | 'count' | 'soFar', number>;

/** The times of the responses to a random load with one outage. */
function responseTimes(random: () => number): number[] {
  const [rate, outageStart, outageS] = [100 + 100 * random(), 10 + 20 * random(), 5 + 10 * random()];
  const times: number[] = [];
  for (let time = 0; time < DURATION_S; time += Math.log(1 / random()) / rate) times.push(time);
  return times.filter((time) => time < outageStart || time > outageStart + outageS);
}

function binned(times: readonly number[], count: number, jitter: () => number): Bin[] {
  const edges = Array.from({ length: count }, (_, i) => ((i + (i && jitter())) * DURATION_S) / count);
  const countBefore = (edge: number) => times.filter((time) => time < edge).length;
  return edges.map((start, i) => {
    const end = edges[i + 1] ?? DURATION_S;
    return { start, end, count: countBefore(end) - countBefore(start), soFar: countBefore(end) };
  });
}

test('a log that is binned at any step keeps its throughput, and its gap to within two steps', async (context) => {
  const random = createRandom(7);
  const cases = [0, 0, 0, 0.02, 0.1, 0.2].flatMap((jitter, round) =>
    LAYOUTS.map(([header, cellsOf], layout) => {
      const times = responseTimes(random);
      const bins = binned(times, Math.round(30 * 20 ** random()), () => jitter * random());
      return {
        name: `${round}-${layout}`,
        text: [header, ...bins.map((bin) => cellsOf(bin).join())].join('\n'),
        stepS: Math.max(...bins.map(({ start, end }) => end - start)),
        rate: times.length / DURATION_S,
        gapS: Math.max(...times.map((time, i) => time - (times[i - 1] ?? 0))),
      };
    }),
  );
  const folder = await ingestLogs(context, Object.fromEntries(cases.map(({ name, text }) => [name, text])));
  const results = await withDataset(folder, (dataset) =>
    dataset.query<{ run_id: string; rate: number; gap: number }>(
      'SELECT run_id, p.throughput_per_s AS rate, longest_gap_s AS gap FROM performance p JOIN impact USING (run_id)',
    ),
  );
  for (const { name, stepS, rate, gapS } of cases) {
    const result = results.find(({ run_id }) => run_id === name);
    assert.ok(result, name);
    assert.ok(Math.abs(result.rate / rate - 1) < 0.01, `${name}: ${result.rate}/s for ${rate}/s`);
    assert.ok(Math.abs(result.gap - gapS) <= 2 * stepS, `${name}: ${result.gap} s for ${gapS} s`);
  }
});
