import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { createRandom } from '../../src/common/random.js';
import everyRequest from '../../src/figures/diagnostics/every-request.js';
import { faultWindowLayer } from '../../src/figures/parts/single-run/run.js';
import { PAGE_HEIGHT_PX, pagesOfSpec } from '../../src/figures/render/fixed-layout.js';
import timeline from '../../src/figures/timeline.js';
import { formatMeanOutage } from '../../src/format/outage.js';
import { formatRunResults } from '../../src/format/run-results.js';
import { openDataset, withDataset } from '../../src/open/dataset.js';
import { sumOf } from '../../src/results/core/interval.js';
import type { Queryable } from '../../src/results/core/query.js';
import { impacts } from '../../src/results/derived/impacts.js';
import { allRuns, runByName } from '../../src/results/runs/run.js';
import type { Timeline } from '../../src/results/runs/timeline.js';
import { afterFile } from '../helpers/after-file.js';
import { ingestLogs } from '../helpers/data/logs.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { assertTells } from '../helpers/facts.js';
import { areasIn, bracketsIn, outcomesIn, type Step, silenceIn } from '../helpers/figures/drawn-steps.js';
import { captionOf, specOf } from '../helpers/figures/five-plots.js';
import { layoutAt, textProblems } from '../helpers/figures/text-boxes.js';

async function openLog(t: TestContext, lines: readonly string[], options?: Parameters<typeof ingestLogs>[2]) {
  const data = await openDataset(await ingestLogs(t, { 'log.csv': `${lines.join('\n')}\n` }, options));
  t.onTestFinished(() => data.close());
  return data;
}

const areaOf = (steps: readonly Step[] = []) =>
  sumOf(steps.map(({ fromS, toS, value }) => value * (toS - fromS)));

const timelineOf = async (data: Queryable) => (await timeline.query(data, {})) as Timeline;

const textOf = (spec: object) => JSON.stringify(spec).replace(/\s/g, ' ');

const frozen = (database: string, trial: number, outageS: number): MadeUpLoad => ({
  outage: { fromS: 5, toS: 5 + outageS },
  run: { database, trial, scenario: 'frozen', fault: 'pause', target_role: 'leader', lift_at_s: 15 },
});
const systems = await openDatasetOfLoads(afterFile, {
  long: frozen('dqlite', 1, 8),
  short: frozen('dqlite', 2, 3),
  median: frozen('dqlite', 3, 4),
  etcd: { ...frozen('etcd', 1, 2), durationS: 30 },
});

test.for([1, 2, 3])(
  'the area under a timeline is the number of successes in its range: log %i',
  async (seed, t) => {
    const random = createRandom(seed);
    const requests = Array.from({ length: 1500 }, (_, i) => ({
      dueS: i / 50,
      latencyMs: 3000 * random() ** 8 + 1,
      outcome: random() < 0.1 || (i > 500 && i < 600) ? 'fail' : 'ok',
    }));
    const lines = requests.map(
      ({ dueS, latencyMs, outcome }) => `${dueS},${latencyMs.toFixed(6)},${outcome}`,
    );
    const data = await openLog(t, ['due_s,latency_ms,outcome', ...lines], { fault: 'crash', injectAt: 10 });
    for (const xRange of [undefined, [-9 * random(), 19 * random()] as const]) {
      const answer = await timeline.query(data, { xRange });
      const [fromS, toS] = xRange ?? (answer as Timeline).range;
      const successes = requests.filter(({ dueS, latencyMs, outcome }) => {
        const endS = dueS + latencyMs / 1000 - 10;
        return outcome === 'ok' && endS >= fromS && endS < toS;
      });
      assert.equal(Math.round(areaOf(areasIn(timeline.spec(answer))[0])), successes.length);
    }
  },
);

test('a run without stored requests is drawn from its time series', () =>
  withDataset(packagePath('data/shipped/example'), async (data) => {
    const [stored] = await data.query<{ run: string; ok: number }>(
      `SELECT run_id AS run, sum(ok)::DOUBLE AS ok FROM timelines ANTI JOIN attempts USING (run_id) GROUP BY ALL ORDER BY 2, 1`,
    );
    assert.ok(stored?.ok);
    const [steps] = areasIn(await specOf(data, 'timeline', { run: stored.run }));
    assert.equal(Math.round(areaOf(steps)), stored.ok);
  }));

test('without stored requests, “no response” covers only empty bins', () =>
  withDataset(packagePath('data/shipped/2022'), async (data) => {
    const spec = await specOf(data, 'timeline', { run: 'crash-leader-w09-t1' });
    assertTells(textOf(spec), 'no response 11 s');
    const [fromS = 0, toS = 0] = bracketsIn(spec)[0] ?? [];
    const below = areasIn(spec)[0]?.filter((step) => step.toS > fromS + 0.06 && step.fromS < toS - 0.06);
    assert.deepEqual([toS - fromS > 9, areaOf(below)], [true, 0]);
  }));

test('systems share the time axis, and each shows its median trial', async () => {
  const drawn = await timelineOf(systems);
  assert.deepEqual(drawn.range, [-5, 25]);
  assert.deepEqual(areasIn(timeline.spec(drawn)).map(silenceIn), [
    [0, 4.001],
    [0, 2.001],
  ]);
  assertTells(await captionOf(systems, 'timeline', 'long'), 'outage of 5.0 s (mean of 3 trials)');
});

test('the heading and the brackets are those of the drawn trial, and the other trials are listed', async () => {
  const spec = timeline.spec(await timelineOf(systems), 672);
  assertTells(textOf(spec), 'no response 4.0 s', '"outage"', 'outage of 4.0 s (other trials: 3.0, 8.0 s)');
  assert.doesNotMatch(textOf(spec), /5\.0 s/);
  assert.deepEqual(bracketsIn(spec), [
    [0, 4],
    [0, 4],
    [0, 2],
    [0, 2],
  ]);
});

test('requests that waited for over a second stand where they were due', async () => {
  const [late = []] = outcomesIn(timeline.spec(await timelineOf(systems)), 'late');
  // 100 requests/s are answered at 4 s, so those of the first three seconds are late
  assert.equal(late[0]?.fromS, 0);
  assert.ok(Math.abs(areaOf(late) - 300) <= 5, String(areaOf(late)));
});

test('the bracket of an outage that begins before the stated fault has the length of the outage', async (t) => {
  const lines = Array.from(
    { length: 3000 },
    (_, i) => `${i / 100},${i >= 920 && i < 1400 ? 14_005 - 10 * i : 5},ok`,
  );
  const data = await openLog(t, ['due_s,latency_ms,outcome', ...lines], { fault: 'crash', injectAt: 10 });
  const spec = await specOf(data, 'timeline');
  assertTells(textOf(spec), 'outage of 4.8 s');
  assert.deepEqual(bracketsIn(spec).at(-1), [-0.8, 4]);
});

test('without a stated fault, the bracket begins with the outage', async (t) => {
  const lines = Array.from(
    { length: 3000 },
    (_, i) => `${i / 100},5,${i >= 2000 && i < 2400 ? 'error' : 'ok'}`,
  );
  const spec = await specOf(await openLog(t, ['due_s,latency_ms,outcome', ...lines], {}), 'timeline');
  assert.deepEqual(bracketsIn(spec).at(-1), [20, 24]);
});

test('requests that time out after the recovery stand where they were sent', async (t) => {
  const lines = Array.from({ length: 3000 }, (_, i) =>
    i >= 1000 && i < 1200 ? `${i / 100},7000,timeout` : `${i / 100},5,ok`,
  );
  const data = await openLog(t, ['due_s,latency_ms,outcome', ...lines], { fault: 'crash', injectAt: 10 });
  const spec = await specOf(data, 'timeline');
  const [failed = []] = outcomesIn(spec, 'failed');
  assert.deepEqual([failed[0]?.fromS, failed.at(-1)?.toS, Math.round(areaOf(failed))], [0, 2, 200]);
  assert.doesNotMatch(textOf(spec), /latency/i);
});

test('a slow fault keeps its latency panel, which says that it counts successes', async (t) => {
  const lines = Array.from({ length: 3000 }, (_, i) => `${i / 100},${i < 1000 ? 5 : 200},ok`);
  const data = await openLog(t, ['due_s,latency_ms,outcome', ...lines], {
    fault: 'network-delay',
    injectAt: 10,
  });
  const spec = await specOf(data, 'timeline');
  assert.match(textOf(spec), /Latency of the slowest success/);
  assert.deepEqual(outcomesIn(spec, 'ok'), []);
});

test('a peak that is cut off has a marker, and no value that would depend on the bins', async () => {
  const spec = textOf(await specOf(systems, 'timeline', { run: 'median' }));
  assertTells(spec, 'triangle-up', 'backlog drains');
  assert.doesNotMatch(spec, /peak \d/);
});

test('the shading lasts from the fault until its removal', async () => {
  const [row] = (await timelineOf(systems)).rows;
  assert.deepEqual(
    row?.faultPeriods.map((period) => period.map(Math.round)),
    [[0, 10]],
  );
});

test('each run that is named gets a row', async () => {
  const spec = await specOf(systems, 'timeline', { run: 'short,long' });
  assert.deepEqual(areasIn(spec).map(silenceIn), [
    [0, 3.001],
    [0, 8.001],
  ]);
  assertTells(JSON.stringify(spec), 'short: outage of 3.0 s', 'long: outage of 8.0 s');
});

test('repeated faults each have their marks and their failed requests', async (t) => {
  const lines = Array.from(
    { length: 1000 },
    (_, i) => `${i / 20},2,${i % 400 >= 200 && i % 400 < 260 ? 'fail' : 'ok'}`,
  );
  const data = await openLog(t, ['due_s,latency_ms,outcome', ...lines], {
    fault: 'pause',
    injectAt: '10,30',
    liftAt: '15,35',
  });
  const drawn = await timelineOf(data);
  assert.deepEqual(bracketsIn(timeline.spec(drawn)).slice(-2), [
    [0, 3],
    [20, 23],
  ]);
  assert.equal(areaOf(outcomesIn(timeline.spec(drawn), 'failed')[0]), 120);
  const [run] = await allRuns(data);
  assert.deepEqual(faultWindowLayer(await runByName(data, run?.run_id ?? ''), {}).data, {
    values: [
      { from: 10, to: 15 },
      { from: 30, to: 35 },
    ],
  });
});

test('a failover of 0.7 s in a closed loop of five minutes is visible, and named with the threshold', async (t) => {
  const sent = Array.from({ length: 15_000 }, (_, i) => i / 50).filter((s) => s <= 100 || s >= 100.7);
  const lines = sent.map((s) => `${s},${s === 100 ? 699 : 19},ok`);
  const data = await openLog(t, ['sent_s,latency_ms,outcome', ...lines], {
    fault: 'crash',
    role: 'leader',
    injectAt: 100,
  });
  const spec = await specOf(data, 'timeline');
  assert.deepEqual(
    silenceIn(areasIn(spec)[0] ?? []).map((s) => s?.toFixed(1)),
    ['0.0', '0.7'],
  );
  assertTells(JSON.stringify(spec), 'no response for 0.7 s, no outage over 1 s');
  assertTells(await formatRunResults(data), 'No outage over 1 s.');
  assert.deepEqual(
    (await impacts(data)).map((impact) => formatMeanOutage(impact)),
    ['no outage over 1 s'],
  );
});

test('a log without latencies or a fault has a timeline, and no figure states a latency', async (t) => {
  const lines = Array.from({ length: 200 }, (_, i) => `${i / 10},put`);
  const data = await openLog(t, ['time,op', ...lines], { columns: 'start=time:s,latency=none' });
  for (const name of ['timeline', 'every-request']) {
    const output = JSON.stringify(await specOf(data, name)) + (await captionOf(data, name, 'long'));
    assertTells(output, 'Time (s)', 'No fault stated');
    assert.doesNotMatch(output, /\d\sms|aximum latency/);
  }
});

test('a single failed request among a thousand a second stays visible', async (t) => {
  const lines = Array.from({ length: 10_000 }, (_, i) => `${i / 1000},2,${i === 5000 ? 'fail' : 'ok'}`);
  const spec = await specOf(await openLog(t, ['due_s,latency_ms,outcome', ...lines]), 'timeline');
  const [[step, ...others] = []] = outcomesIn(spec, 'failed');
  assert.deepEqual([step?.fromS, others], [5, []]);
  assert.ok(step && step.value > 25, String(step?.value));
});

test('a slight zoom keeps the height of a peak', async () => {
  const peakIn = async (xRange?: [number, number]) => {
    const [steps = []] = areasIn(await specOf(systems, 'timeline', { xRange }));
    return Math.max(...steps.map(({ value }) => value));
  };
  assert.equal(await peakIn([-2, 10]), await peakIn());
});

test('the long caption explains the end of an outage, the bins and the peak', async () => {
  assertTells(await captionOf(systems, 'timeline', 'long'), 'response over 1 s', 'Bins: 0.25 s', 'backlog');
});

test('thinning does not line requests up in bands', async (t) => {
  const random = createRandom(1);
  const lines = Array.from({ length: 8000 }, (_, i) => `${i / 1000},${(10 ** (random() / 4)).toFixed(4)},ok`);
  const data = await openLog(t, ['due_s,latency_ms,outcome', ...lines]);
  const { runs } = (await everyRequest.query(data, {})) as { runs: { points: { wait_ms: number }[] }[] };
  // the lowest row of cells reaches from 1 to 1.33 ms, so about half of its 160 points are below 1.15 ms
  const { length } = runs.flatMap(({ points }) => points).filter(({ wait_ms }) => wait_ms < 1.15);
  assert.ok(length > 55 && length < 105, String(length));
});

function randomLoads(seed: number): Record<string, MadeUpLoad> {
  const random = createRandom(seed);
  const loads = Array.from({ length: [1, 3, 8][seed % 3] ?? 1 }, (_, i): [string, MadeUpLoad] => {
    const fromS = 1 + 5 * random();
    const load = frozen(`system-${i}`, 1, 0);
    const database_label = `S${i} with synchronous_replication_everywhere`.slice(0, 4 + 40 * random());
    return [
      `run-${i}`,
      {
        durationS: 16 + Math.round(20 * random()),
        perS: 10 * Math.ceil(4 * random()),
        writeMs: 10 ** Math.floor(3 * random()),
        outage: { fromS, toS: fromS + 8 * random() },
        failing: { fromS, toS: fromS + 30 * random() ** 3 },
        run: { ...load.run, database_label },
      },
    ];
  });
  return Object.fromEntries(loads);
}

test.for([...Array(Number(process.env['CASES'] ?? 3)).keys()])(
  'runs %i are drawn legibly over time',
  async (seed, t) => {
    const data = await openDatasetOfLoads(t, randomLoads(seed));
    for (const figure of [timeline, everyRequest]) {
      const answer = await figure.query(data, {});
      for (const width of [320, 672])
        for (const page of pagesOfSpec(figure.spec(answer, width))) {
          const layout = await layoutAt(page, width);
          const where = `${figure.name}: ${layout.width} × ${layout.height}`;
          assert.deepEqual(textProblems(layout), [], where);
          assert.ok(layout.width <= width && layout.height <= PAGE_HEIGHT_PX, where);
        }
    }
  },
);

test.for([
  [1.8, 10.5, 'outage of 1.8 s'],
  [1.8, 10, 'outage of 1.8 s'],
  [1.02, 10, 'outage of 1.0 s'],
] as const)('without latencies, %s s of silence from %s s is "%s"', async ([gapS, fromS, heading], t) => {
  const times = Array.from({ length: 3000 }, (_, i) => i / 100);
  const lines = times.map((time) => `${(time <= fromS ? time : time - 0.01 + gapS).toFixed(4)},put`);
  const data = await openLog(t, ['time,op', ...lines], {
    columns: 'start=time:s,latency=none',
    injectAt: 10,
  });
  const spec = JSON.stringify(await specOf(data, 'timeline'));
  assertTells(spec, heading);
  assert.doesNotMatch(spec, /no outage/);
});

test.for([
  [
    [-5, 3],
    [0, 3],
  ],
  [
    [2, 15],
    [2, 4],
  ],
] as const)('in the range %j, the brackets cover only the time without service', async ([xRange, span]) => {
  assert.deepEqual(bracketsIn(await specOf(systems, 'timeline', { run: 'median', xRange })), [span, span]);
});

test('of two trials, the drawn one is called the worse', async (t) => {
  const data = await openDatasetOfLoads(t, { short: frozen('dqlite', 1, 2), long: frozen('dqlite', 2, 8) });
  assertTells(textOf(await specOf(data, 'timeline')), 'The worse of 2 trials', 'outage of 8.0 s');
});
