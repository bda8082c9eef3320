import assert from 'node:assert/strict';
import { test } from 'vitest';
import { assertConfirmedAndEnded, increaseOf, runFault } from '../../test/helpers/clusters/fault-trial.js';

test('some of the packets to the leader are lost', async () => {
  assertConfirmedAndEnded(await runFault('compose', 'network-loss', 'leader', 10), 'packets_dropped');
});

test('with a rate limit, packets of the leader wait', async () => {
  const result = await runFault('compose', 'network-rate', 'leader', 50_000);
  assertConfirmedAndEnded(result, 'packets_queued');
  const sent = increaseOf(result, 'sent_bytes', 'fault_injected', 'fault_lifted');
  assert.ok(sent < 3.5 * 50_000 + 100_000, `sent ${sent} bytes in 3 s at 50 kB/s`);
});

test('a link of a follower is cut and restored', async () => {
  assertConfirmedAndEnded(await runFault('compose', 'network-cut-link', 'follower'), 'packets_dropped');
});

test('a delay makes round trips to the leader longer by the severity, and not more', async () => {
  const result = await runFault('compose', 'network-delay', 'leader', 50);
  assertConfirmedAndEnded(result, 'round_trip_time');
  const [{ before, during } = {}] = result.evidence;
  const added = Number(during) - Number(before);
  assert.ok(added > 45 && added < 55, `${during} ms, ${before} ms before`);
});

for (const [kind, metric, severity] of [
  ['network-delay-link', 'round_trip_time', 50],
  ['network-jitter', 'round_trip_deviation', 50],
  ['network-loss-link', 'packets_dropped', 30],
  ['network-cut-link-out', 'packets_dropped'],
  ['network-cut-peers', 'packets_dropped'],
  ['partition-quorum-loss', 'links_cut'],
  ['partition-constrained', 'links_cut'],
  ['partition-chained', 'links_cut'],
] as const) {
  test(`${kind} of a follower takes effect on a cluster, and ends`, async () => {
    assertConfirmedAndEnded(await runFault('compose', kind, 'follower', severity), metric);
  });
}
