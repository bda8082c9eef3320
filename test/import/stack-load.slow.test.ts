import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { csv } from '../../src/common/csv.js';
import { writeCountsSql } from '../../src/dataset/checked-writes.js';
import { openDataset } from '../../src/open/dataset.js';
import { madeUpClient } from '../helpers/data/made-up-client.js';
import { ingestInto } from '../helpers/data/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../helpers/data/made-up-runs.js';
import { loadConfig, memoryStack, runInProcess } from '../helpers/fakes/memory-stack.js';

test('the files of a stack’s load are ingested, and count lost writes but not those of a replica that lags', async (t) => {
  const folder = temporaryFolder(t);
  const readKeys = new Set<string>();
  // of 100 writes, 10 fail, 20 are lost, and 30 only show at the second read
  const stack = memoryStack((store) => ({
    async write(key, value) {
      if (Number(value) <= 10) throw new Error('#1: "no leader",\nsorry\0');
      if (Number(value) > 30) store.set(key, value);
    },
    async read(key) {
      const lags = Number(store.get(key)) > 70 && !readKeys.has(key);
      readKeys.add(key);
      return lags ? null : store.get(key);
    },
  }));
  const settings = { final_reads: true, fresh_keys: true, mix: { write: 1 } };
  const config = { ...loadConfig({ durationS: 1, ratePerS: 100, settings }), final_catch_up_ms: 100 };
  const results = await runInProcess(stack, config, join(folder, 'results'));
  const { anchor, started_ns } = JSON.parse(results['client.json']);
  const startNs = BigInt(String(anchor.unix_ns)) + BigInt(started_ns - anchor.reading_ns);
  assert.ok(Math.abs(Number(startNs) / 1e6 - performance.timeOrigin - started_ns / 1e6) < 100);
  writeCapture(join(folder, 'in/lossy'), {
    run: madeUpClient({ durationS: 1, verify: {} }).run,
    results,
    events: csv(
      ['time_ns', 'event', 'node', 'detail'],
      [{ time_ns: startNs, event: 'workload_started', node: 'client' }],
    ),
  });
  await ingestInto(folder, join(folder, 'data'));
  const data = await openDataset(join(folder, 'data'));
  t.onTestFinished(() => data.close());
  const [run] = await data.query(writeCountsSql());
  assert.deepEqual(run, {
    run_id: 'lossy',
    lost_writes: 20,
    verified_writes: 70,
    unverified_writes: 0,
    unreadable_writes: 0,
    abandoned_writes: 0,
  });
});
