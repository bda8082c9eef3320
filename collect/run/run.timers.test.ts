import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parse } from 'csv-parse/sync';
import { type TestContext, test } from 'vitest';
import { HANDSHAKE_BYTES, messageSplitter } from '../../test/helpers/clusters/node-proxy.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import type { Script, ScriptedCluster } from '../../test/helpers/fakes/scripted-cluster.js';
import { ScriptedRuntime } from '../../test/helpers/fakes/scripted-runtime.js';
import { encodeRequest, encodeText, encodeWord, REQUEST, RESPONSE } from '../databases/dqlite/wire.js';
import type { Node } from '../model/node.js';
import type { PlannedRun } from '../model/planned-run.js';
import { pollUntil, systemClock } from '../observe/clock.js';
import { makeRun } from './run.js';

/**
 * What only nodes that answer over a connection can show: that a run asks them what it should, and can be
 * ended while it waits for them. All the turns that a run can take are in turns.timers.test.ts, on a clock of its
 * own.
 */
const planned: PlannedRun = {
  ...{
    run_id: 'a-t1',
    scenario: 'a',
    release: 'trixie',
    workload: 'kvreadwrite',
    workers: 1,
    durationS: 1.2,
  },
  ...{ driverRole: 'leader', trial: 1, block: 1, position: 1 },
  faults: [{ kind: 'crash', target: 'follower', severity: null, unit: null, injectAtS: 0.3, liftAtS: 0.9 }],
};

/** Starts a run in which the driver raft1 leads. It ends when the driver has transferred leadership. */
async function begin(t: TestContext, script: Script, signal = new AbortController().signal) {
  const folder = temporaryFolder(t);
  const prepare = (cluster: ScriptedCluster) => {
    t.onTestFinished(answerAsNodes(cluster, folder));
    cluster.leaderChanged = (leader) => {
      if (leader !== cluster.driver.node) cluster.endDriver(0);
    };
  };
  const runtime = new ScriptedRuntime([{ driver: null, prepare, ...script }]);
  Object.assign(runtime.clock, systemClock); // connections need real time
  const read = (name: string) => readFile(join(folder, name), 'utf8');
  const table = async (name: string): Promise<Record<string, string>[]> =>
    parse(await read(name), { columns: true });
  return { run: makeRun(planned, runtime, folder, signal), runtime, read, table };
}

test('a run asks its nodes for the start of the workload, the leader, a transfer of leadership, and the rows', async (t) => {
  const { run, runtime, read, table } = await begin(t, {});
  const { status, status_reason, failure, target_node, driver_role, fault_confirmed, rows_found } = await run;
  assert.deepEqual([status, status_reason, failure], ['complete', null, null]);
  assert.deepEqual([target_node, driver_role, fault_confirmed, rows_found], ['raft2', 'leader', true, 7]);
  const events = (await table('events.csv')).filter(({ node }) => node !== '');
  const of = (wanted: boolean) =>
    events
      .filter(({ event }) => (event === 'leader_changed') === wanted)
      .map(({ event, node }) => `${event} ${node}`);
  // on a busy machine an answer may be late, and the leader then seems to change twice
  assert.deepEqual([...new Set(of(true))], ['leader_changed raft1', 'leader_changed raft3']);
  assert.deepEqual(of(false), [
    'workload_started raft1',
    'fault_injected raft2',
    'node_exited raft2',
    'fault_confirmed raft2',
    'fault_lifted raft2',
    'recovered raft2',
    'workload_ended raft1',
    'count_taken raft3',
  ]);
  assert.deepEqual(runtime.cluster.calls, ['signal raft2 SIGKILL', 'start raft2', 'transfer raft3']);
  const evidence = await table('evidence.csv');
  assert.deepEqual(
    evidence.map(({ metric, node, during }) => [metric, node, during]),
    [['exit_code', 'raft2', '137']],
  );
  const sampled = (await table('samples.csv')).map(({ node }) => node);
  assert.deepEqual([...new Set(sampled)].sort(), ['raft1', 'raft2', 'raft3']);
  assert.ok(sampled.filter((name) => name === 'raft1').length > 2, 'not only when it begins and ends');
  assert.match(await read('logs/raft2.log'), /^ready/);
  assert.equal(await read('results/0-exec-1700000000'), 'n 0\n');
});

test('Ctrl-C ends a run at once while it waits for the first write, or for a node to know the leader', async (t) => {
  const silent: Script = { at: [[0, ({ nodes }) => nodes[1]!.set('network', 'cut')]] };
  const waits: [Script, (cluster: ScriptedCluster) => boolean][] = [
    [{ beginsAfterMs: null }, () => true],
    [silent, ({ calls }) => calls.includes('start raft2')],
  ];
  for (const [script, hasBegun] of waits) {
    const controller = new AbortController();
    const { run, runtime } = await begin(t, script, controller.signal);
    run.catch(() => {});
    const begun = () => runtime.clusters.some(hasBegun) || undefined;
    assert.ok(await pollUntil(begun, { everyMs: 10, forMs: 20_000 }));
    await sleep(100);
    const before = performance.now();
    controller.abort(new Error('interrupted'));
    await assert.rejects(run, /interrupted/);
    assert.ok(performance.now() - before < 10_000, 'it would wait 20 s for a node to recover');
    assert.ok(runtime.cluster.isDown);
  }
});

/**
 * Has the nodes of a scripted cluster answer over sockets in a folder, in as much of dqlite's protocol as the
 * collector asks of a node. Returns what closes them.
 */
function answerAsNodes(cluster: ScriptedCluster, folder: string): () => void {
  const servers = cluster.nodes.map((node) => {
    const path = join(folder, `${node.name}.sock`);
    Object.assign(node.address, { dial: () => connect(path) });
    return createServer((socket) => {
      let greeted = false;
      const asked = messageSplitter((type, _raw, body) => {
        if (node.isResponsive) socket.write(answer(type, body, cluster));
      });
      socket.on('error', () => {}); // the event close follows
      socket.on('data', (bytes: Buffer) => {
        asked(greeted ? bytes : bytes.subarray(HANDSHAKE_BYTES));
        greeted = true;
      });
    }).listen(path);
  });
  return () => servers.forEach((server) => void server.close());
}

function answer(type: number, body: Buffer, cluster: ScriptedCluster): Buffer {
  const { nodes, leader } = cluster;
  const addressOf = ({ address: { host, port } }: Node) => `${host}:${port}`;
  switch (type) {
    case REQUEST.leader:
      return encodeRequest(RESPONSE.node, encodeWord(0n), encodeText(leader ? addressOf(leader) : ''));
    case REQUEST.client:
      return encodeRequest(RESPONSE.welcome, encodeWord(0n));
    case REQUEST.open:
      return encodeRequest(RESPONSE.database, encodeWord(0n));
    case REQUEST.cluster: {
      const voter = encodeWord(0n);
      const members = nodes.flatMap((node, i) => [
        encodeWord(BigInt(i + 1)),
        encodeText(addressOf(node)),
        voter,
      ]);
      return encodeRequest(RESPONSE.nodes, encodeWord(BigInt(nodes.length)), ...members);
    }
    case REQUEST.transfer:
      cluster.transfer(nodes[Number(body.readBigUInt64LE(0)) - 1]!);
      return encodeRequest(RESPONSE.empty, encodeWord(0n));
    case REQUEST.querySql: {
      if (cluster.firstWriteAtMs === null)
        return encodeRequest(RESPONSE.failure, encodeWord(1n), encodeText('no such table: model'));
      const [integer, done] = [encodeWord(1n), encodeWord(0xffffffffffffffffn)];
      return encodeRequest(RESPONSE.rows, encodeWord(1n), encodeText('n'), integer, encodeWord(7n), done);
    }
    default:
      return encodeRequest(RESPONSE.failure, encodeWord(1n), encodeText(`request ${type} is not known`));
  }
}
