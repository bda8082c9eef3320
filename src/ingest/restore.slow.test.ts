import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpClient } from '../../test/helpers/data/made-up-client.js';
import {
  contentsByPath,
  madeUpOutput,
  TWO_WORKERS,
  temporaryFolder,
  writeCapture,
  writeOutputFiles,
} from '../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { openDataset } from '../open/dataset.js';
import { verify } from '../sharing/verify/verify.js';
import { ingest } from './ingest.js';
import { restoreBenchmarkFiles } from './restore.js';

test('output files of the 2022 benchmark can be made again byte for byte', async (context) => {
  const folder = temporaryFolder(context);
  writeOutputFiles(join(folder, 'in/odd name, "quoted"'), TWO_WORKERS);
  writeOutputFiles(join(folder, 'in/with an idle worker'), {
    ...TWO_WORKERS,
    '0-exec-1700000060': madeUpOutput(7),
    '1-query-1700000060': madeUpOutput(0),
  });
  await ingest({ paths: [join(folder, 'in')], out: join(folder, 'data') });
  assert.deepEqual(await verify(join(folder, 'data')), []);
  const dataset = await openDataset(join(folder, 'data'));
  assert.deepEqual(await restoreBenchmarkFiles(dataset, join(folder, 'again')), { written: 8, skipped: [] });
  dataset.close();
  const withoutRoot = (root: string) => Object.values(contentsByPath(join(folder, root)));
  assert.deepEqual(withoutRoot('again'), withoutRoot('in'));
});

test('the error for a dataset of the client says that it has nothing to restore', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/pause'), madeUpClient());
  await ingest({ paths: [join(folder, 'in')], out: join(folder, 'data') });
  const dataset = await openDataset(join(folder, 'data'));
  context.onTestFinished(() => dataset.close());
  await assertUserError(
    restoreBenchmarkFiles(dataset, join(folder, 'again')),
    /data has no output files of the 2022 benchmark/,
  );
  assert.equal(existsSync(join(folder, 'again')), false);
});
