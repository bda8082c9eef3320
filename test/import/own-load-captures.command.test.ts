import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { failoverTables } from '../../src/format/failover/table.js';
import { ingest } from '../../src/ingest/ingest.js';
import { tryResults } from '../../src/ingest/try-results.js';
import { withDataset } from '../../src/open/dataset.js';
import { writeFiles } from '../helpers/data/logs.js';
import { madeUpClient } from '../helpers/data/made-up-client.js';
import { START_NS, temporaryFolder, writeCapture, writeOutputFiles } from '../helpers/data/made-up-runs.js';
import { fiveLosses } from '../helpers/data/made-up-stacks.js';
import { assertTells } from '../helpers/facts.js';

const START_S = Number(START_NS / 1_000_000_000n);

/** Returns a line for each of 50 requests a second, from the time in ms at which it ended. Each takes 1 ms. */
const linesOf = (fromS: number, toS: number, lineAt: (ms: number) => string) =>
  Array.from({ length: (toS - fromS) * 50 }, (_, i) => `${lineAt(1000 * fromS + 20 * i + 2)}\n`).join('');
const pgbenchLog = (fromS: number, toS: number) =>
  linesOf(
    fromS,
    toS,
    (ms) => `0 ${Math.ceil(ms / 20)} 1000 0 ${START_S + Math.floor(ms / 1000)} ${1000 * (ms % 1000)} 50`,
  );

/** Ingests the capture of an own load of 20 s, whose leader is killed at 2 s and replaced at 4 s. */
async function measured(t: TestContext, results: Record<string, string>, load: object = {}) {
  const killed = fiveLosses({ mine: { label: 'Mine' } })['killed-mine']!;
  const { run, events } = madeUpClient({ ...killed, durationS: 20 });
  const unknown = { arrivals: null, client_settings: null, client_version: null, consistency_expected: null };
  const folder = temporaryFolder(t);
  writeCapture(join(folder, 'run'), {
    run: { ...run, ...unknown, workload: 'own', duration_s: 20, offered_per_s: 50 },
    events,
    results,
  });
  writeFileSync(join(folder, 'run/load.json'), JSON.stringify(load));
  await ingest({ paths: [join(folder, 'run')], out: join(folder, 'data') });
  return withDataset(join(folder, 'data'), async (data) => ({
    table: await failoverTables(data),
    recovery: await data.query('SELECT back_s, without_service_s FROM recovery'),
  }));
}

test('the time until pgbench is started again is downtime, although it has no rows', async (t) => {
  const { table, recovery } = await measured(t, { 'log.9': pgbenchLog(0, 2), 'log.31': pgbenchLog(8.5, 20) });
  assertTells(
    table,
    'Mine',
    'pgbench',
    'no keys',
    '50 requests per second',
    'One run',
    'downtime',
    'failover time',
    'lost writes',
  );
  assert.match(table, /^crash +down for 6\.5 s +6\.5 s +2\.0 s +not measured$/m);
  assert.deepEqual(recovery, [{ back_s: 6, without_service_s: 6 }]);
});

test('so is the time until its first row, if the fault came while it was connecting', async (t) => {
  const { table } = await measured(t, { 'log.31': pgbenchLog(8.5, 20) });
  assert.match(table, /^crash +down for 6\.5 s +6\.5 s/m);
});

test('a log that never goes on gives a lower bound', async (t) => {
  const { table, recovery } = await measured(t, { 'log.9': pgbenchLog(0, 2) });
  assert.match(table, /^crash +not recovered: down for ≥ 18 s +≥ 18 s/m);
  assert.deepEqual(recovery, [{ back_s: null, without_service_s: 18 }]);
});

test('a table without due times is read as the stack describes it, and gives the longest gap', async (t) => {
  const row = (ms: number) => `${1000 * START_S + ms};1000;fine`;
  const results = { 'out.csv': `at;took;state\n${linesOf(0, 2, row)}${linesOf(5, 20, row)}` };
  const load = { columns: 'end=at:ms,latency=took:us,outcome=state', values: 'ok=fine' };
  const { table } = await measured(t, results, load);
  assert.match(
    table,
    /^Mine, through its own load\n(.*\n)+leader fault +outage +longest without a response .*\ncrash +down for 3\.0 s +3\.0 s/,
  );
});

test('the trial of a load refuses a file that cannot be read, and one without a success', async (t) => {
  const trial = (text: string) => {
    const folder = temporaryFolder(t);
    writeOutputFiles(folder, { 'out.csv': text });
    return tryResults(folder, {});
  };
  await trial('sent_s,latency_ms,outcome\n0,1,fail\n1,1,ok\n');
  await assert.rejects(trial('time,latency\n0,1\n'), /--columns.*the fields columns and values of load/s);
  await assert.rejects(
    trial('sent_s,latency_ms,error\n0,1,ECONNREFUSED\n'),
    /no request succeeded.*ECONNREFUSED/,
  );
});

test('a limit on lost writes is refused after the trial of a load, unless its writes can be verified', async (t) => {
  const trial = (text: string, load = {}) => tryResults(writeFiles(t, { 'log.csv': text }), load, true);
  const writes = 'sent_s,latency_ms,kind,key,value\n0,1,write,a,1\n';
  await assert.rejects(trial(writes), /--max-lost needs .* final reads, or connectToVerify/);
  await assert.rejects(trial('sent_s,latency_ms\n0,1\n', { canVerify: true }), /--max-lost needs/);
  await trial(writes, { canVerify: true });
  await trial('sent_s,latency_ms,kind,key,value,final\n0,1,write,a,1,\n1,1,read,a,1,true\n');
});
