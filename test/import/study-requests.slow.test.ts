import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { withoutFault } from '../../collect/study/configurations.js';
import { ingest } from '../../src/ingest/ingest.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { writeStudyTrial } from '../helpers/data/made-up-study.js';

test('the requests of a study may be added to its dataset, but are only dropped with --force', async (context) => {
  const folder = temporaryFolder(context);
  await writeStudyTrial(folder, [{ setting: withoutFault(9), latencyMs: () => 2 }], { trial: 1 });
  const options = { paths: [join(folder, 'captures')], out: join(folder, 'data') };
  await ingest(options);
  await ingest({ ...options, keepRequests: true });
  await assert.rejects(ingest(options), /1 run changed.*--force/s);
});
