// Windows needs privileges for these symbolic links.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpOutput, temporaryFolder, writeOutputFiles } from '../../test/helpers/data/made-up-runs.js';
import { findRuns } from './find-runs.js';
import { discoverRuns } from './ingest.js';

const ONE_WORKER = { '0-exec-1700000060': madeUpOutput(3), '0-query-1700000061': madeUpOutput(5) };

test('links to files are read', async (context) => {
  const folder = temporaryFolder(context);
  writeOutputFiles(join(folder, 'real'), ONE_WORKER);
  mkdirSync(join(folder, 'in/run/1-exec-1700000060'), { recursive: true });
  for (const name of readdirSync(join(folder, 'real')))
    symlinkSync(join(folder, 'real', name), join(folder, 'in/run', name));
  const { runs, ignored } = await discoverRuns({ paths: [join(folder, 'in')] });
  assert.deepEqual([runs.length, ignored], [1, []]);
});

test('a link to itself is ignored, like a link to nothing', async (context) => {
  const folder = temporaryFolder(context);
  symlinkSync('loop', join(folder, 'loop'));
  await assert.rejects(findRuns([folder]), /contains no run/);
  writeOutputFiles(join(folder, 'run'), ONE_WORKER);
  assert.deepEqual((await findRuns([folder])).ignored, [join(folder, 'loop')]);
});
