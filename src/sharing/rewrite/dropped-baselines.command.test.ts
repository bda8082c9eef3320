import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { runCli } from '../../../test/helpers/run-cli.js';

const { folder } = await openDatasetOfLoads(afterFile, {
  'calm-1': { run: { scenario: 'calm' } },
  'frozen-1': {
    outage: { fromS: 3, toS: 3.1 },
    run: { scenario: 'frozen', fault: 'pause', target_role: 'follower' },
  },
});

async function warningOf(...options: string[]): Promise<string> {
  const out = join(temporaryFolder(afterFile), 'part');
  const { exitCode, stderr } = await runCli(['dataset', 'subset', folder, '--out', out, ...options]);
  assert.equal(exitCode, 0, stderr);
  return stderr;
}

test('a subset that drops a baseline names the scenario to add', async () => {
  assert.match(
    await warningOf('--scenario', 'frozen'),
    /without their baseline.*add\n {2}to --scenario: calm$/s,
  );
});

test('a subset of single runs names the runs to add', async () => {
  assert.match(await warningOf('--run', 'frozen-1'), /add\n {2}to --run: calm-1$/);
});

test('a subset that keeps the baseline gets no warning', async () => {
  assert.equal(await warningOf('--scenario', 'frozen,calm'), '');
});
