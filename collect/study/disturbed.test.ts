import assert from 'node:assert/strict';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { withFault } from './configurations.js';
import { repeatingIfDisturbed } from './disturbed.js';
import type { MeasuredRun } from './measure-clusters.js';

test.for([
  ['a quiet run is not repeated', 'cpu-limit', 0.1, 3],
  ['a trial repeats at most two disturbed runs', 'cpu-limit', 0.3, 5],
  ['the CPU time of a fault injector causes no repeat', 'network-delay', 0.3, 3],
] as const)('%s', async ([, kind, otherCpuFraction, expected], context) => {
  const repeatIfDisturbed = repeatingIfDisturbed(() => {});
  const configuration = withFault({ kind, role: 'leader' });
  let measurements = 0;
  for (let run = 1; run <= 3; run++)
    await repeatIfDisturbed(async () => {
      measurements++;
      return [{ configuration, otherCpuFraction, folder: temporaryFolder(context) } as MeasuredRun];
    });
  assert.equal(measurements, expected);
});
