import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { madeUpClient } from '../../../test/helpers/data/made-up-client.js';
import { ingestInto } from '../../../test/helpers/data/made-up-dataset.js';
import { START_NS, temporaryFolder, writeCapture } from '../../../test/helpers/data/made-up-runs.js';
import { withDataset } from '../../open/dataset.js';
import { runByName } from './run.js';

test('the window ends with the run if only one of two faults was lifted', async (context) => {
  const folder = temporaryFolder(context);
  const faults = JSON.stringify([
    { kind: 'pause', target: 'leader', severity: null, severity_unit: null, inject_at_s: 5, lift_at_s: 9 },
    {
      kind: 'memory-limit',
      target: 'same',
      severity: 1,
      severity_unit: 'MB',
      inject_at_s: 12,
      lift_at_s: null,
    },
  ]);
  const lifted = madeUpClient({
    durationS: 20,
    outage: { fromS: 5, toS: 9 },
    run: { fault: 'pause', lift_at_s: 9 },
  });
  writeCapture(join(folder, 'in', 'one'), lifted);
  writeCapture(join(folder, 'in', 'two'), {
    ...lifted,
    // the second fault kills its node, so it has no lift
    events: `${lifted.events}${START_NS + 12_000_000_000n},fault_injected,raft1,memory-limit\n`,
    run: { ...lifted.run, fault: 'pause+memory-limit', faults, lift_at_s: null },
  });
  await ingestInto(folder, join(folder, 'data'));
  await withDataset(join(folder, 'data'), async (data) => {
    assert.deepEqual((await runByName(data, 'one')).window, { from_s: 5, to_s: 9 });
    assert.deepEqual((await runByName(data, 'two')).window, { from_s: 5, to_s: 20 });
  });
});
