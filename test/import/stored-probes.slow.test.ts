import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { readDataPackage, writeDataPackage } from '../../src/dataset/datapackage.js';
import { literal, openDuck } from '../../src/dataset/duck.js';
import { ingest } from '../../src/ingest/ingest.js';
import { withDataset } from '../../src/open/dataset.js';
import { STORED_TABLES } from '../../src/open/tables.js';
import { upgrade } from '../../src/sharing/rewrite/upgrade.js';
import { verify } from '../../src/sharing/verify/verify.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

/** Two probes a second, with none between 20 and 24.5 s. */
const BLOCKED_PROBE = `select range / 2 as sent_s, 5 as latency_ms, 'ok' as outcome from range(120) where range not between 41 and 48`;

test('a blocked probe that release 0.9.0 stored without an outage has its outage', async (context) => {
  const folder = join(temporaryFolder(context), 'data');
  await ingest({ paths: [], query: BLOCKED_PROBE, out: folder, fault: 'crash', injectAt: 20 });
  using duck = await openDuck();
  const impact = literal(join(folder, 'results/impact.csv'));
  await duck.connection.run(
    `CREATE TABLE rows AS FROM ${impact}; UPDATE rows SET disruption_s = 0, definition = 5; COPY rows TO ${impact}`,
  );
  await writeDataPackage(folder, await readDataPackage(folder), STORED_TABLES);
  const outages = () => withDataset(folder, (data) => data.query('SELECT disruption_s FROM impact'));

  assert.deepEqual(await verify(folder), []);
  assert.deepEqual(await outages(), [{ disruption_s: 4.5 }]);
  await upgrade(folder);
  assert.deepEqual(await outages(), [{ disruption_s: 4.5 }]);
  assert.deepEqual(await verify(folder), []);
});
