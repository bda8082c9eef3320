import assert from 'node:assert/strict';
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { EXAMPLE } from '../../../test/helpers/data/example.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';
import { openDataset } from './data.js';

test('a results file opens as a dataset, which is removed when it is closed', async (context) => {
  const path = writeResults(context, ['fault,speed', 'none,400', 'crash,100']);
  const data = await openDataset(path, { columns: 'throughput=speed' });
  const rows = await data.sql('select fault, mean from performance_summary order by mean');
  data.close();
  assert.deepEqual(rows, [
    { fault: 'crash', mean: 100 },
    { fault: 'none', mean: 400 },
  ]);
  assert.equal(existsSync(data.folder), false);
});

test('an option for results files is refused for a dataset', async () => {
  await assertUserError(openDataset(EXAMPLE, { injectAt: 5 }), /"injectAt" describes a results file/);
});

test.for([
  {
    lines: ['fault,threads,ops_per_sec', 'none,1,90', 'none,8,400', 'none,16,500', 'crash,8,100'],
    expected: { kind: 'request', workers: 8, metric: 'throughput_per_s' },
  },
  {
    lines: ['fault,kind,p99_ms', 'none,read,1', 'none,write,2', 'crash,write,9'],
    expected: { kind: 'write', workers: null, metric: 'p99_ms' },
  },
])('the defaults are what the faults were measured with: $expected', async ({ lines, expected }, context) => {
  const data = await openDataset(writeResults(context, lines));
  context.onTestFinished(() => data.close());
  const { kind, workers, metric } = await data.defaults();
  assert.deepEqual({ kind, workers, metric }, expected);
});

function writeResults(context: TestContext, lines: readonly string[]): string {
  const path = join(temporaryFolder(context), 'results.csv');
  writeFileSync(path, `${lines.join('\n')}\n`);
  return path;
}
