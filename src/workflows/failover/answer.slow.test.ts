import assert from 'node:assert/strict';
import { type TestContext, test } from 'vitest';
import { ingestLogs } from '../../../test/helpers/data/logs.js';
import type { MadeUpLoad } from '../../../test/helpers/data/made-up-client.js';
import { fiveLosses } from '../../../test/helpers/data/made-up-stacks.js';
import { openDatasetOfLoads } from '../../../test/helpers/data/open-client.js';
import { failoverTables } from '../../format/failover/table.js';
import type { Limits } from '../../format/limits.js';
import { withDataset } from '../../open/dataset.js';
import type { Queryable } from '../../results/core/query.js';
import { SERVERS_BACK } from '../../vocabulary/restarts.js';
import { answerOf } from './answer.js';

const VALKEY = fiveLosses({ valkey: { label: 'Valkey', losesWrites: true } });

/** A run in which the leader is killed at 2 s, and service is back at 4 s. */
function killed(run: MadeUpLoad['run'] = {}, load: MadeUpLoad = {}): MadeUpLoad {
  const usual = VALKEY['killed-valkey']!;
  return { ...usual, ...load, run: { ...usual.run, ...run } };
}
const LOSS = { verify: { lost: { fromS: 1, toS: 2 } } };

const tableOf = async (context: TestContext, loads: Record<string, MadeUpLoad>) =>
  failoverTables(await openDatasetOfLoads(context, loads));
const cellsOf = (table: string, loss: string) =>
  table
    .split('\n')
    .find((line) => line.startsWith(`${loss}  `))!
    .split(/ {2,}/)
    .slice(1);

test('the table names the system, its client and its promise, and has a row for each loss', async (context) => {
  assert.equal(
    await tableOf(context, VALKEY),
    `Valkey, through ioredis 6.2.0
Guarantees: reads may be stale; acknowledged writes stay.
20 requests per second. One run for each fault.

leader fault            outage          downtime  failover time  lost writes  verified
crash                   down for 2.0 s  1.1 s     2.0 s          0 of 200     200
host failure            down for 3.0 s  2.1 s     2.0 s          0 of 200     200
network cut             down for 4.0 s  3.1 s     2.0 s          0 of 200     200
freeze                  down for 5.0 s  4.1 s     2.0 s          0 of 200     200
cut off from its peers  down for 6.0 s  5.1 s     2.0 s          10 of 200    190

PROMISE BROKEN in cut-off-from-peers-valkey: lost write: 10 acknowledged writes are gone or changed
`,
  );
});

test('each system has a table of its own, and one without a leader has no failover time', async (context) => {
  const systems = { etcd: {}, galera: { label: 'Galera', hasLeader: false, slowness: 2 } };
  const [etcd, galera] = (await tableOf(context, fiveLosses(systems))).split(/^(?=Galera)/m);
  assert.match(etcd!, /^etcd.*, through its Go client$/m);
  assert.deepEqual(cellsOf(etcd!, 'freeze'), ['down for 5.0 s', '4.1 s', '2.0 s', '0 of 200', '200']);
  assert.match(galera!, /^node fault /m);
  assert.deepEqual(cellsOf(galera!, 'freeze'), [
    'down for 9.0 s',
    '8.1 s',
    'not measured',
    '0 of 200',
    '200',
  ]);
  assert.match(galera!, /^No failover time, because .* has no leader, or its stack does not name it/m);
});

test('trials give a mean and a range, without a run that ended too soon', async (context) => {
  const table = await tableOf(context, {
    first: killed({ trial: 1 }, LOSS),
    second: killed({ trial: 2 }, { failing: { fromS: 10, toS: 20 } }),
  });
  const [disruption, downtime, , lost, , trials] = cellsOf(table, 'crash');
  assert.deepEqual(
    [disruption, downtime, lost, trials],
    [
      'not recovered in 1 of 2 trials, otherwise down for 2.0 s',
      '1.1 s, in 1 of 2 trials',
      '10 of 300; per trial: 5 (0 to 10)',
      '2',
    ],
  );
  assert.match(table, /the run ended before service recovered/);
});

test('each disruption gets the error that the client saw most, also without a leader', async (context) => {
  const table = await tableOf(context, {
    again: killed({}, { failing: { fromS: 10, toS: 15 } }),
    brief: killed({ scenario: 'frozen', target_role: 'node' }, { failing: { fromS: 10, toS: 11 } }),
    late: killed({ scenario: 'cut-off' }),
  });
  assert.deepEqual(table.match(/^Most common.*/gm), [
    'Most common error (crash), 100 times: "database is locked"',
    'Most common error (freeze), 20 times: "database is locked"',
  ]);
});

test('the most common error is told as a part of all errors', async (context) => {
  const table = await tableOf(context, { a: killed({}, { failing: { fromS: 10, toS: 15 }, unknown: 7 }) });
  assert.match(table, /^Most common error \(crash\), 100 of 107 times: "database is locked"$/m);
});

test('what was not measured is never 0, and the notes say why', async (context) => {
  const table = await tableOf(context, {
    unread: killed({}, { verify: { unread: 200 } }),
    unconfirmed: killed({ scenario: 'frozen', fault_confirmed: false, may_lose_writes: true }, LOSS),
    failed: killed({
      scenario: 'cut-off',
      status: 'failed',
      failure: 'engine_failed',
      status_reason: 'no disk',
    }),
    late: killed({ scenario: 'host-gone' }, { stack: { nodes: ['db-a', 'db-b'], lagMs: 500 } }),
  });
  assert.deepEqual(cellsOf(table, 'crash'), [
    'down for 2.0 s',
    '1.1 s',
    '2.0 s',
    '200 unreadable',
    '0 of 200',
  ]);
  for (const loss of ['freeze', 'network cut'])
    assert.deepEqual(cellsOf(table, loss), [...Array(4).fill('not measured'), '–']);
  assert.match(table, /^No verdict on unread: /m);
  assert.match(table, /^Not in the table: failed failed: no disk$/m);
  assert.match(table, /^Not in the table: unconfirmed\b.* 10 lost writes.* no evidence/m);
  assert.match(table, /^Warning for 1 of 2 runs: the load fell behind/m);
});

test('a fault on all nodes tells who came back by itself: all, the servers alone, or nobody', async (context) => {
  const cut = (load: MadeUpLoad, trial = 1) =>
    killed({ scenario: 'power-cut', fault: 'power-cut', lift_at_s: 3, trial }, load);
  const serversBack = { events: [{ atS: 3.8, event: 'recovered', detail: SERVERS_BACK }] };
  const stuck = { failing: { fromS: 2, toS: 20 } };
  const rescued = { ...stuck, events: [{ atS: 19.9, event: 'rescued' }] };
  const of = (database: string, load: MadeUpLoad) => ({
    ...load,
    run: { ...load.run, database, database_label: `System ${database}` },
  });
  const tables = await tableOf(context, {
    all: of('a', cut(serversBack)),
    servers: of('b', cut({ ...serversBack, ...stuck })),
    nobody: of('c', cut({ ...stuck, verify: { unread: 200 } })),
    once: of('d', cut(serversBack)),
    rescued: of('d', cut(rescued, 2)),
  });
  const [all, servers, nobody, once] = tables
    .split(/^(?=System \w, through)/m)
    .map((table) => cellsOf(table, 'power cut').slice(2, 4));
  assert.deepEqual(all, ['after 0.8 s', '0 of 200']);
  assert.equal(servers?.[0], 'servers after 0.8 s, the client not');
  assert.deepEqual(nobody, ['no', 'inconclusive']);
  assert.equal(once?.[0], 'after 0.8 s (1 of 2 trials); needed a rescue (1 of 2 trials)');
});

test('a rescue that fails is told', async (context) => {
  const events = [{ atS: 19.9, event: 'rescued', detail: 'rescue() threw no such file' }];
  const table = await tableOf(context, {
    a: killed({ scenario: 'all-killed', fault: 'all-killed' }, { events }),
  });
  assert.match(table, /^The rescue of a failed: rescue\(\) threw no such file$/m);
});

test('a stack that names no model is told that its promise is the default', async (context) => {
  const table = await tableOf(context, { a: killed({ consistency_expected: null }) });
  assert.match(table, /^Guarantees: strict serializability \(the default.*promises/m);
});

test('runs that were made again are only counted, unless they lost writes', async (context) => {
  const repeated = { repeated: true, may_lose_writes: true };
  const table = await tableOf(context, {
    a: killed(),
    'a-a1': killed(repeated),
    'a-a2': killed(repeated, LOSS),
  });
  assert.match(table, /^Made again: 1 run\./m);
  assert.deepEqual(table.match(/^Not in the table.*/gm), [
    'Not in the table: a-a2, with 10 lost writes, was repeated',
  ]);
});

test('the promise names the faults in which writes may be lost', async (context) => {
  const cut = killed({ scenario: 'power-cut', fault: 'power-cut', may_lose_writes: true }, LOSS);
  assert.match(
    await tableOf(context, { a: killed(), b: cut }),
    /acknowledged writes stay, except in: power cut\.$/m,
  );
});

async function gate(context: TestContext, loads: Record<string, MadeUpLoad>, limits: Limits) {
  return answerOf(await openDatasetOfLoads(context, loads), limits);
}

test('a loss that the system allows passes, unless it exceeds a limit', async (context) => {
  const loads = { lossy: killed({ may_lose_writes: true }, LOSS) };
  assert.equal((await gate(context, loads, {})).passed, true);
  assert.equal((await gate(context, loads, { maxDowntimeS: 2, maxLost: 10 })).passed, true);
  const { passed, text } = await gate(context, loads, { maxDowntimeS: 0.5, maxLost: 9 });
  assert.equal(passed, false);
  assert.match(
    text,
    /10 lost writes, expected at most 9\n.*downtime 1\.1 s, expected at most 0\.5 s\n.*from 2\.0 to 4\.0 s.*\n$/,
  );
});

test('a broken promise fails without limits, and so does a system without a usable run', async (context) => {
  assert.equal((await gate(context, VALKEY, {})).passed, false);
  assert.equal((await gate(context, { missed: killed({ fault_confirmed: false }) }, {})).passed, false);
});

test('an answer that fails without limits ends with the reason', async (context) => {
  const { passed, text } = await gate(context, { sick: killed({}, { failing: { fromS: 0, toS: 2 } }) }, {});
  assert.equal(passed, false);
  assert.match(text, /\nNot passed.*\n {2}sick: .*before the fault.*\n$/);
});

test('a broken promise has the last word, although all runs are within the limits', async (context) => {
  const { passed, text } = await gate(context, { lossy: killed({}, LOSS) }, { maxDisruptionS: 60 });
  assert.equal(passed, false);
  assert.match(text, /within the limits\.\n\nNot passed, because these runs break a promise:\n {2}lossy\n$/);
});

test('the answer explains disruption and downtime below the table', async (context) => {
  assert.match((await gate(context, VALKEY, {})).text, /^crash .*^Outage: .*Downtime: /ms);
});

test('a campaign that has stopped does not pass, although all its runs do', async (context) => {
  const data = await openDatasetOfLoads(context, { a: killed() });
  const stop = 'Stopped at trial 2';
  const whole = await answerOf(data, { maxLost: 0 });
  const stopped = await answerOf(data, { maxLost: 0 }, '', stop);
  assert.deepEqual([whole.passed, stopped.passed], [true, false]);
  assert.match(whole.text, /within the limits/);
  assert.doesNotMatch(stopped.text, /within the limits/);
  assert.match(
    (await answerOf(data, { maxDowntimeS: 1 }, '', stop)).text,
    /at most 1 s\n.*\n+Stopped at trial 2\n$/,
  );
});

test('one system without a usable run fails the answer for all', async (context) => {
  const etcd = fiveLosses({ etcd: {} })['killed-etcd'] ?? assert.fail();
  const { passed, text } = await gate(context, { etcd, missed: killed({ fault_confirmed: false }) }, {});
  assert.equal(passed, false);
  assert.match(text, /\nNot passed, because these systems have no usable run:\n {2}Valkey\n$/);
});

const UNREAD = { verify: { unread: 7 } };

test('writes that a system promises to keep must be read back, even without limits', async (context) => {
  const data = await openDatasetOfLoads(context, { unread: killed({}, UNREAD) });
  for (const limits of [{}, { maxLost: 0 }]) {
    const { passed, text } = await answerOf(data, limits);
    assert.deepEqual([passed, text.match(/\w+(?=: inconclusive)/g)], [false, ['unread']]);
  }
  const asOwnLoad: Queryable = {
    query: async <R extends object>(...query: Parameters<Queryable['query']>) =>
      (await data.query<R>(...query)).map((row) => ('workload' in row ? { ...row, workload: 'own' } : row)),
  };
  assert.match((await answerOf(asOwnLoad, {})).text, /unread: inconclusive/);
});

test('without limits, that is not asked of a run that may lose writes, has failed, or was made again', async (context) => {
  const loads = {
    allowed: killed({ may_lose_writes: true }, UNREAD),
    failed: killed({ status: 'failed', failure: 'engine_failed', status_reason: 'no disk' }, UNREAD),
    repeated: killed({ repeated: true }, UNREAD),
  };
  assert.equal((await gate(context, loads, {})).passed, true);
});

test('nor is it asked of an own load without keys', async (context) => {
  const rows = Array.from({ length: 400 }, (_, i) => `${i / 20},2,ok\n`);
  const folder = await ingestLogs(
    context,
    { 'a.csv': `due_s,latency_ms,outcome\n${rows.join('')}` },
    { fault: 'crash', injectAt: '10' },
  );
  assert.equal((await withDataset(folder, (data) => answerOf(data, {}))).passed, true);
});

test('a fault that the machine cannot inject is listed, and keeps limits from passing', async (context) => {
  const data = await openDatasetOfLoads(context, { killed: killed() });
  const leftOut = ['lost-leader/cut-off: this kernel refuses iptables'];
  const withoutLimits = await answerOf(data, {}, '', undefined, leftOut);
  assert.match(withoutLimits.text, /Left out, .*\n.*refuses iptables/);
  const withLimits = await answerOf(data, { maxLost: 0 }, '', undefined, leftOut);
  assert.match(withLimits.text, /Not passed, .*\n.*refuses iptables/);
  assert.deepEqual([withoutLimits.passed, withLimits.passed], [true, false]);
});
