import assert from 'node:assert/strict';
import { cpSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { filesBelow } from '../../test/helpers/files-below.js';
import { packagePath } from '../common/paths.js';
import { readDataPackage } from '../dataset/datapackage.js';
import { FORMAT } from '../dataset/format.js';
import { withDataset } from '../open/dataset.js';
import { pack } from '../sharing/pack.js';
import { upgrade } from '../sharing/rewrite/upgrade.js';
import { unpack } from '../sharing/unpack.js';
import { requireValidAndCurrent } from '../sharing/verify/verify.js';

const SUMS = `SELECT (SELECT count(*) FROM runs) AS runs, (SELECT count(*) FROM requests) AS requests,
  (SELECT round(sum(throughput_per_s), 1) FROM performance) AS throughput, (SELECT round(sum(p99_ms), 1) FROM performance) AS p99,
  (SELECT round(sum(longest_gap_s), 2) FROM impact) AS gap, (SELECT round(sum(disruption_s), 2) FROM impact) AS outage`;

/** Each was written by a release, and its name begins with its format. Up to format 5, the sums are those that 0.9.0 gives. */
const STORED = {
  'dataset-1': [2, 74, 59.2, 193.4, 0.1, 0],
  '2-superseded-results': [2, 659, 0, 7853.2, 4, 4.14],
  '2-both-results': [3, 405, 26.1, null, 6.12, 6.1],
  '2-package': [2, 659, 0, 7853.2, 4, 4.14],
  '2-totals': [12, 0, 28540, 202, null, null],
  '3-totals': [12, 0, 34920, null, null, null],
  '3-package-for-0.8.0': [12, 0, 34920, null, null, null],
  '3-study': [20, 0, 3590.3, 1728, null, null],
  '4-series': [2, 0, 1439.7, null, 7, null],
  '5-stated-outages': [6, 0, null, null, null, 17.75],
  '6-own-columns': [8, 0, 36800, 29.5, null, null],
};

const RESULT_FILES = [
  'errors.csv',
  'estimates.csv',
  'impact.csv',
  'latencies.parquet',
  'latency_heat.parquet',
  'node_usage.csv',
  'outage_intervals.csv',
  'recovery.csv',
  'seconds.parquet',
  'service_levels.csv',
  'timelines.parquet',
];

const sumsOf = (folder: string) =>
  withDataset(folder, async (data) => Object.values((await data.query(SUMS))[0]!));

function bytesByFile(folder: string) {
  const files = filesBelow(folder).filter((file) => file.includes('.'));
  return Object.fromEntries(files.map((file) => [file, readFileSync(join(folder, file))]));
}

test.for(Object.entries(STORED))(
  '%s verifies, opens unchanged, and is upgraded and packed in the newest format',
  async ([name, sums], context) => {
    const root = temporaryFolder(context);
    const [stored, upgraded, sent] = [join(root, 'stored'), join(root, 'upgraded'), join(root, 'sent')];
    if (name === 'dataset-1') cpSync(packagePath('test/fixtures/dataset-1'), stored, { recursive: true });
    else await unpack(packagePath(`test/fixtures/formats/${name}.tar.gz`), stored);

    const before = bytesByFile(root);
    await requireValidAndCurrent(stored);
    assert.deepEqual(await sumsOf(stored), sums);
    assert.deepEqual(bytesByFile(root), before);

    await upgrade(stored, upgraded);
    await pack(stored, join(root, 'sent.tar'), async () => '# A dataset\n');
    await unpack(join(root, 'sent.tar'), sent);
    for (const folder of [upgraded, sent]) {
      await requireValidAndCurrent(folder);
      assert.deepEqual(await sumsOf(folder), sums);
      const { format, resources } = await readDataPackage(folder);
      assert.equal(format, FORMAT);
      const results = resources.flatMap(({ path }) => /^results\/(.*)/.exec(path)?.[1] ?? []);
      assert.deepEqual(
        results.filter((file) => !RESULT_FILES.includes(file)),
        [],
      );
    }
  },
);

test('each format has a stored dataset', () => {
  const formats = new Set(Object.keys(STORED).map((name) => Number(/\d+/.exec(name))));
  assert.equal(formats.size, FORMAT);
});

test('a new dataset has the newest format, and only today’s results', async (context) => {
  const { data } = await madeUpDataset(context);
  assert.equal((await readDataPackage(data)).format, FORMAT);
  assert.deepEqual(readdirSync(join(data, 'results')).sort(), RESULT_FILES);
});
