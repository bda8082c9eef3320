import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import type { Queryable } from '../results/core/query.js';
import { published } from '../results/derived/published.js';
import { afterFile } from '../tools/testing/after-file.js';
import { openCampaign } from '../tools/testing/campaign-shapes.js';
import { assertTells } from '../tools/testing/facts.js';
import {
  assertMarksAreMeans,
  barsIn,
  captionOf,
  FAULT_PLOTS,
  specOf,
  WHOLE_SET,
} from '../tools/testing/five-plots.js';
import { openDatasetOfLoads } from '../tools/testing/open-client.js';
import { openSynthetic, type Plan } from '../tools/testing/synthetic-dataset.js';
import { layoutAt, textProblems } from '../tools/testing/text-boxes.js';
import { figures } from './index.js';
import { renderAtWidth, renderSpec } from './render/render.js';
import { smallestFontPx, svgSize } from './render/svg.js';

const data = await openSynthetic(afterFile, { operations: 60_000 });
const named = (name: string) => figures.find((one) => one.name === name)!;
const textsOf = async (of: Queryable, name: string) =>
  (await layoutAt(await specOf(of, name))).texts.map(({ text }) => text).join('\n');

test('every mark of the set is the mean of its runs', async () => {
  assert.equal(await assertMarksAreMeans(data, WHOLE_SET), 16 + 3 + 3 + 5 + 5 + 4 + 4);
});

test.for(['open', 'closed'] as const)(
  'so are those of reads and writes in an %s loop, in one panel each',
  async (load, t) => {
    const shape = { load, baselines: 1, severities: 2, trials: 2, isLate: true, isOld: false };
    const own = await openCampaign(t, {
      ...shape,
      roles: ['leader', 'follower'],
      faults: ['cpu-contention', 'memory-limit'],
    });
    assert.equal(await assertMarksAreMeans(own, WHOLE_SET.slice(1)), 6 * 2 * 3);
    assert.deepEqual(
      barsIn(await specOf(own, 'leader-latency')).map(({ title, axisTitle }) => [
        title?.split(' ').at(-1),
        axisTitle,
      ]),
      [
        ['reads', '99th percentile (ms)'],
        ['writes', '99th percentile (ms)'],
      ],
    );
  },
);

test('2022 stands beside today, with the values that it published, in the same rows', async () => {
  for (const name of [...FAULT_PLOTS, 'cpu-levels', 'memory-levels']) {
    const [then, today] = barsIn(await specOf(data, name));
    assert.deepEqual(
      [then!.title, today!.title, then!.axisTitle],
      ['2022', 'dqlite 1.18.1', today!.axisTitle],
    );
    assert.deepEqual(
      then!.rows.map(({ label }) => label),
      today!.rows.map(({ label }) => label),
    );
    assert.deepEqual(
      then!.rows.flatMap(({ value }) => value?.toPrecision(5) ?? []),
      published().flatMap(({ figure, value }) =>
        figure === name ? Number(value.toPrecision(6)).toPrecision(5) : [],
      ),
    );
  }
  const [then, today] = barsIn(await specOf(data, 'leader-throughput'));
  assert.deepEqual([then!.rows[2]!.value, then!.rows[2]!.text], [497808 / 60, '88 %']);
  assert.equal(then!.rows.at(-1)!.text, 'not measured');
  assert.match(today!.rows.at(-1)!.text, /^down for /);
  assert.equal(barsIn(await specOf(data, 'leader-throughput', { without2022: true })).length, 1);
});

test('the overview has the bars of the four plots', async () => {
  const single = await Promise.all(FAULT_PLOTS.map(async (name) => barsIn(await specOf(data, name))));
  const values = (panels: ReturnType<typeof barsIn>) =>
    panels.map(({ rows }) => rows.map(({ value }) => value));
  assert.deepEqual(values(barsIn(await specOf(data, 'overview'))), values(single.flat()));
});

test.for([...WHOLE_SET, 'overview'])(
  '%s has letters of 7 pt or more, and names the system and the load',
  async (name) => {
    const { svg } = await renderSpec(await specOf(data, name), {
      width: name === 'overview' ? 'full' : 'column',
    });
    assert.ok(smallestFontPx(svg) * 0.75 >= 7, `${smallestFontPx(svg)} px`);
    assertTells(
      await captionOf(data, name),
      'dqlite',
      '2022’s reads',
      name === 'baseline' ? '1 to 16 workers' : '9 workers',
    );
  },
);

test('a font size changes the letters, and not the width', async () => {
  for (const name of ['leader-latency', 'outage-anatomy']) {
    const answer = await named(name).query(data, {});
    const { svg } = await renderAtWidth((px) => named(name).spec(answer, px), { width: 400, fontSize: 9 });
    const [, drawnPx] = /viewBox="0 0 ([\d.]+)/.exec(svg)!;
    assert.ok(Math.abs(svgSize(svg)[0] - 400) < 2, svg.slice(0, 300));
    assert.ok(Math.abs((0.75 * smallestFontPx(svg) * svgSize(svg)[0]) / Number(drawnPx) - 9) < 0.1, name);
  }
});

/** Opens the baseline of 9 workers with some of the made-up faults, each changed by `change`. */
const openWith = (
  t: TestContext,
  scenarios: readonly string[],
  change: (plan: Plan) => Partial<Plan> = () => ({}),
) =>
  openSynthetic(t, {
    operations: 9_000,
    keep: ({ scenario, workers }) => workers === 9 && ['baseline', ...scenarios].includes(scenario),
    change: (plan) => ({ ...plan, block: plan.trial, ...change(plan) }),
  });

test('a limit counts with all of its runs, and the figure says where it was not reached', async (t) => {
  const own = await openWith(t, ['slow-cpu-follower', 'memory-follower'], ({ fault, trial }) =>
    fault === 'none' ? {} : { fault_confirmed: fault === 'memory-limit' && trial === 3 },
  );
  assert.equal(await assertMarksAreMeans(own, ['follower-throughput']), 3);
  const [, today] = barsIn(await specOf(own, 'follower-throughput'));
  assert.deepEqual(
    today!.rows.map(({ text }) => text.includes('*')),
    [false, true, true, false],
  );
  assertTells(await textsOf(own, 'follower-throughput'), 'limit not reached', 'no writes to replicate');
  assertTells(await captionOf(own, 'follower-throughput', 'long'), 'never reached', '50 MB', '2 of 3');
  assertTells(await textsOf(own, 'published'), 'Follower: CPU limit, 0.25 CPU*');
});

test('another severity than in 2022 is named in the label', async (t) => {
  const own = await openWith(t, ['memory-follower'], ({ fault }) =>
    fault === 'none' ? {} : { severity: 6 },
  );
  const [then] = barsIn(await specOf(own, 'follower-throughput'));
  assertTells(then!.rows[2]!.label, 'Memory limit', '6 MB', '2022: 50 MB');
});

test('a row without a mean latency says so, and both plots keep the mean', async () => {
  // the oldest datasets have no mean of a part of a run
  const old: Queryable = {
    query: async <R extends object>(sql: string) =>
      data.query<R>(
        sql.replace(
          'FROM performance',
          `SELECT * REPLACE (if(fault = 'crash', NULL, mean_ms) AS mean_ms) FROM performance`,
        ),
      ),
  };
  const [before, after] = [await specOf(data, 'follower-latency'), await specOf(old, 'follower-latency')].map(
    (spec) => barsIn(spec)[1]!,
  );
  assert.deepEqual(after!.rows.slice(0, 3), before!.rows.slice(0, 3));
  assert.deepEqual([after!.rows[3]!.text, after!.axisTitle], ['not measured', 'Mean latency (ms)']);
  assert.equal(barsIn(await specOf(old, 'leader-latency'))[1]!.axisTitle, 'Mean latency (ms)');
});

test.for(['nightly backup with gzip compression', 'x'.repeat(70)])(
  'a long label is wrapped: %s',
  async (fault, t) => {
    const own = await openDatasetOfLoads(t, {
      usual: { run: { scenario: 'baseline' } },
      slow: {
        writeMs: 400,
        run: { scenario: 'backup', fault, target_role: 'leader', inject_at_s: 0, fault_confirmed: true },
      },
    });
    const spec = await specOf(own, 'leader-latency');
    assert.deepEqual(
      textProblems(await layoutAt(spec)).filter((one) => !one.includes('covers')),
      [],
    );
    const [reads] = barsIn(spec);
    assert.deepEqual(
      [reads!.rows[1]!.label.replaceAll(' ', ''), reads!.rows[1]!.text],
      [fault.replaceAll(' ', ''), '× 80'],
    );
  },
);

test('the caption tells lost writes first, and failed requests in place of a percentile', async (t) => {
  const leader = { target_role: 'leader', fault_confirmed: true } as const;
  const own = await openDatasetOfLoads(t, {
    usual: { run: { scenario: 'baseline' } },
    slow: { writeMs: 10, run: { ...leader, scenario: 'slow', fault: 'cpu-limit', inject_at_s: 0 } },
    failing: {
      failing: { fromS: 3, toS: 9 },
      run: { ...leader, scenario: 'loss', fault: 'network-loss', inject_at_s: 0 },
    },
    crash: {
      outage: { fromS: 5, toS: 9 },
      verify: { lost: { fromS: 4, toS: 5 } },
      run: { ...leader, scenario: 'crash', fault: 'crash' },
    },
  });
  assertTells(
    await captionOf(own, 'leader-latency'),
    'Crash',
    '50 writes lost',
    '4.0 s',
    'Packet loss',
    'over 1 %',
  );
  const { rows } = barsIn(await specOf(own, 'leader-latency'))[0]!;
  assert.equal(rows.find(({ label }) => label === 'Packet loss')!.text, 'over 1 % failed');
});

test('the caption tells no effect if every interval includes the value without a fault', async (t) => {
  const own = await openWith(t, ['memory-follower'], ({ fault, trial }) => ({
    reads_per_s: fault === 'none' ? 9000 : 6000 + 1400 * trial,
  }));
  assert.match(
    await captionOf(own, 'follower-throughput'),
    /^None of the faults on a follower has a clear effect/,
  );
  assert.match(await captionOf(data, 'follower-throughput'), /9\d %/);
});
