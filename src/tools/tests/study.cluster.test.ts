import assert from 'node:assert/strict';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { localEngine } from '../../../collect/docker/api.js';
import { buildImage } from '../../../collect/image/build.js';
import type { StudyFault } from '../../../collect/study/fault-table.js';
import { type Setting, withFault, withoutFault } from '../../../collect/study/settings.js';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../compat/open.js';
import { performanceMeans } from '../../results/performance/means.js';
import { DEFAULT_RELEASE } from '../../vocabulary/releases.js';
import { measureOnce } from '../../workflows/measure.js';
import { temporaryFolder } from '../testing/made-up-runs.js';

/** Makes one trial of some faults beside "No fault", and returns the means. */
async function measure(
  context: TestContext,
  system: object,
  faults: readonly StudyFault[],
  turns: Setting['turns'],
) {
  const folder = temporaryFolder(context);
  const folders = { campaign: join(folder, 'captures'), dataset: join(folder, 'data') };
  const settings = [withoutFault(9), ...faults.map(withFault)].map((one) => ({ ...one, turns }));
  const study = {
    trials: 1,
    seconds: { read: 4, write: 0 },
    unbroken: ['write'] as const,
    without: [],
    settings,
  };
  const plan = {
    name: `test-study-${process.pid}`,
    scenarios: ['reproduce/memory-baseline'],
    trials: 1,
    durationS: 1,
    seed: 1,
  };
  await measureOnce({ ...plan, ...system, study }, folders);
  return (await withDataset(folders.dataset, performanceMeans)).filter(
    ({ workload }) => workload === 'slices',
  );
}

test('a store that its follower’s crash slows by 10 % is measured so', async (context) => {
  await buildImage(localEngine(), 'driver', DEFAULT_RELEASE, () => {});
  const system = { stack: [packagePath('src/tools/tests/paced-store/store.ts')] };
  const [healthy, crashed] = await measure(context, system, [{ kind: 'crash', role: 'follower' }], {
    read: 1,
    write: 0,
  });
  const [rate, share] = [healthy!.means.throughput_per_s!.value, crashed!.ratios.throughput_per_s!.value];
  assert.ok(
    Math.abs(rate - 250) < 10 && Math.abs(share - 0.9) < 0.04,
    `${rate} a second, and ${share} of that`,
  );
});

test('dqlite’s reads find their values, and the faults that are switched are confirmed', async (context) => {
  const faults: StudyFault[] = [
    { kind: 'cpu-contention', role: 'leader', amount: 3 },
    { kind: 'cpu-limit', role: 'follower', share: 0.25 },
  ];
  const means = await measure(context, {}, faults, { read: 1, write: 1 });
  assert.deepEqual(
    means.map(({ fault, kind, fault_confirmed }) => `${fault} ${kind} ${fault_confirmed}`).sort(),
    [
      'cpu-contention read true',
      'cpu-contention write true',
      'cpu-limit read false', // under reads, a follower is idle
      'cpu-limit write true',
      'none read null',
      'none write null',
    ],
  );
});
