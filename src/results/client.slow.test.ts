import assert from 'node:assert/strict';
import { test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { openClientDataset } from '../../test/helpers/data/open-client.js';
import { summariesWithRatio } from '../../test/helpers/data/ratios.js';
import { requestConfigurations } from './derived/counted-runs.js';
import { outcomeEstimates } from './derived/estimates.js';
import { OUTCOME_SHARES, type OutcomeShare } from './derived/find-service-levels.js';
import { leaderLosses } from './derived/leader-losses.js';

const data = await openClientDataset(afterFile);

const close = (found: number | null, expected: number, within = 1e-6) =>
  assert.ok(found !== null && Math.abs(found - expected) <= within, `${found} is not ${expected}`);

test('in each second, offered is the sum of ok, fail, unknown and dropped', async () => {
  const rows = await data.query(
    'SELECT * FROM seconds WHERE offered <> ok + fail + unknown + dropped OR within_100ms > within_1s OR within_1s > ok',
  );
  assert.deepEqual(rows, []);
  const after = await data.query('SELECT * FROM seconds WHERE offered > 0 AND second NOT BETWEEN 0 AND 19');
  assert.deepEqual(after, [], 'reads that follow a workload are none of its service');
  const pause = await data.query<{ within_1s: number; late: number; lost: number }>(
    `SELECT sum(within_1s)::INTEGER AS within_1s, sum(ok - within_1s)::INTEGER AS late, sum(offered - ok)::INTEGER AS lost
     FROM seconds WHERE run_id = 'pause-leader-t1' GROUP BY second ORDER BY second`,
  );
  assert.deepEqual(
    pause.map((one) => one.within_1s),
    // nothing is answered from 5 to 9 s. Requests that were due in the last second wait for at most 1 s, and one read for 1.001 s
    [100, 100, 100, 100, 100, 0, 0, 0, 99, 100, 100, 100, 100, 100, 100, 100, 100, 100, 100, 100],
  );
  assert.deepEqual([pause[5]!.late, pause[5]!.lost], [98, 2]);
});

const during = (scenario: string, kind: string, share: number) =>
  data
    .query<{ due: number; sent: number }>(
      `SELECT since_due_ns / 1e6 AS due, since_sent_ns / 1e6 AS sent FROM latencies l JOIN runs USING (run_id)
       WHERE l.part = 'during' AND kind = '${kind}' AND share = ${share} AND scenario = '${scenario}' AND trial = 1`,
    )
    .then(([row]) => row!);

test('latency is measured from when a request was due, and from when it was sent', async () => {
  const read = await during('pause-leader', 'read', 1);
  close(read.due, 4001);
  close(read.sent, 1);
  close((await during('pause-leader', 'write', 1)).sent, 5);
  // 300 reads in the 6 s of the fault: 200 wait from 4 s down to 0.02 s, and 100 take 1 ms
  close((await during('pause-leader', 'read', 0.5)).due, 1021, 25);
});

test('a request that was due during the fault belongs to it, even if it ends after the lift', async () => {
  const reads = await data.query(
    `SELECT part, n::INTEGER AS n, since_due_ns / 1e6 AS longest_ms FROM latencies
     WHERE run_id = 'pause-leader-long-t1' AND kind = 'read' AND share = 1 AND part <> 'all' ORDER BY part`,
  );
  assert.deepEqual(reads, [
    { part: 'after', n: 550, longest_ms: 1 },
    { part: 'before', n: 250, longest_ms: 1 },
    { part: 'during', n: 200, longest_ms: 4001 },
  ]);
});

test('a closed loop hides the latency that an open loop shows', async () => {
  assert.ok((await during('pause-leader', 'read', 0.5)).due > 1000);
  assert.ok((await during('pause-leader-closed', 'read', 0.5)).due < 10);
});

test('recovery is measured from the fault, and censored by the lift', async () => {
  const of = async (name: string) => (await leaderLosses(data)).find(({ scenario }) => scenario === name)!;
  for (const { newLeader, firstWrite } of (await of('pause-leader')).recovered) {
    close(newLeader!.time, 2);
    close(firstWrite.time, 4.005);
  }
  assert.deepEqual(
    (await of('pause-leader-long')).recovered.map((one) => one.firstWrite),
    [
      { time: 4, censored: true },
      { time: 4, censored: true },
    ],
  );
  const [pause] = await data.query(
    `SELECT leader_lost_s, first_read_s, back_s, longest_wait_s FROM recovery WHERE run_id = 'pause-leader-t1'`,
  );
  assert.deepEqual(pause, { leader_lost_s: 0.5, first_read_s: 4.001, back_s: 3, longest_wait_s: 4.001 });
  const closed = await data.query(
    `SELECT DISTINCT back_s FROM recovery JOIN runs USING (run_id) WHERE scenario = 'pause-leader-closed'`,
  );
  assert.deepEqual(closed, [{ back_s: null }], 'a closed loop has nothing due while it waits');
});

test('a fault is compared with the same seconds of runs without one', async () => {
  const rows = await data.query<{ run_id: string; from_s: number; to_s: number; offered: number }>(
    `SELECT run_id, from_s, to_s, offered::DOUBLE AS offered FROM service_levels
     WHERE kind = 'write' AND from_s > 0 AND run_id IN ('baseline-t1', 'pause-leader-t1') ORDER BY ALL`,
  );
  // the windows of the pause, the crash, the throttled disk, and the delays of the sweep that are not too long
  const spans = rows
    .filter(({ run_id }) => run_id === 'baseline-t1')
    .map(({ from_s, to_s }) => [from_s, to_s]);
  assert.deepEqual(spans, [
    [4, 8],
    [4, 14],
    [5, 9],
    [5, 11],
    [5, 20],
  ]);
  for (const { from_s, to_s, offered } of rows) assert.equal(offered, (to_s - from_s) * 50);
  assert.deepEqual(
    rows.filter(({ run_id }) => run_id === 'pause-leader-t1').map(({ from_s, to_s }) => [from_s, to_s]),
    [[5, 11]],
  );
});

test('reads and writes have separate ratios, within blocks', async () => {
  const all = await summariesWithRatio(data);
  const of = (scenario: string, kind: string) =>
    all.find((one) => one.scenario === scenario && one.kind === kind)!;
  const slow = of('disk-throttle-follower', 'write');
  close(slow.ratios.p99_ms!.value, 12 / 5, 1e-3);
  close(slow.ratios.throughput_per_s!.value, 1, 1e-3);
  const full = of('quorum-lost', 'write');
  assert.equal(full.ratios.throughput_per_s!.value, 0);
  assert.equal(full.ratios.p99_ms, null, 'too many had no answer');
});

test('the shares of outcomes during a fault add up to 1', async () => {
  const all = await outcomeEstimates(data);
  const sharesOf = ({ estimates }: (typeof all)[number]) =>
    (Object.keys(OUTCOME_SHARES) as OutcomeShare[]).reduce(
      (sum, outcome) => sum + (estimates[outcome]?.value ?? 0),
      0,
    );
  for (const one of all) close(sharesOf(one), 1, 1e-5);
  const writes = (name: string) => all.find(({ scenario, kind }) => scenario === name && kind === 'write')!;
  assert.equal(writes('quorum-lost').estimates.unknown!.value, 1);
  // of 300 writes, 2 are never answered, and 150 succeed within 1 s
  const { unknown, within_100ms, within_1s } = writes('pause-leader').estimates;
  close(unknown!.value, 2 / 300);
  close(within_100ms!.value + within_1s!.value, 0.5);
});

test('the same fault with another length is another configuration', async () => {
  const pauses = (await requestConfigurations(data)).filter(
    ({ fault, arrivals }) => fault === 'pause' && arrivals === 'open',
  );
  assert.deepEqual(
    pauses.map(({ lift_at_s }) => lift_at_s),
    [11, 9],
  );
});
