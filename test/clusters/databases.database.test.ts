import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, describe, type TestContext, test } from 'vitest';
import { folderNameOf } from '../../collect/databases/connect.js';
import { CLIENT_FOLDER, dockerfileArgsOf } from '../../collect/image/build.js';
import { composeRuntime } from '../../collect/runtimes/compose.js';
import { packagePath } from '../../src/common/paths.js';
import { say } from '../../src/common/say.js';
import { checkDataset } from '../../src/consistency/check-dataset.js';
import type { Row } from '../../src/dataset/schema.js';
import { withDataset } from '../../src/open/dataset.js';
import { impactByRun } from '../../src/results/derived/impacts.js';
import type { DatabaseName } from '../../src/vocabulary/databases.js';
import { buildDatabaseImages } from '../helpers/clusters/first-builds.js';
import { type RecordedRun, runScenarios } from '../helpers/clusters/run-scenarios.js';

// The databases share a file, so that their clusters run side by side: most of the time goes into waiting for elections.
const CASES = [
  { name: 'etcd', database: 'etcd', timeouts: 'default', durationS: 20 },
  { name: 'cowsql', database: 'cowsql', timeouts: 'default', durationS: 30 },
  // without a synchronous replica, PostgreSQL may lose writes with its leader, and the verdict would be a matter of luck
  { name: 'PostgreSQL', database: 'postgres-sync', timeouts: 'short', durationS: 45 },
] as const;

/** Go's cache is kept in a volume, because compiling the libraries takes a minute for each database. */
const GO_CACHE = ['-v', 'dqlite-reliability-go-cache:/cache', '-e', 'GOCACHE=/cache'];

const BUILD_TIMEOUT_MS = 30 * 60_000;

/** Returns the id of the stage in which the database's client was built. It has Go and the packages. */
async function buildStageOf(database: DatabaseName): Promise<string> {
  const args = [...dockerfileArgsOf('client', database), '--build-arg', 'DQLITE_RELIABILITY_CACHE_KEY'];
  return (await execa('docker', ['build', '-q', ...args, '--target', 'build', packagePath('collect')]))
    .stdout;
}

beforeAll(buildDatabaseImages, BUILD_TIMEOUT_MS);

describe('Go', () => {
  test.concurrent.for(CASES)(
    '$name: go vet passes, and so do the tests of its errors',
    async ({ database }) => {
      // the image has no test files, so the folder is mounted
      const options = [
        '--rm',
        ...GO_CACHE,
        '-v',
        `${CLIENT_FOLDER}:/client:ro`,
        '-e',
        `DATABASE=${folderNameOf(database)}`,
      ];
      const command = [
        'sh',
        '/client/test.sh',
        '-v',
        '-run',
        'TestThe(Reply|Reason|Leader)|NeverCalledFailed',
      ];
      const args = ['run', ...options, await buildStageOf(database), ...command];
      const { exitCode, all } = await execa('docker', args, { reject: false, all: true });
      assert.equal(exitCode, 0, all);
      assert.match(all, /--- PASS: TestTheReply/);
    },
  );
});

describe.concurrent.for(CASES)('$name, whose leader is killed', ({ database, timeouts, durationS }) => {
  let folder: string;
  let killed: RecordedRun;
  let appends: Row<'attempts'>[];
  let killedNs: bigint;

  beforeAll(async () => {
    const scenario = {
      title: 'The leader is killed',
      question: 'Does another node take over, and what becomes of the writes?',
      workload: 'lists',
      workers: 4,
      client: {
        rate: 30,
        mix: { append: 0.8, 'read-list': 0.1, txn: 0.1 },
        operation_timeout_s: 2,
        final_reads: true,
      },
      nodes: { timeouts },
      fault: { kind: 'crash', target: 'leader', inject_at: 3 },
    };
    folder = await mkdtemp(join(tmpdir(), 'databases-'));
    const runtime = composeRuntime(`test-${database}-${process.pid}`, say);
    killed = (await runScenarios(folder, runtime, [{ scenario, durationS }], database))[0]!;
    const { status, status_reason, run_id } = killed.run;
    assert.equal(status, 'complete', status_reason ?? '');
    killedNs = killed.events.find(({ event }) => event === 'fault_injected')!.time_ns;
    appends = await withDataset(killed.data, (dataset) =>
      dataset.query(`FROM attempts WHERE run_id = $run_id AND op = 'append'`, { run_id }),
    );
  });
  afterAll(() => rm(folder, { recursive: true }));

  test('another node leads, and writes succeed again', () => {
    assert.equal(killed.run.database, database);
    assert.ok(killed.run.fault_confirmed);
    const leader = killed.events.findLast(({ event, node }) => event === 'leader_changed' && node)!;
    assert.ok(leader.time_ns > killedNs);
    assert.notEqual(leader.node, killed.run.target_node);
    const written = appends.filter(({ outcome }) => outcome === 'ok');
    assert.ok(written.some(({ done_ns }) => done_ns! < killedNs));
    assert.ok(written.some(({ sent_ns }) => sent_ns! > leader.time_ns));
  });

  test('the history is strictly serializable', async () => {
    const verdicts = [];
    for await (const { verdict, model, reason } of checkDataset(killed.data, killed.run.run_id))
      verdicts.push({ verdict, model, reason });
    assert.deepEqual(verdicts, [{ verdict: 'valid', model: 'strict serializability', reason: null }]);
  });

  test('a write that was sent and not answered is unknown, and one that was not sent fails', () => {
    const unsuccessful = appends.filter(({ outcome }) => outcome === 'fail' || outcome === 'unknown');
    assert.ok(unsuccessful.length > 0);
    for (const { outcome, reason, error, sent_ns, done_ns } of unsuccessful) {
      if (sent_ns === null) assert.equal(outcome, 'fail', `${reason}: ${error}`);
      else if (done_ns === null || /EOF|connection reset/.test(error!))
        assert.equal(outcome, 'unknown', `${reason}: ${error}`);
    }
  });
});

/** Runs a trial of a fault on the primary of asynchronous PostgreSQL, whose Patroni has the short timeouts. */
async function hitPrimary(
  { onTestFinished }: TestContext,
  { kind, rate, trial }: { kind: string; rate: number; trial: number },
): Promise<RecordedRun> {
  const folder = await mkdtemp(join(tmpdir(), 'databases-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const scenario = {
    title: 'The primary is hit',
    question: 'Does it stay, and which writes are lost?',
    workload: 'registers',
    workers: 4,
    client: { rate, fresh_keys: true, final_reads: true },
    nodes: { timeouts: 'short' },
    fault: { kind, target: 'leader', inject_at: 3 },
  };
  const runtime = composeRuntime(`test-${kind}-${process.pid}`, say);
  return (await runScenarios(folder, runtime, [{ scenario, durationS: 45, trial }], 'postgres'))[0]!;
}

test.concurrent('asynchronous PostgreSQL loses the writes that its primary acknowledged while cut off from its peers', async (context) => {
  const { data, run } = await hitPrimary(context, { kind: 'network-cut-peers', rate: 30, trial: 1 });
  const [writes] = await withDataset(data, (dataset) =>
    dataset.query<{ lost_writes: number; unverified_writes: number; after_cut: number }>(
      `SELECT lost_writes, unverified_writes, (
         SELECT count(*)::INTEGER FROM attempts JOIN load_times USING (run_id)
         WHERE op = 'write' AND outcome = 'ok' AND node = $node AND sent_ns > fault_ns
       ) AS after_cut FROM impact`,
      { node: run.target_node },
    ),
  );
  assert.ok(run.store_leader && run.store_leader !== run.target_node, 'a first trial spares etcd’s leader');
  const { lost_writes, unverified_writes, after_cut } = writes!;
  assert.equal(unverified_writes, 0);
  // a few more writes can be lost while the cut is being made
  assert.ok(
    after_cut > 0 && lost_writes >= after_cut && lost_writes <= after_cut + 10,
    JSON.stringify(writes),
  );
});

test.concurrent('Patroni restarts a PostgreSQL that is killed alone, on a node that also leads its etcd in the second trial', async (context) => {
  const { data, run } = await hitPrimary(context, { kind: 'crash-server', rate: 20, trial: 2 });
  assert.ok(run.fault_confirmed, run.status_reason ?? '');
  assert.equal(run.store_leader, run.target_node);
  await withDataset(data, async (dataset) => {
    // The restart can be so quick that every request succeeds when it is tried again. So attempts are looked at, not requests.
    const turnedAway = await dataset.query(
      "FROM attempts JOIN load_times USING (run_id) WHERE outcome <> 'ok' AND intended_ns > fault_ns",
    );
    assert.ok(turnedAway.length > 0, 'the client noticed that the server was gone');
    const [impact] = (await impactByRun(dataset)).values();
    const { recovered, failover_s, lost_writes } = impact!;
    assert.deepEqual([recovered, failover_s, lost_writes], [true, null, 0]);
  });
});
