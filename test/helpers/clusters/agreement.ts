// These hold the results in a folder of `failover --hit` against what the cluster itself tells.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { withDataset } from '../../../src/open/dataset.js';

const MAX_DIFFERENCE_S = 0.3;

/** @param electionsMs when a node became leader, by its own log, in Unix time */
export async function assertFailoversAgree(out: string, electionsMs: readonly number[], runs: number) {
  const rows = await withDataset(join(out, 'dataset'), (data) =>
    data.query<{ run_id: string; failover_s: number | null; injected_ms: number }>(
      `SELECT run_id, failover_s, time_ns / 1e6 AS injected_ms FROM impact JOIN events USING (run_id) WHERE event = 'fault_injected'`,
    ),
  );
  assert.equal(rows.length, runs);
  const times = rows.map(({ run_id, failover_s, injected_ms }) => ({
    run_id,
    failover_s,
    logged_s: (Math.min(...electionsMs.filter((ms) => ms > injected_ms)) - injected_ms) / 1000,
  }));
  const agrees = ({ failover_s, logged_s }: (typeof times)[number]) =>
    failover_s !== null && Math.abs(failover_s - logged_s) <= MAX_DIFFERENCE_S;
  assert.ok(times.every(agrees), JSON.stringify(times));
  return times;
}

/** Each acknowledged write is stored, and each other key of a run's load had a write whose outcome is not known. Returns the number of the first. */
export async function assertKeysAgree(out: string, stored: ReadonlyMap<string, string>): Promise<number> {
  const runs = await withDataset(join(out, 'dataset'), (data) =>
    data.query<{ run_id: string; verified: number; lost: number; writes: string }>(
      `SELECT run_id, verified_writes::INTEGER AS verified, lost_writes::INTEGER AS lost,
         to_json(list(['k' || key, argument, outcome]))::VARCHAR AS writes
       FROM impact JOIN attempts USING (run_id) WHERE op = 'write' GROUP BY ALL`,
    ),
  );
  let total = 0;
  for (const { run_id, verified, lost, writes } of runs) {
    const log = readFileSync(join(out, 'campaign/captures', run_id, 'logs/watcher.log'), 'utf8');
    const [prefix] = /fo[\da-f]{10}_/.exec(log)!;
    const all: [key: string, value: string, outcome: string][] = JSON.parse(writes);
    const acknowledged = all.filter(([, , outcome]) => outcome === 'ok');
    for (const [key, value] of acknowledged) assert.equal(stored.get(prefix + key), value, prefix + key);
    assert.deepEqual([verified, lost], [acknowledged.length, 0], run_id);
    const sent = new Set(all.flatMap(([key, , outcome]) => (outcome === 'fail' ? [] : prefix + key)));
    const strangers = [...stored.keys()].filter(
      (key) => new RegExp(`^${prefix}k\\d+$`).test(key) && !sent.has(key),
    );
    assert.deepEqual(strangers, []);
    total += acknowledged.length;
  }
  assert.ok(total > 0);
  return total;
}

/** `failover` repeats a run whose injector threw, so a test of its results would pass with an injector that works only sometimes. */
export async function assertNoInjectorFailed(out: string): Promise<void> {
  const failed = await withDataset(join(out, 'dataset'), (data) =>
    data.query("SELECT run_id, status_reason FROM runs WHERE failure = 'inject_failed'"),
  );
  assert.deepEqual(failed, []);
}
