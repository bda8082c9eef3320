import assert from 'node:assert/strict';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { withDataset } from '../../open/dataset.js';
import { allRuns } from '../../results/runs/run.js';
import { formatVersion } from '../labels.js';
import { setupTable } from '../tables/setup.js';
import { describeMachines } from './machines.js';
import { setupParagraph } from './paragraph.js';
import { describeSystems, systemSentence } from './systems.js';
import type { Run } from './values.js';
import { describeWorkloads, workloadSentence } from './workloads.js';

const studyRuns = await withDataset(packagePath('data/shipped/study'), allRuns);
const slicedRun = studyRuns.find((run) => run.workload === 'slices') ?? assert.fail();
const runWith = (columns: Partial<Run>): Run => ({ ...slicedRun, ...columns });

test('the crash runs of the included study have their own workload', () => {
  const workloads = describeWorkloads(studyRuns);
  assert.match(
    workloads['Workload 1'] ?? '',
    /workers; reads and writes measured separately; 10,000 keys, uniform distribution; 1,024-byte random values$/,
  );
  assert.match(
    workloads['Workload 2'] ?? '',
    /\(leader crash\): open loop, 8 workers, 1,000 requests\/s; 97.5% reads, 2.5% writes; 10 keys/,
  );
});

test.for(['read-mostly', { read: 19, write: 1 }])('a study with the mix %j is a mixed closed loop', (mix) => {
  const client_settings = JSON.stringify({ mix, rate: '50%', keys: 500, zipf: 0.99, value_bytes: 100 });
  assert.deepEqual(describeWorkloads([runWith({ workers: 64, client_settings })]), {
    Workload:
      'closed loop, 64 workers; 95% reads, 5% writes; 500 keys, Zipfian distribution (exponent 0.99); 100-byte values',
  });
});

test('merged campaigns keep their own values, and an import gets no defaults', () => {
  const runs = [
    runWith({ campaign: 'a' }),
    runWith({ campaign: 'b', node_settings: '{"count":5,"voters":5}' }),
    runWith({ campaign: 'c', source: 'imported', workload: 'own', workers: null }),
  ];
  assert.equal(describeSystems(runs)['Nodes'], '3 (a); 5, voters: 5 (b); not recorded (c)');
  assert.match(
    describeWorkloads(runs)['Workload 2'] ?? '',
    /^1 run of c .* workers not recorded; operation mix, keys and value size not recorded$/,
  );
});

test('the controller is not described as the machine of remote nodes', () => {
  const machine = describeMachines([runWith({ runtime: 'hosts' })], new Map());
  assert.match(machine['Host'] ?? '', /the controller/);
  assert.equal(machine['Swap'], 'not recorded');
});

test('the setup of a figure is running text', async () => {
  const paragraph = await withDataset(packagePath('data/shipped/study'), (data) =>
    setupParagraph(data, [slicedRun.run_id]),
  );
  const [system, machine, workload, ...others] = paragraph.split(/(?<=\.) /);
  assert.match(
    system ?? '',
    /^We measured dqlite \S+ \(Debian trixie\) on 3 nodes in containers .*go-dqlite/,
  );
  assert.match(
    machine ?? '',
    /^The experiments ran on a host with 2.CPUs, .*swap space was 1\.0 GiB and .* CPU set 0,1\.$/,
  );
  assert.match(workload ?? '', /^The workload was a closed loop with \d+ workers? \(.*10,000.keys/);
  assert.deepEqual(others, [
    'A trial measured 2 s of reads in interleaved slices of 96 ms.',
    'CPU limits had a period of 10 ms.',
  ]);
});

test('the setup has no slices for unbroken writes, and the default period for a scenario', async () => {
  const setupOf = (folder: string, runId: string) =>
    withDataset(packagePath(folder), (data) => setupParagraph(data, [runId]));
  assert.match(
    await setupOf('data/shipped/study', 'cpu-limit-leader-0.1-writes-w09-t1'),
    /measured 8\.9 s of writes\./,
  );
  assert.match(
    await setupOf('data/reference', 'cpu-limit-follower-0.05cpus-w07-t1'),
    /Each run lasted \d+ s\. CPU limits had a period of 100 ms/,
  );
});

test.for([
  ['severity', 'only writes; 10,000 keys'],
  ['study', 'reads and writes measured separately; 10,000 keys'],
] as const)('the paragraph and the table of shipped/%s say “%s”', ([name, expected]) =>
  withDataset(packagePath('data/shipped', name), async (data) => {
    assert.ok((await setupParagraph(data)).includes(expected));
    assert.ok(JSON.stringify(await setupTable.rows(data)).includes(expected));
  }),
);

test('five nodes of dqlite have three voters, unless the run chose more', () => {
  assert.match(systemSentence([runWith({ node_settings: '{"count":5}' })]), /5.nodes \(voters: 3\)/);
});

test('the sentences name settings of the nodes, and each workload', () => {
  assert.match(
    systemSentence([runWith({ node_settings: '{"count":5,"voters":5}' })]),
    /5.nodes \(voters: 5\)/,
  );
  assert.match(
    workloadSentence(studyRuns),
    /780.runs used a closed loop .*; 3.runs used an open loop with 8 workers at 1,000 requests\/s/,
  );
});

test('a version stands beside the name of its product', () => {
  const run = runWith({ database: 'postgres-sync', database_label: null, database_version: '17.12-0' });
  assert.equal(formatVersion(run), 'PostgreSQL 17.12 (synchronous)');
  assert.match(systemSentence([run]), /PostgreSQL 17\.12-0 \(synchronous, Debian trixie\)/);
});
