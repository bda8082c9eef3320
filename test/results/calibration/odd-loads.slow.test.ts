import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { ingest } from '../../../src/ingest/ingest.js';
import { withDataset } from '../../../src/open/dataset.js';
import { impactByRun } from '../../../src/results/derived/impacts.js';
import { subset } from '../../../src/sharing/rewrite/subset.js';
import { afterFile } from '../../helpers/after-file.js';
import { writeFiles } from '../../helpers/data/logs.js';

// Loads of 40 s with a fault at 10 s, lifted at 20 s. The seeded test beside this one has the usual shapes; these are the odd ones.

type Answer = { ms: number; outcome?: string } | undefined;
const OK = { ms: 2 };
const FAIL = { ms: 2, outcome: 'fail' };
const during = (s: number, from: number, to: number) => s >= from && s < to;

/** Reads and writes take turns. A request without an answer has no row. */
function openLoop(perS: number, answer: (s: number, kind: string) => Answer): string {
  const rows = Array.from({ length: 40 * perS }, (_, i) => {
    const kind = i % 2 ? 'write' : 'read';
    const got = answer(i / perS, kind);
    return got ? `${i / perS},${got.ms},${got.outcome ?? 'ok'},${kind}\n` : '';
  });
  return `due_s,latency_ms,outcome,kind\n${rows.join('')}`;
}

/** Of six workers, the first two write. Each pauses for 20 ms after an answer. */
function closedLoop(answer: (s: number, worker: number) => Answer): string {
  const rows: string[] = [];
  for (let worker = 0; worker < 6; worker++)
    for (let s = 0; s < 40;) {
      const got = answer(s, worker);
      if (got)
        rows.push(
          `${s.toFixed(3)},${got.ms.toFixed(1)},${got.outcome ?? 'ok'},${worker < 2 ? 'write' : 'read'},${worker}\n`,
        );
      s += 0.02 + (got?.ms ?? 0) / 1000;
    }
  return `sent_s,latency_ms,outcome,kind,client\n${rows.join('')}`;
}

const waitUntil = (s: number, end: number) => ({ ms: 1000 * (end - s) + 2 });

/** For each load: its file, how long it was disrupted, and the shares of its reads and its writes that were hit. */
const LOADS: Record<string, [file: string, lengthS: number, reads: number, writes: number]> = {
  refused: [openLoop(50, (s) => (during(s, 10.3, 14.6) ? FAIL : OK)), 4.3, 1, 1],
  queued: [openLoop(50, (s) => (during(s, 10.3, 14.6) ? waitUntil(s, 14.6) : OK)), 4.3, 1, 1],
  slow: [openLoop(50, (s) => (during(s, 10, 20) ? { ms: 3000 } : OK)), 10, 1, 1],
  writes: [openLoop(50, (s, kind) => (kind === 'write' && during(s, 10, 20) ? FAIL : OK)), 10, 0, 1],
  stopped: [openLoop(50, (s) => (during(s, 10.3, 16.6) ? undefined : OK)), 6.3, 1, 1],
  'stopped-closed': [closedLoop((s) => (during(s, 10.3, 16.6) ? undefined : OK)), 6.3, 1, 1],
  'writers-wait': [
    closedLoop((s, worker) => (worker < 2 && during(s, 10.3, 24) ? waitUntil(s, 24) : OK)),
    13.7,
    0,
    1,
  ],
  'a-reader-waits': [
    closedLoop((s, worker) => (worker === 5 && during(s, 10.3, 24) ? waitUntil(s, 24) : OK)),
    13.7,
    1 / 6,
    0,
  ],
};

const folder = writeFiles(afterFile, {
  ...Object.fromEntries(Object.entries(LOADS).map(([name, [file]]) => [`${name}.csv`, file])),
  'two-hang-for-good.csv': closedLoop((s, worker) => (worker >= 4 && s > 10.3 ? undefined : OK)),
  'two-leave-later.csv': closedLoop((s, worker) => (worker >= 4 && s > 30 ? undefined : OK)),
  'two-back-off.csv': closedLoop((s, worker) => {
    if (worker < 4 || !during(s, 10.3, 30)) return OK;
    return s % 5 < 0.4 ? FAIL : undefined;
  }),
  'batches.csv': openLoop(100, (s) => (s % 2 >= 1 ? undefined : during(s, 12, 13) ? FAIL : OK)),
  'cancelled.csv': openLoop(200, (s) =>
    s > 39.9 ? { ms: 1000 * (40 - s), outcome: 'unknown' } : { ms: 100 },
  ),
  'probe.csv': openLoop(0.5, (s) => (during(s, 10, 20) ? FAIL : OK)),
  'slow-probe.csv': openLoop(0.25, (s) => (during(s, 12, 24) ? FAIL : OK)),
  'strays.csv': openLoop(20, (s) => (s === 12.5 || s === 17 ? FAIL : OK)),
  'calm-probe.csv': openLoop(0.5, () => OK),
  'just-back.csv': openLoop(50, (s) => (during(s, 10, 37) ? FAIL : OK)),
  'back.csv': openLoop(50, (s) => (during(s, 10, 35) ? FAIL : OK)),
  'slow-start.csv': openLoop(50, (s) => (s < 2 ? { ms: 2000 } : OK)),
  'caught.csv': openLoop(20, (s, kind) => {
    if (during(s, 9.95, 12)) return { ms: 100, outcome: 'fail' };
    return kind === 'write' && s > 12 && s < 34 && s % 5 < 0.3 ? FAIL : OK;
  }),
  'shard.csv': openLoop(200, (s) => (s >= 20 && Math.round(200 * s) % 25 === 0 ? FAIL : OK)),
  'down-since-6.csv': openLoop(50, (s) => (during(s, 6, 12) ? FAIL : OK)),
});
const [data, trimmed] = [join(folder, '../data'), join(folder, '../trimmed')];
await ingest({ paths: [folder], out: data, fault: 'crash', injectAt: 10, liftAt: 20, duration: 40 });
const impacts = await withDataset(data, impactByRun);

function assertNear(actual: number | null | undefined, expected: number, error: number): void {
  assert.ok(
    actual != null && Math.abs(actual - expected) <= error,
    `expected ${expected}, received ${actual}`,
  );
}

test.for(Object.entries(LOADS))('the length and the depth of “%s”', ([name, [, lengthS, reads, writes]]) => {
  const run = impacts.get(name)!;
  assertNear(run.disruption_s, lengthS, 0.1);
  assertNear(run.reads_hit, reads, 0.1);
  assertNear(run.writes_hit, writes, 0.1);
  assert.deepEqual([run.healthy_before, run.recovered], [true, true]);
});

test('workers that end with the fault are not back, unlike those that leave later', () => {
  const [hung, left] = [impacts.get('two-hang-for-good')!, impacts.get('two-leave-later')!];
  assertNear(hung.disruption_s, 29.7, 1.5);
  assertNear(hung.reads_hit, 1 / 3, 0.02);
  assert.deepEqual([hung.ending, left.ending, left.disruption_s], ['worse', 'back', 0]);
});

test('workers that back off are missing until they are served again', () => {
  assertNear(impacts.get('two-back-off')!.disruption_s, 19.7, 0.5);
});

test('the pauses between batches are no outage, and nor are requests that the end of the load cancels', () => {
  const { disruption_s, downtime_s, ending } = impacts.get('batches')!;
  assert.ok(
    disruption_s! <= 2 && downtime_s! <= 2 && ending === 'back',
    `${disruption_s} ${downtime_s} ${ending}`,
  );
  assert.deepEqual([impacts.get('cancelled')!.disruption_s, impacts.get('cancelled')!.ending], [0, 'back']);
});

test('an error in the last whole second of a closed loop does not stall the moment after it', async (context) => {
  const file = closedLoop((s, worker) =>
    worker === 0 && during(s, 39.5, 39.52) ? { ms: 2, outcome: 'unknown' } : OK,
  );
  const paths = [writeFiles(context, { 'a.csv': `${file}39.99,20,ok,read,5\n` })];
  const out = join(paths[0]!, '../data');
  await ingest({ paths, out, fault: 'crash', injectAt: 10 });
  assert.equal((await withDataset(out, impactByRun)).get('a')!.ending, 'back');
});

test('a probe every two seconds shows its outage, and its pauses are none', () => {
  assertNear(impacts.get('probe')!.disruption_s, 10, 0.1);
  assert.deepEqual(
    [impacts.get('calm-probe')!.disruption_s, impacts.get('calm-probe')!.recovered],
    [0, true],
  );
});

test('two stray errors are no disruption from one to the other, but three failed probes in a row are', () => {
  assertNear(impacts.get('strays')!.disruption_s, 2 * 0.1, 0.05);
  assertNear(impacts.get('slow-probe')!.disruption_s, 12, 0.5);
});

test('a request that the fault catches under way excuses no later errors', () => {
  assertNear(impacts.get('caught')!.disruption_s, 2.05 + 4 * 0.3, 0.1);
});

test('a disruption that ends with the lift lasted until then', () => {
  assert.deepEqual(
    ['writes', 'refused', 'writers-wait'].map((name) => impacts.get(name)!.until_lift),
    [true, false, false],
  );
});

test('service is back after five good seconds, and not after three', () => {
  assertNear(impacts.get('back')!.back_s, 25, 0.1);
  assert.deepEqual([impacts.get('just-back')!.recovered, impacts.get('just-back')!.back_s], [false, null]);
});

test('the last seconds before the fault decide whether service was healthy', () => {
  assert.deepEqual(
    ['slow-start', 'down-since-6'].map((name) => impacts.get(name)!.healthy_before),
    [true, false],
  );
});

test('an older dataset without requests tells the length from its seconds', async () => {
  await subset(data, trimmed, { operationsOfTrials: 0 });
  const stored = join(trimmed, 'results/impact.csv');
  writeFileSync(stored, `run_id,definition\n${[...impacts.keys()].map((id) => `${id},1\n`).join('')}`);
  const fromSeconds = await withDataset(trimmed, impactByRun);
  for (const [name, error] of Object.entries({
    refused: 0.1,
    writes: 0.1,
    stopped: 0.1,
    queued: 1.1,
    'writers-wait': 1,
  }))
    assertNear(fromSeconds.get(name)!.disruption_s, LOADS[name]![1], error);
  assertNear(fromSeconds.get('writes')!.writes_hit, 1, 0.05);
  assertNear(fromSeconds.get('shard')!.requests_hit, 1 / 25, 0.001);
});
