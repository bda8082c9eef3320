import assert from 'node:assert/strict';
import { test } from 'vitest';
import { confirmsFault } from '../../src/vocabulary/evidence.js';
import { TEST_CAMPAIGN } from '../../test/helpers/clusters/fault-trial.js';
import { runScenarios } from '../../test/helpers/clusters/run-scenarios.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { composeRuntime } from '../runtimes/compose.js';

for (const [kind, metric, severity] of [
  ['network-cut', 'packets_dropped'],
  ['network-delay', 'round_trip_time', 50],
  ['partition-chained', 'links_cut'],
] as const) {
  test(`with address: goes, ${kind} hits the new network of a node that was started again`, async (t) => {
    const scenario = {
      title: `${kind} after a restart`,
      question: 'Does it take effect, and does it end?',
      workload: 'registers',
      workers: 4,
      client: { rate: 60 },
      nodes: { address: 'goes' },
      faults: [
        { kind: 'crash', target: 'follower', inject_at: 2, lift_at: 4 },
        { kind, target: 'same', severity, inject_at: 14, lift_at: 20 },
      ],
    };
    const runtime = composeRuntime(TEST_CAMPAIGN, () => {});
    const [result] = await runScenarios(temporaryFolder(t), runtime, [{ scenario, durationS: 32 }]);
    const { run, evidence, events } = result!;
    assert.equal(run.status, 'complete', run.status_reason ?? '');
    const isConfirmed = evidence.some((row) => row.metric === metric && confirmsFault(row));
    assert.ok(isConfirmed, `expected ${metric} among ${JSON.stringify(evidence)}`);
    // no ping gets through in the old network, which confirms a partition. But then the partition never seems to end
    const hasRecovered = events.some(({ event, fault_no }) => event === 'recovered' && fault_no === 2);
    assert.ok(hasRecovered, `expected a second recovery among ${events.map((row) => row.event).join(', ')}`);
  });
}
