import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, test } from 'vitest';
import { afterFile } from '../../test/helpers/after-file.js';
import { madeUpClient } from '../../test/helpers/data/made-up-client.js';
import { ingestInto } from '../../test/helpers/data/made-up-dataset.js';
import {
  type MadeUpCapture,
  START_NS,
  temporaryFolder,
  writeCapture,
} from '../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import type { Row } from '../dataset/schema.js';
import { openDataset } from '../open/dataset.js';
import { subset } from '../sharing/rewrite/subset.js';
import { verify } from '../sharing/verify/verify.js';

const folder = temporaryFolder(afterFile);
const write = (run: string, capture: MadeUpCapture) => writeCapture(join(folder, 'in', run), capture);
const outage = { fromS: 2, toS: 5 };
write('pause-1', madeUpClient({ durationS: 10, outage, unknown: 3, dropped: 4 }));
const doubts = ['no more rows available (7)', 'out of memory (7)', 'no such table: register (1)'];
write(
  'doubts-1',
  withAttempts(madeUpClient({ durationS: 10, outage, unknown: 4 }), (text) =>
    doubts.reduce((before, doubt) => before.replace('"read: timeout, after ""10 s"""', doubt), text),
  ),
);
const failed = madeUpClient({ durationS: 1, run: { status: 'failed' } });
write(
  'failed-1',
  withAttempts(failed, () => 'operation,attempt\n0,1,0,rea'),
);
for (const consistency_expected of ['strict serializability', 'serializability'] as const)
  write(consistency_expected, madeUpClient({ durationS: 4, stale: 200, run: { consistency_expected } }));
for (const trial of [1, 2])
  write(`one-t${trial}`, madeUpClient({ durationS: 4, outage: { fromS: 1, toS: 2 }, run: { trial } }));
await ingestInto(folder, join(folder, 'data'));
const data = await openDataset(join(folder, 'data'));
afterAll(() => data.close());

function withAttempts(capture: MadeUpCapture, change: (text: string) => string): MadeUpCapture {
  const text = change(String(capture.results!['attempts.csv']));
  return { ...capture, results: { ...capture.results, 'attempts.csv': text } };
}

test('a dataset of the client’s runs passes verify', async () => {
  assert.deepEqual(await verify(data.folder), []);
});

test('attempts get Unix time and the names of the nodes', async () => {
  const [first] = await data.query(
    "SELECT * FROM attempts WHERE run_id = 'pause-1' ORDER BY operation LIMIT 1 OFFSET 1",
  );
  assert.deepEqual(first, {
    run_id: 'pause-1',
    operation: 1,
    attempt: 1,
    client: 0,
    op: 'write',
    key: 1,
    argument: '2',
    result: null,
    intended_ns: START_NS + 10_000_000n,
    sent_ns: START_NS + 10_000_000n,
    done_ns: START_NS + 15_000_000n,
    outcome: 'ok',
    reason: null,
    error: null,
    node: 'raft1',
    final: true,
  });
  const outcomes = await data.query(
    `SELECT outcome, count(*) AS n, count(done_ns) AS done, min(error) AS error FROM attempts
     WHERE run_id = 'pause-1' GROUP BY outcome ORDER BY outcome`,
  );
  assert.deepEqual(outcomes, [
    { outcome: 'dropped', n: 4, done: 0, error: null },
    { outcome: 'ok', n: 993, done: 993, error: null },
    { outcome: 'unknown', n: 3, done: 0, error: 'read: timeout, after "10 s"' },
  ]);
  const [run] = await data.query(
    "SELECT acknowledged_writes, rows_found, run_flags, consistency FROM runs WHERE run_id = 'pause-1'",
  );
  assert.deepEqual(run, {
    acknowledged_writes: 495,
    rows_found: null,
    run_flags: null,
    consistency: 'valid',
  });
  const [source] = await data.query(
    "SELECT lines, lines_kept, lines_layout, worker FROM sources WHERE run_id = 'pause-1'",
  );
  assert.deepEqual(source, { lines: 1002, lines_kept: 1000, lines_layout: 2, worker: null });
});

test('answers that older clients called unknown are corrected by their text', async () => {
  const read = await data.query(
    "SELECT error, outcome, reason FROM attempts WHERE run_id = 'doubts-1' AND error IS NOT NULL ORDER BY error",
  );
  assert.deepEqual(read, [
    { error: 'no more rows available (7)', outcome: 'fail', reason: 'not-leader' },
    { error: 'no such table: register (1)', outcome: 'fail', reason: 'refused' },
    { error: 'out of memory (7)', outcome: 'unknown', reason: 'lost' },
    { error: 'read: timeout, after "10 s"', outcome: 'unknown', reason: 'lost' },
  ]);
  const [counted] = await data.query(
    "SELECT sum(fail)::INTEGER AS fail, sum(unknown)::INTEGER AS unknown FROM seconds WHERE run_id = 'doubts-1'",
  );
  assert.deepEqual(counted, { fail: 2, unknown: 2 });
});

test('the attempts of a failed run are counted, but not used', async () => {
  const [source] = await data.query(
    "SELECT lines, lines_layout, lines_refused FROM sources WHERE run_id = 'failed-1'",
  );
  assert.deepEqual(source, { lines: 2, lines_layout: 1, lines_refused: 1 });
});

test('a subset has the attempts of its runs, or only their results', async () => {
  const out = join(folder, 'small');
  await subset(data.folder, out, { run: ['one-t1', 'one-t2'], operationsOfTrials: 1 });
  assert.deepEqual(await verify(out), []);
  const small = await openDataset(out);
  afterAll(() => small.close());
  const count = (table: string) =>
    small.query(`SELECT run_id, count(*) AS n FROM ${table} GROUP BY run_id ORDER BY run_id`);
  assert.deepEqual(await count('attempts'), [{ run_id: 'one-t1', n: 400 }]);
  assert.deepEqual(await count('seconds WHERE offered > 0'), [
    { run_id: 'one-t1', n: 8 },
    { run_id: 'one-t2', n: 8 },
  ]);
});

test('a run is judged by the model that its scenario expects, and an invalid one has a witness', async () => {
  const [strict, weak] = await data.query<Row<'runs'>>(
    "SELECT * FROM runs WHERE run_id LIKE '%serializability' ORDER BY run_id DESC",
  );
  assert.deepEqual([strict!.consistency, weak!.consistency], ['invalid', 'valid']);
  assert.deepEqual(
    [strict!.consistency_model, weak!.consistency_model],
    ['serializability', 'serializability'],
  );
  assert.match(strict!.consistency_reason!, /^stale read of 1/);
  const witness = JSON.parse(strict!.consistency_witness!) as { operation: string; op: string }[];
  assert.ok(witness.length <= 5);
  assert.deepEqual([witness.at(-1)!.operation, witness.at(-1)!.op], ['204', 'read']);
  // as text, since a number would be cut
  const sent = START_NS + 2_040_000_000n;
  assert.match(
    strict!.consistency_witness!,
    new RegExp(`"sent_ns":${sent},"done_ns":${sent + 1_000_000n}}]$`),
  );
});

test('a number of attempts that differs from the client’s count is refused', async (context) => {
  const folder = temporaryFolder(context);
  const capture = madeUpClient({ durationS: 2 });
  const cut = String(capture.results!['attempts.csv']).split('\n').slice(0, -20).join('\n');
  writeCapture(join(folder, 'in/cut-1'), {
    ...capture,
    results: { ...capture.results, 'attempts.csv': `${cut}\n` },
  });
  await assertUserError(ingestInto(folder, join(folder, 'data')), /attempts\.csv: .*\b200 .*offered.* 18\d/);
  assert.ok(!existsSync(join(folder, 'data')));
});

test('the error for one damaged file of several names it', async (context) => {
  const folder = temporaryFolder(context);
  const capture = madeUpClient({ durationS: 1 });
  const broken = String(capture.results!['attempts.csv']).replace('\n7,', '\nseven,');
  const results = { ...capture.results, 'attempts.csv': broken };
  writeCapture(join(folder, 'in/good-1'), capture);
  writeCapture(join(folder, 'in/broken-[1]'), { ...capture, results });
  await assertUserError(
    ingestInto(folder, join(folder, 'data')),
    /in\/broken-\[1\]\/results\/attempts\.csv .*Line: 9/,
  );
});

test('the error for a client that was killed says so', async (context) => {
  const folder = temporaryFolder(context);
  const capture = madeUpClient({ durationS: 2 });
  const { totals: _, ended_ns: __, ...unended } = JSON.parse(String(capture.results!['client.json']));
  writeCapture(join(folder, 'in/killed-1'), {
    ...capture,
    results: { ...capture.results, 'client.json': JSON.stringify(unended) },
  });
  await assertUserError(ingestInto(folder, join(folder, 'data')), /attempts\.csv: the client was stopped/);
});
