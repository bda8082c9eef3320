import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../common/paths.js';
import { createRandom } from '../common/random.js';
import { formatMeanOutage } from '../format/outage.js';
import { formatRunResults } from '../format/run-results.js';
import { openDataset, withDataset } from '../open/dataset.js';
import { sumOf } from '../results/core/interval.js';
import type { Queryable } from '../results/core/query.js';
import { impacts } from '../results/derived/impacts.js';
import { allRuns, runByName } from '../results/runs/run.js';
import type { Timeline } from '../results/runs/timeline.js';
import { afterFile } from '../tools/testing/after-file.js';
import { areasIn, type Step, silenceIn } from '../tools/testing/drawn-steps.js';
import { assertTells } from '../tools/testing/facts.js';
import { captionOf, specOf } from '../tools/testing/five-plots.js';
import { ingestLogs } from '../tools/testing/logs.js';
import type { MadeUpLoad } from '../tools/testing/made-up-client.js';
import { openDatasetOfLoads } from '../tools/testing/open-client.js';
import { layoutAt, textProblems } from '../tools/testing/text-boxes.js';
import everyRequest from './every-request.js';
import { faultWindowLayer } from './parts/single-run/run.js';
import { PAGE_HEIGHT_PX, pagesOfSpec } from './render/fixed-layout.js';
import timeline from './timeline.js';

async function openLog(t: TestContext, lines: readonly string[], options?: Parameters<typeof ingestLogs>[2]) {
  const data = await openDataset(await ingestLogs(t, { 'log.csv': `${lines.join('\n')}\n` }, options));
  t.onTestFinished(() => data.close());
  return data;
}

const areaOf = (steps: readonly Step[] = []) =>
  sumOf(steps.map(({ fromS, toS, value }) => value * (toS - fromS)));

const timelineOf = async (data: Queryable) => (await timeline.query(data, {})) as Timeline;

const eventsOf = ({ rows: [row] }: Timeline) =>
  row?.milestones.map(({ type, timeS }) => `${type} ${Math.round(timeS)}`);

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

test('systems share the time axis, and each highlights its median trial', async () => {
  const drawn = await timelineOf(systems);
  assert.deepEqual(drawn.range, [-5, 25]);
  assert.deepEqual(
    drawn.rows.map(({ others }) => others.length),
    [2, 0],
  );
  assert.deepEqual(areasIn(timeline.spec(drawn)).map(silenceIn), [
    [0, 4],
    [0, 2],
  ]);
  assertTells(await captionOf(systems, 'timeline'), 'down for 5.0 s (mean of 3 trials)');
});

test('the fault, the new leader, recovery and the removal of the fault are marked', async () => {
  const drawn = await timelineOf(systems);
  assert.deepEqual(eventsOf(drawn), ['fault 0', 'leader 2', 'recovery 4', 'removal 10']);
  assertTells(JSON.stringify(timeline.spec(drawn)), 'Fault removed', 'New leader', 'Recovered');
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
    [0, 3],
    [0, 8],
  ]);
  assertTells(JSON.stringify(spec), 'short: down for 3.0 s', 'long: down for 8.0 s');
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
  assert.deepEqual(eventsOf(drawn), [
    'fault 0',
    'recovery 3',
    'removal 5',
    'fault 20',
    'recovery 23',
    'removal 25',
  ]);
  assert.equal(areaOf(areasIn(timeline.spec(drawn), 'failed')[0]), 120);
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

test('a few failed requests are crosses, which the legend counts', async (t) => {
  const lines = Array.from(
    { length: 2000 },
    (_, i) => `${i / 100},2,${i === 500 || i === 900 ? 'fail' : 'ok'}`,
  );
  const spec = await specOf(await openLog(t, ['due_s,latency_ms,outcome', ...lines]), 'timeline');
  assert.deepEqual(areasIn(spec, 'failed'), []);
  assertTells(JSON.stringify(spec), '2 failed requests');
});

test('a slight zoom keeps the height of a peak', async () => {
  const peakIn = async (xRange?: [number, number]) => {
    const [steps = []] = areasIn(await specOf(systems, 'timeline', { xRange }));
    return Math.max(...steps.map(({ value }) => value));
  };
  assert.equal(await peakIn([-2, 10]), await peakIn());
});

test('the short caption explains the bins, the peak and the end of an outage', async () => {
  assertTells(await captionOf(systems, 'timeline'), 'Bins: 0.25 s', 'backlog', 'succeed within 1 s');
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
  [1.8, 10.5, 'down for 1.8 s'],
  [1.8, 10, 'down for 1.8 s'],
  [1.0004, 10, 'down for 1.0 s'],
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
