import assert from 'node:assert/strict';
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { filesBelow } from '../../test/helpers/files-below.js';
import { scaled } from '../../test/helpers/scaled.js';
import { packagePath } from '../common/paths.js';
import type { Row } from '../dataset/schema.js';
import { openDataset } from '../open/dataset.js';
import { ingest } from './ingest.js';
import { restoreBenchmarkFiles } from './restore.js';

const SEED = packagePath('..', 'shared', 'seed-results');
const seed = { skip: !existsSync(SEED) };
const FOLDERS = scaled({
  small: ['baseline/1_thread', 'baseline/9_thread', 'memory-level'],
  full: ['baseline', 'memory-level', 'crash-follower-raft2', 'slow-cpu-follower', 'slow-cpu-leader'],
});

test('the results of 2022: their counts, their mapping, and every byte again', seed, async (context) => {
  const folder = temporaryFolder(context);
  const input = join(folder, 'results');
  for (const name of FOLDERS) cpSync(join(SEED, name), join(input, name), { recursive: true });
  const report = await ingest({ paths: [input], out: join(folder, 'data'), partial: true });
  const dataset = await openDataset(join(folder, 'data'));
  const counts = await dataset.query(
    `select op, outcome, error_class, count(*) as n from operations where run_id = 'baseline/9_thread' group by all order by all`,
  );
  assert.deepEqual(counts, [
    { op: 'exec', outcome: 'fail', error_class: 'locked', n: 13_072 },
    { op: 'exec', outcome: 'ok', error_class: null, n: 900 },
    { op: 'query', outcome: 'censored', error_class: 'timeout', n: 9 },
    { op: 'query', outcome: 'ok', error_class: null, n: 561_437 },
  ]);
  const partial = report.runs.filter(({ status }) => status !== 'complete');
  assert.deepEqual(
    partial.map(({ run_id, status_reason }) => [run_id, status_reason]),
    [['baseline/1_thread', 'worker 0 has no query file']],
  );
  const [memory] = await dataset.query<Row<'runs'>>(
    `select * from runs where run_id = 'memory-level/leader-30mb'`,
  );
  assert.deepEqual(
    [
      memory?.scenario,
      memory?.fault,
      memory?.target_role,
      memory?.severity,
      memory?.severity_unit,
      memory?.workers,
    ],
    ['memory-leader', 'memory-limit', 'leader', 30, 'MB', 9],
  );
  const { written, skipped } = await restoreBenchmarkFiles(dataset, join(folder, 'again'));
  dataset.close();
  const files = filesBelow(input).filter((path) => /-(exec|query)-\d+$/.test(path));
  assert.deepEqual([written, skipped], [files.length, []]);
});
