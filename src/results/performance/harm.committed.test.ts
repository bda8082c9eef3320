import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { failedFraction } from './harm.js';
import { measuredSummaries } from './summaries.js';

test('a request that waits for a frozen leader and then succeeds has not failed', () =>
  withDataset(packagePath('data/faults'), async (data) => {
    const frozen = (await measuredSummaries(data)).find(
      ({ setting, kind }) => setting === 'Freeze, leader, rate 50%' && kind === 'read',
    );
    assert.ok(frozen);
    const runIds = frozen.rows.map(({ run_id }) => `'${run_id}'`);
    const [counted] = await data.query<{ fraction: number }>(
      `SELECT 1 - sum(ok) / sum(offered) AS fraction FROM service_levels WHERE kind = 'read' AND from_s > 0 AND run_id IN (${runIds})`,
    );
    assert.ok(Math.abs(failedFraction(frozen) - Number(counted?.fraction)) < 0.001);
  }));
