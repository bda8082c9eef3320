import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { readRuns, writeFiles } from '../../../test/helpers/data/logs.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { createRandom } from '../../common/random.js';
import { discoverRuns } from '../ingest.js';

/** DuckDB's own sample has 20,480 rows. Only after those do the values have decimals, or words. */
function drawFile(
  context: TestContext,
  seed: number,
  rowOf: (i: number, value: number, isLate: boolean) => object,
) {
  const random = createRandom(seed);
  const uniformRows = 20_500 + Math.floor(3000 * random());
  const rows = Array.from({ length: uniformRows + 500 }, (_, i) => {
    const value = 1 + Math.floor(900 * random());
    return i < uniformRows ? rowOf(i, value, false) : rowOf(i, value / 8, true);
  });
  const csv = [Object.keys(rows[0] ?? {}), ...rows.map(Object.values)].join('\n');
  const name = seed % 2 ? 'a.csv' : 'a.jsonl';
  const text = seed % 2 ? csv : rows.map((row) => JSON.stringify(row)).join('\n');
  return join(writeFiles(context, { [name]: `${text}\n` }), name);
}

test.for([1, 2, 3, 4])('a query reads log %i as the direct import does', async (seed, context) => {
  const path = drawFile(context, seed, (i, value, isLate) => ({
    sent_s: isLate ? i + 0.25 : i,
    latency_ms: value,
    outcome: isLate && i % 3 === 0 ? 'timeout' : '200',
  }));
  const direct = await readRuns(context, { paths: [path] });
  const queried = await readRuns(context, { paths: [], query: `from '${path}'` });
  assert.ok(direct.requests.length > 20_480);
  assert.deepEqual(
    [queried.requests, queried.column('latencyMs')],
    [direct.requests, direct.column('latencyMs')],
  );
});

test.for([5, 6, 7, 8])('a query reads series %i as the direct import does', async (seed, context) => {
  const path = drawFile(context, seed, (time_s, value) => ({ time_s, throughput_per_s: value }));
  const ratesOf = async (query?: string) => {
    const { runs } = await discoverRuns({ paths: [path], query }, temporaryFolder(context));
    return Array.from(runs[0]?.series?.kinds[0]?.throughput_per_s ?? []);
  };
  const direct = await ratesOf();
  assert.ok(direct.some((rate) => !Number.isInteger(rate)));
  assert.deepEqual(await ratesOf('from data'), direct);
});
