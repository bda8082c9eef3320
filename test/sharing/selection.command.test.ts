import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'vitest';
import { openDataset } from '../../src/notebook/data/data.js';
import { afterFile } from '../helpers/after-file.js';
import { paperFolder } from '../helpers/data/paper-runs.js';

const { cwd, read, run, write } = paperFolder(afterFile);
await run('ingest', 'results.csv', '--out', 'dataset');
const QUERY =
  "select system as database, clients as workers, throughput as throughput_per_s from 'results.csv' where fault = 'none' and batch = 1";
const SOURCES = [
  ['--data', 'results.csv'],
  ['--data', 'dataset'],
  ['--query', QUERY],
];

test.for(SOURCES)('--where, --workers and --database choose runs beside %s', async (source) => {
  const ratesOf = async (...options: string[]) => {
    const { stdout, all } = await run('summary', ...source, ...options, '--format', 'json');
    assert.ok(stdout, all);
    return JSON.parse(stdout)
      .map(({ throughput_per_s }: { throughput_per_s: number }) => throughput_per_s)
      .sort();
  };
  assert.deepEqual(await ratesOf('--workers', '8', '--database', 'Raft'), [200, 210, 250]);
  assert.deepEqual(await ratesOf('--where', "workers = 8 and database = 'EPaxos'"), [140, 150, 190]);
  assert.match(
    (await run('summary', ...source, '--workers', '7')).all,
    /no run has 7 workers\nThere are: 8, 32/,
  );
  assert.match((await run('summary', ...source, '--database', 'Paxos')).all, /unknown database: Paxos/);
});

test('figures and the report have only the chosen runs', async () => {
  const options = ['--data', 'dataset', '--where', "database <> 'EPaxos'"];
  await run('figures', ...options, '--only', 'leader-throughput', '--out', 'figs');
  await run('report', ...options, '--out', 'report.html');
  for (const file of ['figs/leader-throughput.svg', 'report.html']) {
    assert.match(read(file), /Raft/);
    assert.doesNotMatch(read(file), /EPaxos/);
  }
});

test.for(['results.csv', 'dataset'])(
  'openDataset chooses the runs of %s in every table',
  async (name, context) => {
    const data = await openDataset(join(cwd, name), { where: 'batch = 9', workers: 32 });
    context.onTestFinished(() => data.close());
    assert.deepEqual(await data.query('select count(*)::int as runs from run_totals'), [{ runs: 9 }]);
  },
);

test('a condition that loses a baseline, or leaves out nothing, is reported', async () => {
  const stderrOf = async (where: string) =>
    (await run('summary', '--data', 'dataset', '--where', where)).stderr;
  assert.match(await stderrOf("fault = 'flood'"), /faults without their baseline/);
  assert.match(await stderrOf("database <> 'Paxos'"), /--where leaves out no run/);
});

test('ingest refuses an option that its file overrides', async () => {
  assert.match(
    (await run('ingest', 'results.csv', '--workers', '8', '--out', 'other')).all,
    /--workers is for runs that do not state it/,
  );
});

test('--workers describes the runs that lack them, and then leaves out none', async () => {
  write('blank.csv', 'system,clients,throughput\nRaft,8,100\nOurs,,200\n');
  const { stdout } = await run('summary', '--data', 'blank.csv', '--workers', '16');
  assert.match(stdout, /Raft, 8 workers.*Ours, 16 workers/s);
});

test('a failed run is chosen by its parameters', async () => {
  assert.match(
    (await run('summary', '--data', 'dataset', '--where', 'batch = 1')).stdout,
    /^1 of 28 runs failed/,
  );
});

test('a condition on the command line may read a file, and its figures have a folder of their own', async () => {
  write('keep.csv', 'name\nRaft\n');
  await run(
    'figures',
    '--data',
    'dataset',
    '--where',
    "database in (from 'keep.csv')",
    '--only',
    'leader-throughput',
  );
  assert.doesNotMatch(read('figures/dataset/selected/leader-throughput.svg'), /EPaxos/);
});
