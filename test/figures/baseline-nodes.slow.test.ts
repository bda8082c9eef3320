import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import type { NodeUsage } from '../../collect/model/node.js';
import { control, withoutFault } from '../../collect/study/configurations.js';
import { mainFigureNames } from '../../src/figures/output/main-figure.js';
import { openingOf } from '../../src/format/findings/opening.js';
import { leaderTable } from '../../src/format/tables/leaders.js';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import type { NodeMeasure } from '../../src/vocabulary/node-measures.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { writeStudyTrial } from '../helpers/data/made-up-study.js';
import { curvesIn } from '../helpers/figures/drawn-marks.js';
import { specOf } from '../helpers/figures/five-plots.js';

const MB = 2 ** 20;

/** The leader raft1 ends with 10 MB per worker, and 2 MB more in the second trial. Its follower has half as much. */
function samplesOf(workers: number, trial: number) {
  const leaderMb = 10 * workers + 2 * (trial - 1);
  return [0, 1].flatMap((second) =>
    Object.entries({ raft1: leaderMb, raft2: leaderMb / 2, client: 500 }).map(([node, mb]) => ({
      node,
      time_ns: BigInt(1e9 * second),
      cpu_ns: BigInt(1e8 * workers * second),
      memory_bytes: second * mb * MB,
    })),
  ) as NodeUsage[];
}

test('a study shows a measure of each node against its load, and a replaced leader without a time', async (context) => {
  const folder = temporaryFolder(context);
  for (const trial of [1, 2]) {
    const settings = [1, 4].map((workers) => ({
      setting: withoutFault(workers),
      only: 'write' as const,
      latencyMs: () => 10,
      samples: samplesOf(workers, trial),
      replacesLeader: workers === 4 && trial === 2,
    }));
    await writeStudyTrial(folder, settings, { trial });
  }
  await ingest({ paths: [join(folder, 'captures')], out: join(folder, 'data') });

  await withDataset(join(folder, 'data'), async (data) => {
    const pointsOf = async (nodeMeasure: NodeMeasure) => {
      const [, panel] = curvesIn(await specOf(data, 'baseline', { nodeMeasure }));
      return panel?.points.map(({ label, x, y }) => `${label}, ${x}: ${y}`);
    };
    assert.deepEqual(await pointsOf('memory'), [
      'Leader, 1: 11',
      'Leader, 4: 41',
      'Follower 1, 1: 5.5',
      'Follower 1, 4: 20.5',
    ]);
    assert.deepEqual((await pointsOf('cpu'))?.slice(0, 2), ['Leader, 1: 0.1', 'Leader, 4: 0.4']);
    assert.equal(await pointsOf('written'), undefined);
    assert.match(
      JSON.stringify(await specOf(data, 'baseline', { nodeMeasure: 'written' })),
      /did not record/,
    );

    const [row = {}] = (await leaderTable(data)).rows;
    assert.deepEqual(Object.values(row).slice(1), ['1 of 2', 1, 'not timed', 'raft3']);
  });
});

test('a study of loads with only a control opens with its baseline', async (context) => {
  const folder = temporaryFolder(context);
  const settings = [withoutFault(1), withoutFault(4), control(4)].map((setting) => ({
    setting,
    only: 'write' as const,
    latencyMs: () => 10,
  }));
  await writeStudyTrial(folder, settings, { trial: 1 });
  await ingest({ paths: [join(folder, 'captures')], out: join(folder, 'data') });

  await withDataset(join(folder, 'data'), async (data) => {
    assert.equal((await mainFigureNames(data))[0], 'baseline');
    assert.match((await openingOf(data)).text, /^Without a fault.* throughput reaches 400 writes/);
  });
});
