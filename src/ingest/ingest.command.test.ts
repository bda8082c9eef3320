import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { type TestContext, test } from 'vitest';
import {
  START_NS,
  TWO_WORKERS,
  temporaryFolder,
  writeCapture,
  writeOutputFiles,
} from '../../test/helpers/data/made-up-runs.js';
import { formatOutputFile } from '../../test/helpers/data/output-file.js';
import { assertTells } from '../../test/helpers/facts.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { readDataPackage } from '../dataset/datapackage.js';
import type { Row } from '../dataset/schema.js';
import { openDataset } from '../open/dataset.js';
import { verify } from '../sharing/verify/verify.js';
import { type IngestOptions, ingest } from './ingest.js';
import { describeIngest } from './report.js';

test('a capture becomes a dataset: its row, operations, events and samples', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'captures/baseline-1'));
  const out = join(folder, 'data');
  const report = await ingest({ paths: [join(folder, 'captures')], out });
  const dataset = await openDataset(out);
  const [run] = await dataset.query<Row<'runs'>>('select * from runs');
  assert.equal(run?.run_id, 'baseline-1');
  assert.equal(run?.source, 'measured');
  assert.equal(run?.acknowledged_writes, 6);
  const outcomes = await dataset.query(
    'select op, outcome, count(*) as n from operations group by all order by all',
  );
  assert.deepEqual(outcomes, [
    { op: 'exec', outcome: 'fail', n: 2 },
    { op: 'exec', outcome: 'ok', n: 6 },
    { op: 'query', outcome: 'censored', n: 1 },
    { op: 'query', outcome: 'ok', n: 10 },
  ]);
  const [event] = await dataset.query<Row<'events'>>(`select * from events where event = 'workload_ended'`);
  assert.equal(event?.detail, 'as planned, in time');
  const [sample] = await dataset.query<Row<'samples'>>(`select * from samples where node = 'raft2'`);
  assert.deepEqual([sample?.time_ns, sample?.cpu_ns, sample?.cpu_throttled_ns], [START_NS, 900n, null]);
  dataset.close();
  assert.deepEqual(await verify(out), []);
  assertTells(describeIngest(report, out), '55 lines', '4 files', '19 operations', '36 lines of layout');
});

test('sampleEvery gives a valid dataset with fewer samples', async (context) => {
  const folder = temporaryFolder(context);
  const samples = [0n, 1n, 2n, 3n, 4n].map((s) => ({
    node: 'raft1',
    time_ns: START_NS + s * 1_000_000_000n,
    cpu_ns: s,
  }));
  writeCapture(join(folder, 'captures/baseline-1'), { samples });
  const out = join(folder, 'data');
  await ingest({ paths: [join(folder, 'captures')], out, sampleEvery: 3 });
  const dataset = await openDataset(out);
  const kept = await dataset.query<Row<'samples'>>('select * from samples order by time_ns');
  dataset.close();
  assert.deepEqual(
    kept.map(({ cpu_ns }) => cpu_ns),
    [0n, 3n, 4n],
  );
  assert.deepEqual(await verify(out), []);
});

test('contributors can be given as text, as with --by', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/run'));
  const out = join(folder, 'data');
  const contributors = ['Ada Lovelace', 'Josiah Carberry <0000-0002-1825-0097>', { title: 'Grace Hopper' }];
  await ingest({ paths: [join(folder, 'in')], out, contributors });
  assert.deepEqual((await readDataPackage(out)).contributors, [
    { title: 'Ada Lovelace' },
    { title: 'Josiah Carberry', path: 'https://orcid.org/0000-0002-1825-0097' },
    { title: 'Grace Hopper' },
  ]);
  await assertUserError(
    ingest({ paths: [join(folder, 'in')], out, contributors: ['<>'] }),
    /contributor "<>"/,
  );
});

test('a failed run has a row, but no operations', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/good'));
  writeCapture(join(folder, 'in/bad'), {
    run: { status: 'failed', status_reason: 'no quorum' },
  });
  writeCapture(join(folder, 'in/empty'), {
    run: { status: 'failed' },
    results: {},
  });
  const report = await ingest({ paths: [join(folder, 'in')], out: join(folder, 'data') });
  const dataset = await openDataset(join(folder, 'data'));
  assert.deepEqual(await dataset.query('select run_id, count(*) as n from operations group by run_id'), [
    { run_id: 'good', n: 19 },
  ]);
  dataset.close();
  assert.equal(report.runs.length, 3);
  assertTells(
    describeIngest(report, 'x'),
    '110 lines',
    '8 files',
    '19 operations',
    '72 lines of layout',
    '19 lines left out',
    'failed',
  );
  assert.deepEqual(await verify(join(folder, 'data')), []);
});

test('a run with a missing or truncated file needs --partial', async (context) => {
  const folder = temporaryFolder(context);
  const { '1-exec-1700000060': _, ...rest } = TWO_WORKERS;
  const whole = formatOutputFile(TWO_WORKERS['0-query-1700000060']!);
  writeOutputFiles(join(folder, 'in/baseline/2_thread'), rest);
  writeOutputFiles(join(folder, 'in/cut'), { ...TWO_WORKERS, '0-query-1700000060': whole.slice(0, 250) });
  const options = { paths: [join(folder, 'in')], out: join(folder, 'data') };
  await assertUserError(ingest(options), /2_thread: worker 1 has no exec file[\s\S]*--partial/);
  await assertUserError(
    ingest({ ...options, paths: [join(folder, 'in/cut')] }),
    /0-query-1700000060 is cut off after line 13[\s\S]*--partial/,
  );
  assert.equal(existsSync(options.out), false);
  const report = await ingest({ ...options, partial: true });
  assert.deepEqual(
    report.runs.map(({ status }) => status),
    ['partial', 'partial'],
  );
  assert.match(describeIngest(report, 'x'), / 1 incomplete last line /);
  assert.deepEqual(await verify(options.out), []);
});

test('a folder with other files is not replaced', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/run'));
  await assertUserError(
    ingest({ paths: [join(folder, 'in')], out: join(folder, 'in') }),
    /holds files but no dataset/,
  );
  await assertUserError(
    ingest({ paths: [join(folder, 'nothing')], out: join(folder, 'data') }),
    /no such folder or file/,
  );
});

function runWithClockSetBack(context: TestContext, byNs: bigint): IngestOptions {
  const folder = temporaryFolder(context);
  const measurements = [
    [START_NS + byNs, 5n],
    [START_NS, 6n],
  ] as const;
  writeOutputFiles(join(folder, 'run'), {
    ...TWO_WORKERS,
    '1-query-1700000060': { measurements, errors: [] },
  });
  return { paths: [join(folder, 'run')], out: join(folder, 'data') };
}

test('a clock that was set back by milliseconds is flagged', async (context) => {
  const { runs } = await ingest(runWithClockSetBack(context, 30_000_000n));
  assert.equal(runs[0]?.run_flags, 'not_mapped;clock_stepped_back');
});

test('a clock that was set back by over a second makes the run incomplete', async (context) => {
  const options = runWithClockSetBack(context, 2_000_000_000n);
  await assertUserError(ingest(options), /1-query-1700000060: the clock was set back by 2 s/);
});

test('names may have quotes, spaces, dots and other punctuation', async (context) => {
  const folder = temporaryFolder(context);
  const any = fc
    .string({ unit: 'grapheme', minLength: 1, maxLength: 20 })
    .filter((words) => !/[/\0]/.test(words) && !['.', '..'].includes(words));
  // a Mac stores accents as separate characters
  const names = new Map(
    ["o'clock", 'a..b', '..a', 'x"y', ' z ', ...(await fc.sample(any, { seed: 1, numRuns: 30 }))].map(
      (name) => [name.normalize(), name],
    ),
  );
  for (const name of names.values()) writeOutputFiles(join(folder, 'in', name), TWO_WORKERS);
  await ingest({ paths: [join(folder, 'in')], out: join(folder, 'data'), keepCopies: true });
  const dataset = await openDataset(join(folder, 'data'));
  context.onTestFinished(() => dataset.close());
  const found = await dataset.query<{ run_id: string; n: number }>(
    'select run_id, count(*) as n from runs join operations using (run_id) group by run_id',
  );
  assert.deepEqual(found.map(({ run_id }) => run_id).sort(), [...names.keys()].sort());
  assert.ok(found.every(({ n }) => n === 19));
});
