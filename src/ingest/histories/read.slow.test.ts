import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { openDuck, readFilesSql, runSql } from '../../dataset/duck.js';
import { verify } from '../../sharing/verify/verify.js';
import { ingest } from '../ingest.js';

/** Each line has the time in s, the process, the type, the operation and its value. */
function history(text: string): string {
  return text.replace(
    /^ *([\d.]+) (\S+) (\w+) (\S+) (.*)$/gm,
    (_, s, process, type, f, value) =>
      `{:time ${Math.round(s * 1e9)}, :process ${process}, :type :${type}, :f :${f}, :value ${value}}`,
  );
}

const LOST_WRITE = history(`10 0 invoke write [:x 1]
  10.1 0 ok write [:x 1]
  11 :nemesis info kill :one
  11.5 :nemesis info kill {"n1" :killed}
  12 0 invoke write [:y 2]
  12.5 0 info write [:y 2], :error :timeout
  13 :nemesis info start :all
  13.5 :nemesis info start {"n1" :started}
  14 1 invoke read [:x nil]
  14.25 1 ok read [:x nil]
`);

const LISTS = history(`0 0 invoke txn [[:append "a" 1] [:r "b" nil]]
  1 0 ok txn [[:append "a" 1] [:r "b" nil]]
  2 0 invoke txn [[:r "a" nil]]
  3 0 ok txn [[:r "a" [1]]]
`);

function write(path: string, text: string): string {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}

test('the histories in Jepsen’s store become runs with verdicts, and the nemesis is the fault', async (context) => {
  const folder = temporaryFolder(context);
  const [store, out] = [join(folder, 'store'), join(folder, 'dataset')];
  write(join(store, 'kill/history.edn'), LOST_WRITE);
  write(join(store, 'kill/independent/x/history.edn'), LOST_WRITE);
  write(join(store, 'kill/results.edn'), '{:valid? false, :op {:type :invoke, :process 0}}');
  write(join(store, 'lists/history.edn'), `${LISTS}{:time 4`);
  const { runs, notes } = await ingest({ paths: [store], out, database: 'MyDB' });
  assert.deepEqual(
    runs.map((run) => [run.run_id, run.fault, run.inject_at_s, run.lift_at_s, run.consistency]),
    [
      ['kill', 'crash', 1.5, 3.5, 'invalid'],
      ['lists', 'none', null, null, 'valid'],
    ],
  );
  const { source, database, client_version, arrivals, fault_confirmed } = runs[0]!;
  assert.deepEqual(
    [source, database, client_version, arrivals, fault_confirmed],
    ['imported', 'MyDB', 'Jepsen', 'closed', null],
  );
  assert.match(notes.map(({ note }) => note).join('\n'), /:x is 0, :y is 1.*is cut off at line 5/s);
  assert.deepEqual(await verify(out), []);
  using duck = await openDuck();
  const rowsOf = async (columns: string, file: string) =>
    (await runSql(duck, `SELECT ${columns} FROM ${readFilesSql(join(out, file))}`)).map(Object.values);
  assert.deepEqual(await rowsOf('op, key, outcome, (done_ns - sent_ns) / 1e6, error', 'attempts.parquet'), [
    ['write', 0, 'ok', 100, null],
    ['write', 1, 'unknown', null, ':timeout'],
    ['read', 0, 'ok', 250, null],
    ['txn', null, 'ok', 1000, null],
    ['read-list', 0, 'ok', 1000, null],
  ]);
  const events = await runSql(
    duck,
    `SELECT time_s, detail FROM '${join(out, 'events.csv')}' WHERE event IN ('fault_injected', 'fault_lifted')`,
  );
  assert.deepEqual(events.map(Object.values), [
    [1.5, 'crash, as stated'],
    [3.5, 'crash, as stated'],
  ]);
  assert.match(runs[0]!.consistency_reason!, /^lost write of 0/);
});

test('a history without times is refused, because its latencies are not known', async (context) => {
  const folder = temporaryFolder(context);
  const path = write(join(folder, 'history.edn'), LISTS.replace(/:time \d+, /g, ''));
  await assert.rejects(
    ingest({ paths: [path], out: join(folder, 'dataset') }),
    /has events without :time.*check/s,
  );
});
