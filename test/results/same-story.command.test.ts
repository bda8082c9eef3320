import assert from 'node:assert/strict';
import { test } from 'vitest';
import { createRandom, shuffled } from '../../src/common/random.js';
import everyRequest from '../../src/figures/diagnostics/every-request.js';
import { captionsOf } from '../../src/figures/parts/figure.js';
import { withDataset } from '../../src/open/dataset.js';
import { datasetPage } from '../../src/pages/readme/dataset-page.js';
import { reportSections } from '../../src/pages/report/content.js';
import { runViews } from '../../src/pages/report/run-view.js';
import { meanOf, sumOf } from '../../src/results/core/interval.js';
import type { MadeUpLoad } from '../helpers/data/made-up-client.js';
import { openDatasetOfLoads } from '../helpers/data/open-client.js';
import { textLayoutOf, textProblems } from '../helpers/figures/text-boxes.js';
import { assertUserError } from '../helpers/rejects.js';

const DATABASES = { dqlite: 'dqlite', etcd: 'etcd', postgres: 'PostgreSQL' };
const FAULTS = { crash: 'Crash', pause: 'Freeze' };
const [DURATION_S, FAULT_S, PER_S, TRIALS] = [16, 3, 40, 2];

/** Makes up a campaign in which each run has a known disruption and a known number of lost writes. One database lacks one fault. */
function campaignOf(seed: number) {
  const random = createRandom(seed);
  const databases = shuffled(Object.entries(DATABASES), random);
  const downtimes = shuffled([1, 2, 3, 4, 5], random);
  const cells = databases
    .flatMap(([database, system]) =>
      Object.entries(FAULTS).map(([fault, label]) => ({ database, system, fault, label })),
    )
    .slice(1)
    .map((cell, i) => {
      const runs = Array.from({ length: TRIALS }, (_, trial) => ({
        ...cell,
        name: `${cell.fault}-${cell.database}-t${trial + 1}`,
        trial: trial + 1,
        downtime: downtimes[i]! + trial,
        // every other campaign loses writes, and not where it is down longest
        lost: seed % 2 === 1 && downtimes[i] === 2 ? (PER_S / 2) * (2 - trial) : 0,
      }));
      const mean = meanOf(runs.map(({ downtime }) => downtime));
      return { ...cell, runs, downtime: mean, lost: sumOf(runs.map(({ lost }) => lost)) };
    });
  const runs = cells.flatMap((cell) => cell.runs);
  const loads: Record<string, MadeUpLoad> = {};
  const common = { durationS: DURATION_S, perS: PER_S };
  for (const { name, database, fault, trial, downtime, lost } of runs)
    loads[name] = {
      ...common,
      outage: { fromS: FAULT_S, toS: FAULT_S + 0.01 },
      failing: { fromS: FAULT_S, toS: FAULT_S + downtime },
      verify: { lost: { fromS: FAULT_S - lost / (PER_S / 2), toS: FAULT_S } },
      run: { database, fault, trial, scenario: fault, target_role: 'leader' } as MadeUpLoad['run'],
    };
  // a baseline, a slow leader and a crashed follower let the plots of faults have bars
  const hit = { fault_confirmed: true, inject_at_s: FAULT_S };
  for (const [database] of databases)
    for (const run of [
      { fault: 'none', scenario: 'baseline' },
      { ...hit, fault: 'disk-full', scenario: 'full', target_role: 'leader' },
      { ...hit, fault: 'pause', scenario: 'follower', target_role: 'follower' },
    ])
      loads[`${run.scenario}-${database}`] = {
        ...common,
        verify: {},
        run: { ...run, database } as MadeUpLoad['run'],
      };
  return { cells, runs, loads };
}

type Outcome = Record<'downtime' | 'lost', number>;
const worstOf = <T extends Outcome>(all: readonly T[]) =>
  all.toSorted((a, b) => b.lost - a.lost || b.downtime - a.downtime)[0]!;
const disruptionWords = ({ downtime }: Outcome) => `down for ${downtime.toFixed(1)} s`;
const middleOf = ({ left, right }: { left: number; right: number }) => (left + right) / 2;
const plain = (text: string) => text.replace(/\s/g, ' ');
const toldIn = (text: string) => plain(text).match(/down for \d\S* s|\d+ writes lost/g) ?? [];
const truthOf = (one: Outcome) => [...(one.lost ? [`${one.lost} writes lost`] : []), disruptionWords(one)];

for (const seed of [1, 2])
  test(`figures, report and page tell the true outage and lost writes: campaign ${seed}`, async (context) => {
    const { cells, runs, loads } = campaignOf(seed);
    const data = await openDatasetOfLoads(context, loads);
    const sections = await reportSections(data, assert.fail);
    const drawn = sections.flatMap(({ figures = [] }) => figures);
    const figureOf = (name: string) => drawn.find((one) => one.name === name)!;
    const textsOf = async (name: string) => (await textLayoutOf(figureOf(name).spec)).texts;

    const worstRun = worstOf(runs);
    const headline = plain(figureOf('every-request').caption);
    assert.ok(
      headline.startsWith(
        `Latency of requests, by their start time. For each system, one of its worst runs. ${worstRun.label} of the leader, ${worstRun.system}: ${truthOf(worstRun).join(', ')} in one run`,
      ),
      headline,
    );
    const { points } = await textLayoutOf(figureOf('every-request').spec);
    const inLegend = Math.min(1, worstRun.lost);
    assert.equal(points!.filter(({ text }) => text === 'cross').length, worstRun.lost + inLegend);

    const views = await runViews(
      data,
      runs.map(({ name }) => name),
      1000,
    );
    for (const [i, run] of runs.entries()) {
      const { outcome, lost } = views[i]!;
      assert.deepEqual(toldIn(outcome.toLowerCase()).sort(), truthOf(run).sort());
      assert.equal(lost.length, run.lost);
    }

    // each number of the matrix stands in the row of its database, and in the column of its fault
    const matrix = await textLayoutOf(figureOf('databases').spec);
    assert.deepEqual(textProblems(matrix), []);
    const boxOf = (text: string) => matrix.texts.find((one) => one.text === text)!;
    for (const { system, label, downtime, lost } of cells) {
      const [left, right] =
        label === 'Crash' ? [boxOf('Crash').left, boxOf('Freeze').left] : [boxOf('Freeze').left, Infinity];
      const isInColumn = (box: { left: number }) => box.left >= left - 1 && box.left < right - 1;
      const isInCell = (box: { left: number; top: number }) =>
        isInColumn(box) && Math.abs(box.top - 5 - boxOf(system).top) < 9;
      assert.deepEqual(
        matrix.texts.filter(isInCell).map(({ text }) => text),
        [downtime.toFixed(1), ...(lost ? [`${lost} lost`] : [])],
      );
      const [zero, tick] = matrix.texts.filter((box) => isInColumn(box) && /^\d+$/.test(box.text));
      const pxPerS = (middleOf(tick!) - middleOf(zero!)) / Number(tick!.text);
      assert.deepEqual(
        matrix
          .points!.filter(isInCell)
          .map((point) => ((middleOf(point) - middleOf(zero!)) / pxPerS).toFixed(1)),
        [downtime - 0.5, downtime + 0.5].map((seconds) => seconds.toFixed(1)),
      );
    }
    for (const name of ['databases', 'outage-anatomy']) {
      const truth = truthOf(worstOf(cells));
      assert.deepEqual(toldIn(figureOf(name).caption).slice(0, truth.length), truth, name);
      assert.match(figureOf(name).caption, /mean of 2 trials/);
    }
    const means = (await textsOf('outage-anatomy')).flatMap(({ text }) => /^\d\.\d s/.exec(text) ?? []);
    assert.deepEqual(means.sort(), cells.map(({ downtime }) => `${downtime.toFixed(1)} s`).sort());

    for (const name of ['leader-throughput', 'leader-latency', 'leader-or-follower']) {
      const shown = cells.filter(({ fault }) => name !== 'leader-or-follower' || fault === 'pause');
      const { caption, spec } = figureOf(name);
      assert.deepEqual(toldIn(caption), truthOf(worstOf(shown)), name);
      const downtimes = toldIn(JSON.stringify(spec)).filter((words) => words.startsWith('down for'));
      assert.deepEqual(new Set(downtimes), new Set(shown.map(disruptionWords)), name);
      assert.match(caption, new RegExp(`(\\(|, )${worstOf(shown).database}\\w*[:) ]`, 'i'));
    }

    const page = await datasetPage(data);
    const { rows } = sections.find(({ id }) => id === 'recovery')!.table!;
    for (const { system, label, downtime, lost } of cells) {
      const line = page
        .split('\n')
        .find((one) => one.startsWith(`| ${label}, ${system} | leader | ${TRIALS} |`))!;
      for (const row of [line, rows.find(([fault]) => fault === `${label}, ${system}`)!.join(' | ')]) {
        assert.ok(row.includes(`| ${TRIALS} | down for ${downtime.toFixed(1)} s (`), row);
        assert.ok(row.includes(lost ? `| ${lost} writes lost` : '| no write lost'), row);
      }
    }
  });

test('a chosen database hides the others, and an unknown one is refused', async (context) => {
  const { runs, loads } = campaignOf(1);
  const { folder } = await openDatasetOfLoads(context, loads);
  for (const database of Object.keys(DATABASES)) {
    const answer = await withDataset(folder, (data) => everyRequest.query(data, {}), database);
    const truth = truthOf(worstOf(runs.filter((run) => run.database === database)));
    assert.deepEqual(toldIn(captionsOf(everyRequest, answer).long), truth);
  }
  const ofTwo = await withDataset(
    folder,
    (data) => data.query('SELECT DISTINCT database FROM runs ORDER BY ALL'),
    'postgres, etcd',
  );
  assert.deepEqual(ofTwo, [{ database: 'etcd' }, { database: 'postgres' }]);
  await assertUserError(
    withDataset(folder, async () => {}, 'etcd,mysql'),
    /unknown database: mysql\nThe dataset has runs of: dqlite, etcd, postgres/,
  );
});
