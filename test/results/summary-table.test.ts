import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

test('the mean and the ratio each have their own confidence interval', async (context) => {
  const folder = temporaryFolder(context);
  const rows = [90, 100, 110].map((rate) => `none,,1000\ngc,leader,${rate}\n`);
  writeFileSync(join(folder, 'runs.csv'), `fault,role,ops_per_sec\n${rows.join('')}`);
  await ingest({ paths: [join(folder, 'runs.csv')], out: join(folder, 'data') });
  const [row = {}] = await withDataset(join(folder, 'data'), (data) =>
    data.query(
      `select mean, ci_low, ci_high, ratio, ratio_ci_low, ratio_ci_high from performance_summary where fault = 'gc'`,
    ),
  );
  // the margin is t(0.975, 2) × 10 / √3 = 4.303 × 5.774 = 24.84
  assert.deepEqual(
    Object.values(row).map((value) => Number(Number(value).toPrecision(4))),
    [100, 75.16, 124.8, 0.1, 0.07516, 0.1248],
  );
});
