import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { test } from 'vitest';
import { readLog, readRuns, writeFiles } from '../../../test/helpers/data/logs.js';
import { START_NS, temporaryFolder, writeCapture } from '../../../test/helpers/data/made-up-runs.js';
import { assertUserError } from '../../../test/helpers/rejects.js';

/** A log whose only request takes so many ms. */
const log = (ms: number) => `sent_s,latency_ms\n0,${ms}\n`;

test('each log in a folder is a run, with the shortest name that tells it from the others', async (context) => {
  const { runs, requests } = await readLog(context, {
    'a.csv.gz': gzipSync(log(1)),
    'b.csv': log(2),
    'b.txt': log(3),
    'c.log.1': log(4),
    'day/a.JSONL': '{"sent_s":0,"latency_ms":5}\n',
    'e.v2.json': '{"sent_s":0,"latency_ms":6}\n',
    ...Object.fromEntries(
      ['.old/x.csv', '~$x.csv', 'node_modules/x.csv', 'x.md', 'made/results/x.csv'].map((name) => [
        name,
        log(9),
      ]),
    ),
    'made/datapackage.json': '{}',
  });
  assert.deepEqual(
    runs.map(({ run_id }) => run_id),
    ['a', 'b.csv', 'b.txt', 'c.log.1', 'day/a', 'e.v2'],
  );
  assert.deepEqual(
    requests,
    [1, 2, 3, 4, 5, 6].map((ms) => `request ok 0-${ms}`),
  );
});

test('files of one name get the names of their folders, and a file that is named twice counts once', async (context) => {
  const folder = writeFiles(context, {
    'old/log.csv': log(1),
    'new/log.csv': log(2),
    'new/other.csv': log(3),
  });
  const paths = ['old/log.csv', 'new/log.csv', 'old/log.csv'].map((path) => join(folder, path));
  const { runs, requests } = await readRuns(context, { paths });
  assert.deepEqual(
    runs.map(({ run_id }) => run_id),
    ['new/log', 'old/log'],
  );
  assert.deepEqual(requests, ['request ok 0-2', 'request ok 0-1']);
});

test('the runs in several files get the names of their files, also if the files are to be one run', async (context) => {
  const header = 'run_id,sent_s,latency_ms\n';
  const { runs, requests, column } = await readLog(
    context,
    { 'a.csv': `${header}y,0,2\n${header}x,0,1\ny,1,3\n`, 'b.csv': `${header}x,0,4\n` },
    { oneRun: true },
  );
  assert.deepEqual(
    runs.map(({ run_id }) => run_id),
    ['a/x', 'a/y', 'b/x'],
  );
  assert.deepEqual(requests, ['request ok 0-1', 'request ok 0-2', 'request ok 1000-1003', 'request ok 0-4']);
  assert.deepEqual(column('operation'), [0, 0, 1, 0]);
  await assertUserError(readLog(context, `${header} ,0,1\n`), /no request with a name.*run_id/);
  await assertUserError(readLog(context, `${header}x,0,1\n,1,1\n`), /line 3, column run_id/);
});

test('the files of one run are merged by time, also if only one of them is untidy', async (context) => {
  const { requests, column, lines, runs } = await readLog(
    context,
    {
      'a.csv': 'sent_s,latency_ms,client\n0,1,bob\n3,1,ann\n',
      'b.csv': 'sent_s,latency_ms,client\n1,1,cy\n,,\n4,1,bob\n',
      'c.csv': 'sent_s,latency_ms,client\n2,1,ann\n',
    },
    { oneRun: true },
  );
  assert.deepEqual(
    requests,
    [0, 1000, 2000, 3000, 4000].map((ms) => `request ok ${ms}-${ms + 1}`),
  );
  assert.deepEqual([column('client'), runs[0]!.workers], [[0, 1, 2, 2, 0], 3]);
  assert.deepEqual(lines, [
    [3, 2, 1, 0],
    [4, 2, 2, 0],
    [2, 1, 1, 0],
  ]);
});

test('the size and the checksum of a source are those of the file as it is', async (context) => {
  const files = { 'a.csv': Buffer.from(log(1)), 'b.csv.gz': gzipSync(log(2)) };
  const { sources } = await readLog(context, files);
  assert.deepEqual(
    sources.map(({ file, bytes, sha256 }) => [file, bytes, sha256]),
    Object.entries(files).map(([name, bytes]) => [
      name,
      bytes.length,
      createHash('sha256').update(bytes).digest('hex'),
    ]),
  );
});

test('the logs of a capture are one run, which begins when its load began', async (context) => {
  const read = (results: Record<string, string>) => {
    const folder = join(temporaryFolder(context), 'run');
    const events = `time_ns,event,node,detail\n${START_NS},workload_started,client,\n`;
    writeCapture(folder, { run: { workload: 'own', duration_s: 20 }, events, results });
    return readRuns(context, { paths: [folder] });
  };
  const { column, runs, facts } = await read({
    'a.csv': 'run_id,sent_s,latency_ms\nx,2,1\ny,3,1\n',
    'empty.csv': '',
    'summary.txt': 'pgbench (17.2)\n',
  });
  assert.deepEqual(column('dueNs'), [START_NS + 2_000_000_000n, START_NS + 3_000_000_000n]);
  assert.deepEqual([runs.length, runs[0]!.duration_s, facts[0]!.firstStartNs], [1, 20, START_NS]);
  await assertUserError(
    read({ 'empty.csv': '', 'summary.txt': 'pgbench (17.2)\n' }),
    /summary\.txt .*how to log each request/,
  );
  const idle = await read({ 'k6.csv': 'metric_name,timestamp,metric_value\nvus,1700000000,1\n' });
  assert.deepEqual([idle.requests, idle.lines], [[], [[2, 0, 2, 0]]]);
  await assertUserError(read({ 'empty.csv': '' }), /no file with requests/);
});

test('a run without a log is left to the other readers', async (context) => {
  const folder = writeFiles(context, { 'log.csv': log(1) });
  writeCapture(join(folder, 'capture'));
  const { runs, sources } = await readRuns(context, {
    paths: [join(folder, 'capture'), join(folder, 'log.csv')],
  });
  assert.deepEqual([runs.length, sources.map(({ run_id }) => run_id)], [2, ['log']]);
});

test('a table that is named brings no other file, although its name is like that of a thread', async (context) => {
  const folder = writeFiles(context, { 'log.7': log(1), 'log.7.1': log(2) });
  assert.deepEqual((await readRuns(context, { paths: [join(folder, 'log.7')] })).requests, [
    'request ok 0-1',
  ]);
});

test('a stray time is found in whichever file of a run has it', async (context) => {
  const files = { 'a.csv': `${log(1)}1,1\n`, 'b.csv': 'sent_s,latency_ms\n1800000000,1\n' };
  await assertUserError(readLog(context, files, { oneRun: true }), /b\.csv, line 2, column sent_s/);
});
