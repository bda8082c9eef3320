import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { ingestLogs } from '../../test/helpers/data/logs.js';
import { literal, openDuck } from '../dataset/duck.js';
import { migrationOf } from '../migrate/index.js';
import { withDataset } from '../open/dataset.js';
import { checkResults } from '../sharing/verify/results.js';

test('a long run has narrow buckets only within five minutes of its outage', async (context) => {
  // 20 minutes at 10 requests a second. Those due at 600.1 to 600.9 s fail, so that nothing succeeds for a second
  const rows = Array.from(
    { length: 12_000 },
    (_, i) => `${i / 10},3,${i > 6000 && i < 6010 ? 'fail' : 'ok'}\n`,
  );
  const out = await ingestLogs(
    context,
    { 'log.csv': `due_s,latency_ms,outcome\n${rows.join('')}` },
    { fault: 'crash', injectAt: 600, duration: 1200 },
  );
  const stretches = await withDataset(out, (data) =>
    data.query(
      `SELECT width_s, min(time_s) AS from_s, count(*) AS buckets, sum(ok) AS ok, sum(errors) AS errors, max(max_ms) AS max_ms
       FROM timelines GROUP BY width_s, time_s >= 902 ORDER BY from_s`,
    ),
  );
  assert.deepEqual(stretches, [
    { width_s: 1, from_s: 0, buckets: 300, ok: 3000, errors: 0, max_ms: 3 },
    { width_s: 0.1, from_s: 300, buckets: 6020, ok: 6011, errors: 9, max_ms: 3 },
    { width_s: 1, from_s: 902, buckets: 298, ok: 2980, errors: 0, max_ms: 3 },
  ]);

  using duck = await openDuck();
  const file = literal(join(out, 'results/timelines.parquet'));
  await duck.connection.run(`CREATE TABLE earlier AS FROM ${file} WHERE width_s < 1`);
  const problemsWith = async (definition: number) => {
    await duck.connection.run(
      `COPY (SELECT * REPLACE (${definition} AS definition) FROM earlier) TO ${file}`,
    );
    return (await checkResults(out, await migrationOf(out))).length;
  };
  assert.equal(await problemsWith(2), 0, 'version 2 had other buckets for such a run');
  assert.ok((await problemsWith(3)) > 0);
});
