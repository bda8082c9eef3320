import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import type { Dataset } from '../../../src/dataset/open.js';
import { judgeLimits, type Limits, latenessOf } from '../../../src/format/limits.js';
import { formatRunResults } from '../../../src/format/run-results.js';
import { ingest } from '../../../src/ingest/ingest.js';
import { openWithLateness, withDataset } from '../../../src/open/dataset.js';
import { subset } from '../../../src/sharing/rewrite/subset.js';
import { afterFile } from '../../helpers/after-file.js';
import { writeFiles } from '../../helpers/data/logs.js';

// Loads of 50 s with a fault at 20 s, for which a rule that looks at single seconds is not enough.

type Answer = { ms: number; outcome?: string } | undefined;
const OK = { ms: 2 };
const FAIL = { ms: 2, outcome: 'fail' };
const during = (s: number, from: number, to: number) => s >= from && s < to;
const isEvery = (n: number, s: number) => Math.round(100 * s) % n === 0;
const heldUntil = (s: number, end: number, usualMs = 2) => ({
  ms: usualMs + (during(s, 20, end) ? 1000 * (end - s) : 0),
});
const row = (s: number, got: Answer, kind: string) =>
  got ? `${s.toFixed(3)},${got.ms.toFixed(1)},${got.outcome ?? 'ok'},${kind}\n` : '';

/** 100 requests a second. One without an answer has no row. */
function openLoop(answer: (s: number, kind: string) => Answer): string {
  const rows = Array.from({ length: 5000 }, (_, i) => {
    const kind = i % 2 ? 'write' : 'read';
    return row(i / 100, answer(i / 100, kind), kind);
  });
  return `due_s,latency_ms,outcome,kind\n${rows.join('')}`;
}

/** Two writers and two readers, whom the table does not name. */
function closedLoop(answer: (s: number, kind: string, worker: number) => Answer): string {
  const rows: string[] = [];
  for (const [worker, kind] of ['write', 'write', 'read', 'read'].entries())
    for (let s = 0; s < 50; s += 0.03 + (answer(s, kind, worker)?.ms ?? 0) / 1000)
      rows.push(row(s, answer(s, kind, worker), kind));
  return `sent_s,latency_ms,outcome,kind\n${rows.join('')}`;
}

const folder = writeFiles(afterFile, {
  'calm.csv': openLoop(() => OK),
  'writers-wait.csv': closedLoop((s, kind) => (kind === 'write' && s > 20.5 ? heldUntil(s, 41) : OK)),
  'writes-vanish.csv': openLoop((s, kind) => (kind === 'write' && during(s, 20, 40) ? undefined : OK)),
  'writes-in-batches.csv': openLoop((s, kind) => (kind === 'write' && s % 9 >= 1 ? undefined : OK)),
  'early-errors.csv': openLoop((s, kind) => (kind === 'write' && !during(s, 12, 20) ? FAIL : OK)),
  'early-errors-excuse-a-third.csv': openLoop((s, kind) =>
    kind === 'write' && !during(s, 15, 20) && Math.round(100 * s) % 3 < (s < 20 ? 2 : 1) ? FAIL : OK,
  ),
  'one-writer-waits.csv': closedLoop((s, _, worker) => (worker === 0 && s > 20.5 ? heldUntil(s, 41) : OK)),
  'only-answers.csv': openLoop((s) => (during(s, 20, 40) && !isEvery(3, s) ? undefined : OK)),
  'only-answers-closed.csv': closedLoop((s, _, worker) => (during(s, 20, 40) && worker % 2 ? undefined : OK)),
  'closed-and-slower.csv': closedLoop((s) => ({ ms: s < 20 ? 2 : 200 })),
  'a-batch-fails.csv': openLoop((s) => (s % 4 >= 1 ? undefined : during(s, 20, 21) ? FAIL : OK)),
  'ramps-down.csv': openLoop((s) => (s >= 35 && !isEvery(3, s) ? undefined : OK)),
  'steady-errors.csv': openLoop((s) => (isEvery(97, s) ? FAIL : OK)),
  'dead-shard.csv': openLoop((s) => (s >= 20 && (s < 22 || isEvery(31, s)) ? FAIL : OK)),
  'dead-shard-after-a-blip.csv': openLoop((s) =>
    during(s, 15, 15.4) || (s >= 20 && isEvery(31, s)) ? FAIL : OK,
  ),
  'dies-late.csv': openLoop((s) => (s >= 44 && isEvery(23, s) ? FAIL : OK)),
  'slow-last-second.csv': openLoop((s) => (during(s, 20, 22) ? FAIL : { ms: s < 49 ? 2 : 1300 })),
  'fails-in-last-second.csv': openLoop((s) => (during(s, 20, 22) || s >= 49 ? FAIL : OK)),
  'flaps.csv': openLoop((s) => (s >= 20 && s % 4 < 0.4 ? FAIL : OK)),
  'stays-slow.csv': openLoop((s) => ({ ms: s < 20 ? 2 : 800 })),
  'held.csv': openLoop((s) => heldUntil(s, 20.9)),
  'held-closed.csv': closedLoop((s) => heldUntil(s, 20.6)),
  'held-briefly.csv': openLoop((s) => heldUntil(s, 20.15)),
  'refused-briefly.csv': openLoop((s) => (during(s, 20, 20.2) ? FAIL : OK)),
  'tool-stopped.csv': openLoop((s) => (during(s, 20.1, 20.9) ? undefined : OK)),
  'far.csv': openLoop(() => ({ ms: 450 })),
  'very-far.csv': openLoop((s) => (during(s, 20, 22) ? FAIL : { ms: 1500 })),
  'slower.csv': openLoop((s) => ({ ms: during(s, 20, 30) ? 400 : 2 })),
});
const data = join(folder, '../data');
// two workers of a kind write equal rows, and the workers follow each other in the file
await ingest({ paths: [folder], out: data, columns: 'run=none', fault: 'crash', injectAt: 20, duration: 50 });

const opened = new Map<string, Dataset>();

async function judge(run: string, limits: Limits, of = data): Promise<string> {
  const key = JSON.stringify([of, latenessOf(limits)]);
  const dataset = opened.get(key) ?? (await openWithLateness(of, latenessOf(limits)));
  opened.set(key, dataset);
  afterFile.onTestFinished(() => dataset.close());
  const { passed, problems } = await judgeLimits(dataset, limits, run);
  return passed ? 'passes' : problems.join('\n');
}

test.for<[string, RegExp]>([
  ['calm', /^passes$/],
  ['writes-in-batches', /^passes$/],
  ['writers-wait', /^writers-wait: writes slow for 2[01] s, expected at most 5 s$/],
  ['one-writer-waits', /^one-writer-waits: half of the writes were slow for 2[01] s, expected/],
  ['writes-vanish', /inconclusive, because no write succeeded in time for 20 s/],
  [
    'early-errors',
    /not recovered: writes down for ≥ 29 s.*\n.*still worse.*: 50 % .* at the end, and 0 % before/,
  ],
  ['early-errors-excuse-a-third', /not recovered: a third of the writes were late or failed for ≥ 29 s/],
  ['only-answers', /inconclusive, because its file lacks many requests for 20 s/],
  ['only-answers-closed', /inconclusive, because its file lacks many requests for 20 s/],
  ['closed-and-slower', /^passes$/],
  ['a-batch-fails', /^passes$/],
  ['ramps-down', /^passes$/],
  ['steady-errors', /^passes$/],
  [
    'dead-shard',
    /still worse.*: 3\.\d % of the requests failed or were too slow at the end, and 0 % before the fault/,
  ],
  ['dead-shard-after-a-blip', /still worse.*: 3\.\d % .* and 0 % before the fault/],
  ['dies-late', /still worse/],
  ['slow-last-second', /^passes$/],
  ['fails-in-last-second', /inconclusive, because .* let the load go on for 5 s after the outage/],
  ['flaps', /not recovered|still worse|inconclusive/],
])('the gate on “%s”', async ([run, verdict]) => {
  assert.match(await judge(run, { maxDisruptionS: 5 }), verdict);
});

test('latency that stays much higher is told', async () => {
  const answers = (await withDataset(data, formatRunResults)).split(/^(?=\S)/m);
  assert.deepEqual(
    answers
      .filter((text) => /Requests took/.test(text))
      .map((text) => text.match(/^[\w-]+|Requests took.*/gm)),
    [
      ['closed-and-slower', 'Requests took 200 ms at the end, and 2 ms before the fault.'],
      ['stays-slow', 'Requests took 800 ms at the end, and 2 ms before the fault.'],
    ],
  );
});

test.for<[string, RegExp]>([
  ['held', /^held: slow for 0\.9 s, expected at most 0\.3 s$/],
  ['held-closed', /^held-closed: slow for 0\.6 s, expected at most 0\.3 s$/],
  ['tool-stopped', /inconclusive, because no response came for 0\.81 s/],
  ['held-briefly', /^passes$/],
  ['refused-briefly', /^passes$/],
  ['far', /^passes$/],
])('a limit below a second sees the pauses of “%s”', async ([run, verdict]) => {
  assert.match(await judge(run, { maxDisruptionS: 0.3 }), verdict);
});

test('the user says what is late', async () => {
  assert.equal(await judge('slower', { maxDisruptionS: 5 }), 'passes');
  assert.match(await judge('slower', { maxDisruptionS: 5, lateAfterS: 0.25 }), /for 10 s, expected/);
  assert.match(await judge('slower', { maxDowntimeS: 5, lateAfterS: 0.25 }), /downtime 10 s, expected/);
  assert.match(await judge('very-far', { maxDisruptionS: 5 }), /before the fault/);
  assert.equal(await judge('very-far', { maxDisruptionS: 5, lateAfterS: 2 }), 'passes');
});

test('without its requests, a run can only be judged by the usual second', async () => {
  const trimmed = join(folder, '../trimmed');
  await subset(data, trimmed, { operationsOfTrials: 0 });
  assert.equal(await judge('held', { maxDisruptionS: 1 }, trimmed), 'passes');
  assert.match(
    await judge('held', { maxDisruptionS: 0.3 }, trimmed),
    /inconclusive.*requests are not stored/,
  );
});
