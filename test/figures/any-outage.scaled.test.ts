// Draws seeded request logs, time series and stated outages, and compares the marks in Vega's scene graph with the truth.

import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { groupBy } from '../../src/common/group.js';
import { createRandom } from '../../src/common/random.js';
import { openDataset } from '../../src/open/dataset.js';
import { BACK_FOR_S } from '../../src/vocabulary/recovery.js';
import { ingestLogs } from '../helpers/data/logs.js';
import { randomNames, upTo } from '../helpers/data/made-up-experiment.js';
import { pick } from '../helpers/data/made-up-trials.js';
import { assertTells } from '../helpers/facts.js';
import { average, emptyNames, marginOf } from '../helpers/figures/figure-properties.js';
import { type DrawnFigure, drawScene, isNear, type ScenePanel } from '../helpers/figures/scene.js';
import { seeds } from '../helpers/scaled.js';

const SEEDS = seeds({ small: 4, full: 100 });
const FAULT_S = 8;
const LENGTH_S = 24;
const CRASH = { fault: 'crash', role: 'leader', injectAt: FAULT_S } as const;
const [INK, SILENCE] = ['#1a1a1a', '#b34710'];

async function openRows(
  t: TestContext,
  rows: readonly unknown[],
  options?: Parameters<typeof ingestLogs>[2],
) {
  const data = await openDataset(await ingestLogs(t, { 'results.csv': `${rows.join('\n')}\n` }, options));
  t.onTestFinished(() => data.close());
  return data;
}

/** The vertices of each line in a colour, in the units of the axes. */
function linesIn({ items, scales }: ScenePanel, colour?: string) {
  const vertices = items.filter(({ type, stroke }) => type === 'line' && stroke === (colour ?? stroke));
  return [...groupBy(vertices, ({ mark }) => mark).values()].map((line) =>
    line.map(({ x, y }) => ({ x: scales.x?.invert(x) ?? Number.NaN, y: scales.y?.invert(y) ?? Number.NaN })),
  );
}

/** Returns the length of each bracket “no response”, and asserts that no throughput is drawn below it. */
function silencesIn(figure: DrawnFigure): number[] {
  return figure.panels.flatMap((panel) =>
    linesIn(panel, SILENCE).map(([{ x: fromS } = { x: 0 }, { x: toS } = { x: 0 }]) => {
      const [steps = []] = linesIn(panel, INK);
      const below = steps.filter(({ x }, i) => x < toS - 1e-4 && (steps[i + 1]?.x ?? x) > fromS + 1e-4);
      assert.deepEqual(
        below.filter(({ y }) => y > 1e-6),
        [],
        `throughput from ${fromS} to ${toS} s`,
      );
      return toS - fromS;
    }),
  );
}

/** Writes that fail or wait from the fault on, and final reads that miss some of the others. */
function randomTrial(random: () => number, outageS: number, perS: number) {
  const isQueued = random() < 0.5;
  const backS = FAULT_S + outageS;
  const writes = Array.from({ length: LENGTH_S * perS }, (_, i) => {
    const dueS = i / perS;
    const isHit = dueS >= FAULT_S && dueS < backS;
    const waitMs = isHit && isQueued ? 1000 * (backS - dueS) : 0;
    const isOk = !isHit || (isQueued && backS < LENGTH_S);
    return { key: i, dueS, latencyMs: Number(((isOk ? waitMs : 0) + 2 + 3 * random()).toFixed(3)), isOk };
  });
  const endsS = writes.flatMap(({ dueS, latencyMs, isOk }) => (isOk ? dueS + latencyMs / 1000 : []));
  const edgesS = [FAULT_S, ...endsS.filter((endS) => endS >= FAULT_S).sort((a, b) => a - b)];
  const gapS = Math.max(0, ...edgesS.slice(1).map((endS, i) => endS - (edgesS[i] ?? endS)));
  return { writes, gapS, recovers: Math.ceil(backS) + BACK_FOR_S < LENGTH_S };
}

test.for(SEEDS)('the figures of request log %i agree with its requests', async (seed, t) => {
  const random = createRandom(seed);
  const perS = pick(random, [10, 20, 50]);
  const longestS = [0, 0.9, 8, 30][seed % 4] ?? 0;
  const trials = Array.from({ length: upTo(random, 3) }, () =>
    randomTrial(random, longestS * random(), perS),
  );
  const lostIn = (trial: number) => ((seed + trial) % 3 === 0 ? 20 : 0);
  const rows = trials.flatMap(({ writes }, trial) => [
    ...writes.map(({ key, dueS, latencyMs, isOk }) => [
      trial + 1,
      dueS,
      latencyMs,
      isOk ? 'ok' : 'fail',
      'write',
      key,
      key,
      '',
    ]),
    ...writes.map(({ key, isOk }) => [
      trial + 1,
      LENGTH_S + 1 + key / 1000,
      2,
      'ok',
      'read',
      key,
      isOk && key >= lostIn(trial) ? key : '',
      true,
    ]),
  ]);
  const data = await openRows(t, ['trial,due_s,latency_ms,outcome,kind,key,value,final', ...rows], CRASH);

  for (const name of ['outage-anatomy', 'at-a-glance', 'databases', 'errors']) {
    const figure = await drawScene(data, name);
    assert.deepEqual(figure ? emptyNames(figure) : [], [], name);
  }
  const timeline = await drawScene(data, 'timeline');
  assert.ok(timeline);
  assert.deepEqual(emptyNames(timeline), []);
  assert.doesNotMatch(timeline.text + timeline.captions.long, /peak [\d,]+|down for/);
  const silencesS = silencesIn(timeline);
  if (trials.every(({ gapS, recovers }) => recovers && gapS > 0.25)) assert.equal(silencesS.length, 1);
  for (const lengthS of trials.every(({ recovers }) => recovers) ? silencesS : []) {
    const drawn = trials.find(({ gapS }) => Math.abs(gapS - lengthS) < 1e-3);
    assert.ok(drawn, `no trial was silent for ${lengthS} s`);
    const [, bound, labelled]: string[] = /no response (≥ )?([\d.]+) s/.exec(timeline.text) ?? [];
    const halfDigit: number = Number(labelled) >= 10 ? 0.51 : 0.051;
    assert.ok(Math.abs(Number(labelled) - drawn.gapS) < (bound ? 1 : halfDigit), timeline.text);
  }
});

test.for(SEEDS)('the timeline of series %i agrees with its rows', async (seed, t) => {
  const random = createRandom(seed);
  const trialCount = upTo(random, 3);
  const runs = randomNames(random, upTo(random, seed % 2 === 0 ? 2 : 8), 'S').flatMap((system) =>
    Array.from({ length: trialCount }, (_, trial) => {
      const [backS, remaining] = [FAULT_S + pick(random, [0, 1, 5, 99]), pick(random, [0, 0, 0.3])];
      const rateAt = (second: number) =>
        (second >= FAULT_S && second < backS ? remaining : 1) * (900 + 200 * random());
      return {
        system,
        trial,
        rates: Array.from({ length: LENGTH_S }, (_, second) => Math.round(rateAt(second))),
      };
    }),
  );
  const rows = runs.flatMap(({ system, trial, rates }) =>
    rates.map((rate, second) => [system, trial + 1, second, rate]),
  );
  const timeline = await drawScene(
    await openRows(t, ['database,trial,time_s,throughput_per_s', ...rows], CRASH),
    'timeline',
  );
  assert.ok(timeline);
  assert.deepEqual(emptyNames(timeline), []);
  silencesIn(timeline);

  assert.equal(timeline.csv.length, runs.length);
  for (const { system, rates } of runs) {
    const phases = { before_per_s: rates.slice(0, FAULT_S), during_per_s: rates.slice(FAULT_S) };
    const isListed = (row: Record<string, string>) =>
      Object.entries(phases).every(([column, values]) => isNear(Number(row[column]), average(values)));
    assert.ok(timeline.csv.some(isListed), system);
  }
  const lines = timeline.panels.flatMap((panel) => linesIn(panel, INK));
  for (const [system, own] of groupBy(runs, (run) => run.system)) {
    const passesThrough = (line: (typeof lines)[number], rates: readonly number[]) =>
      rates.every(
        (rate, second) =>
          Math.abs((line.findLast(({ x }) => x < second - FAULT_S + 0.5)?.y ?? -1) - rate) < 0.6,
      );
    assert.ok(
      own.some(({ rates }) => lines.some((line) => passesThrough(line, rates))),
      system,
    );
    assert.ok(runs.length === trialCount || timeline.text.includes(system.slice(0, 3)), system);
  }
});

test.for(SEEDS)('the figure of stated outages %i agrees with its trials', async (seed, t) => {
  const random = createRandom(seed);
  const trialCount = seed % 2 === 0 ? upTo(random, 19) : 19 + upTo(random, 60);
  const usualS = 10 ** (4.5 * random() - 3.5);
  const timeouts = [50, 150, 300, 1000].slice(0, upTo(random, 4));
  const configurations = randomNames(random, upTo(random, 3), 'S').flatMap((system) =>
    timeouts.map((timeout) => {
      const times = Array.from({ length: trialCount }, () =>
        Number((usualS * (timeout / 50) * 10 ** random()).toPrecision(4)),
      );
      return { system, timeout, times: times.sort((a, b) => a - b) };
    }),
  );
  const rows = configurations.flatMap(({ system, timeout, times }) =>
    times.map((time) => [system, 'crash', timeout, time]),
  );
  const figure = await drawScene(
    await openRows(t, ['database,fault,timeout_ms,outage_s', ...rows]),
    'stated-outages',
  );
  assert.ok(figure);
  assert.deepEqual(emptyNames(figure), []);
  assert.equal(new Set(figure.csv.map((row) => row['configuration'])).size, configurations.length);

  const perSecond = /\(ms\)|Milliseconds/.test(figure.text) ? 1000 : 1;
  if (configurations.every(({ times }) => times.every((time) => time < 1))) assert.equal(perSecond, 1000);
  const items = figure.panels.flatMap((panel) => panel.items);
  const barsPx = items.flatMap(({ type, fill, x, x2 = 0 }) =>
    type === 'rect' && fill !== INK ? x2 - x : [],
  );
  const pxPerSecond = Math.max(...barsPx) / Math.max(...configurations.map(({ times }) => average(times)));
  for (const { times } of configurations) {
    const row: Record<string, string> | undefined = figure.csv.find(({ mean }) =>
      isNear(Number(mean), average(times)),
    );
    const at = (position: number) =>
      average([times[Math.floor(position)] ?? 0, times[Math.ceil(position)] ?? 0]);
    assert.ok(row && isNear(Number(row['median']), at((trialCount - 1) / 2)), JSON.stringify(row));
    const p95Position = 0.95 * (trialCount - 1);
    const [below = 0, above = 0] = [Math.floor, Math.ceil].map((rounded) => times[rounded(p95Position)]);
    assert.ok(isNear(Number(row['p95']), below + (above - below) * (p95Position % 1)), JSON.stringify(row));

    if (trialCount < 20 || configurations.length > 6) {
      assert.ok(barsPx.some((px) => Math.abs(px - pxPerSecond * average(times)) < 0.1));
      // marginOf knows Student's t for fewer than 20 trials
      if (trialCount >= 20) continue;
      assert.ok(trialCount === 1 || isNear(Number(row['ci_high']), average(times) + marginOf(times), 1e-3));
      continue;
    }
    const fractionAt = (time: number) => times.filter((other) => other <= time).length / trialCount;
    const isCdf = (line: readonly Record<'x' | 'y', number>[]) =>
      times.every((time) =>
        line.some(({ x, y }) => isNear(x, time * perSecond) && isNear(y, fractionAt(time))),
      );
    assert.ok(figure.panels.flatMap((panel) => linesIn(panel)).some(isCdf));
    const index = configurations.findIndex((other) => other.times === times);
    for (const quantile of ['median', 'p95']) {
      const quoted: string[] =
        [...figure.text.matchAll(new RegExp(`${quantile} ([\\d.,]+) (m?s)`, 'g'))][index] ?? [];
      const [, value = '', unit] = quoted;
      const timeS: number = Number(value.replaceAll(',', '')) / (unit === 'ms' ? 1000 : 1);
      assert.ok(isNear(timeS, Number(row[quantile]), 6e-3), figure.text);
    }
  }
});

test('a CDF ends at the fraction that recovered, and its quantiles are those of all trials', async (t) => {
  const rows = Array.from({ length: 40 }, (_, i) => `crash,${i < 30 ? 11 + i : 'inf'}`);
  const figure = await drawScene(await openRows(t, ['fault,outage_s', ...rows]), 'stated-outages');
  assert.ok(figure);
  const points = figure.panels.flatMap((panel) => linesIn(panel)).flat();
  assert.ok(isNear(Math.max(...points.map(({ y }) => y)), 0.75));
  assertTells(figure.text, 'median 30.5 s, p95 not reached', '10 of 40 trials did not recover');
  assert.deepEqual(
    figure.csv.map(({ median, p95 }) => [median, p95]),
    [['30.5', '']],
  );
});

test.for([
  [6, true],
  [7, false],
] as const)('%i configurations with many trials are drawn as CDFs: %s', async ([count, isCdf], t) => {
  const rows = Array.from({ length: 20 * count }, (_, i) => `S${i % count},crash,${1 + i}`);
  const figure = await drawScene(await openRows(t, ['database,fault,outage_s', ...rows]), 'stated-outages');
  assert.equal(figure?.captions.long.includes('CDF'), isCdf);
});

test('a CDF from 0 to 400 s has a log axis, says where its zeros are, and quotes a single trial', async (t) => {
  const rows = Array.from({ length: 21 }, (_, i) => `A,crash,${i * i}`);
  const figure = await drawScene(
    await openRows(t, ['database,fault,outage_s', ...rows, 'B,crash,4']),
    'stated-outages',
  );
  assertTells(
    figure?.text ?? '',
    'log scale',
    'median 100 s, p95 361 s, zeros at the left edge',
    'B: median 4 s, p95 4 s',
  );
});
