import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { ingestInto } from '../../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../../../test/helpers/data/made-up-runs.js';
import { openDuck, runSql } from '../../dataset/duck.js';
import { openDataset } from '../../open/dataset.js';
import { CALIBRATION_SCENARIO } from '../../vocabulary/workloads.js';
import { trials } from './counted-runs.js';
import { BLOCKS_SQL } from './trials.js';

test('a run that was repeated after the end of its block gets a block of its own', async (t) => {
  const duck = await openDuck();
  t.onTestFinished(() => duck.close());
  const runs: [name: string, block: number, at: string | null, seed?: number, durationS?: number][] = [
    ['a1', 1, '2026-11-23T03:00:00.000Z'],
    ['b1', 1, '2026-11-23T03:01:00.000Z'],
    ['other plan', 7, '2026-11-23T03:01:30.000Z', 2],
    ['b2', 2, '2026-11-23T03:02:00.000Z'],
    ['a2', 2, '2026-11-23T03:03:00.000Z'],
    ['a2 after a long pause', 2, '2026-11-23T03:34:00.000Z'],
    ['b1 again', 1, '2026-11-23T03:35:00.000Z'],
    ['not dated', 1, null, 3],
    ['nor this', 1, null, 3],
    ['an hour', 1, '2026-11-23T04:00:00.000Z', 4, 3600],
    ['an hour later', 1, '2026-11-23T05:01:00.000Z', 4, 3600],
  ];
  const values = runs
    .map(
      ([name, block, at, seed = 1, durationS = 30]) =>
        `('${name}', 'c', ${seed}, 'h', NULL, ${block}, ${at ? `'${at}'` : 'NULL::VARCHAR'}, ${durationS})`,
    )
    .join(', ');
  await runSql(
    duck,
    `CREATE TABLE runs AS FROM (VALUES ${values}) t(run_id, campaign, seed, host, part, block, started_at, duration_s)`,
  );
  const found = await runSql<{ run_id: string; in_block: string }>(duck, `FROM ${BLOCKS_SQL}`);
  const of = (name: string) => found.find(({ run_id }) => run_id === name)!;
  const together = (a: string, b: string) => of(a).in_block === of(b).in_block;
  assert.ok(together('a1', 'b1') && together('a2', 'b2') && together('not dated', 'nor this'));
  assert.ok(together('an hour', 'an hour later'), 'the pause between them is short');
  assert.ok(!together('a1', 'a2') && !together('a1', 'b1 again') && !together('a2', 'a2 after a long pause'));
});

test('runs that were repeated, calibrate, or lack evidence of their fault are in the dataset, but are no trials', async (t) => {
  const folder = temporaryFolder(t);
  writeCapture(join(folder, 'in/run-t1'), {});
  writeCapture(join(folder, 'in/run-t1-a1'), { run: { repeated: true } });
  const pause = { scenario: 'pause', fault: 'pause', target_role: 'leader' } as const;
  writeCapture(join(folder, 'in/confirmed'), { run: { ...pause, fault_confirmed: true } });
  writeCapture(join(folder, 'in/confirmed-too'), { run: { ...pause, trial: 2, fault_confirmed: true } });
  writeCapture(join(folder, 'in/unconfirmed'), { run: { ...pause, trial: 3, fault_confirmed: false } });
  writeCapture(join(folder, 'in/calibration'), { run: { scenario: CALIBRATION_SCENARIO } });
  await ingestInto(folder, join(folder, 'data'));
  const data = await openDataset(join(folder, 'data'));
  t.onTestFinished(() => data.close());
  const stored = await data.query<{ run_id: string }>(
    'SELECT run_id FROM runs WHERE repeated ORDER BY run_id',
  );
  assert.equal((await data.query('FROM runs')).length, 6);
  assert.deepEqual(stored, [{ run_id: 'run-t1-a1' }]);
  assert.deepEqual(
    (await trials(data)).map(({ run_id }) => run_id),
    ['confirmed', 'confirmed-too', 'run-t1'],
  );
});
