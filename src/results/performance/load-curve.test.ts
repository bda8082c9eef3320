import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { openDataset } from '../../compat/open.js';
import { madeUpClient } from '../../tools/testing/made-up-client.js';
import { ingestInto } from '../../tools/testing/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../../tools/testing/made-up-runs.js';
import { openClientDataset } from '../../tools/testing/open-client.js';
import { type LoadCurve, loadCurves } from './load-curve.js';

const loadsOf = ({ points }: LoadCurve) =>
  points.filter(({ kind }) => kind === 'read').map(({ load }) => load);

test('loads are shares of the capacity if the cluster reached it', async (t) => {
  const [curve] = await loadCurves(await openClientDataset(t));
  assert.deepEqual([curve.served_all, curve.capacity_unsure], [false, null]);
  assert.ok(loadsOf(curve).every((load) => load.endsWith('%')));
  // each load asks for a multiple of the lowest, and the cluster serves up to 60 % of the capacity in full
  const reads = curve.points.filter(({ kind }) => kind === 'read').slice(0, 3);
  assert.deepEqual(
    reads.map(({ means }) =>
      (means.throughput_per_s!.value / reads[0]!.means.throughput_per_s!.value).toFixed(2),
    ),
    ['1.00', '2.00', '3.00'],
  );
});

test('loads are rates if the cluster served more than the calibrated capacity', async (t) => {
  const folder = temporaryFolder(t);
  for (const percent of [60, 120]) {
    const client_settings = JSON.stringify({ arrivals: 'open', rate: `${percent}%` });
    const run = { scenario: 'capacity', capacity_per_s: 50, client_settings };
    const load = { durationS: 5, perS: percent / 2, run };
    writeCapture(join(folder, 'in', `capacity-${percent}pct-t1`), madeUpClient(load));
  }
  const doubt = 'measured while others used 61 % of the CPU';
  const calibration = { scenario: 'calibration', status_reason: doubt };
  writeCapture(
    join(folder, 'in', 'calibration-t1'),
    madeUpClient({ durationS: 5, arrivals: 'closed', run: calibration }),
  );
  await ingestInto(folder, join(folder, 'data'));
  const data = await openDataset(join(folder, 'data'));
  t.onTestFinished(() => data.close());
  const [curve] = await loadCurves(data);
  assert.equal(curve.served_all, true);
  assert.deepEqual(loadsOf(curve), ['30/s', '60/s']);
  assert.equal(curve.capacity_unsure, doubt);
});
