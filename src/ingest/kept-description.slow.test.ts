import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { madeUpClient } from '../../test/helpers/data/made-up-client.js';
import { type MadeUpCapture, temporaryFolder, writeCapture } from '../../test/helpers/data/made-up-runs.js';
import { readDataPackage } from '../dataset/datapackage.js';
import { changeDescription } from '../sharing/describe.js';
import { pack } from '../sharing/pack.js';
import { upgrade } from '../sharing/rewrite/upgrade.js';
import { ingest } from './ingest.js';

const ROWS = ['ours,none,1,1000', 'ours,none,2,1010', 'ours,crash,1,500', 'ours,crash,2,900'];
const DESCRIPTION = {
  title: 'Crashes',
  summary: 'It halves.',
  by: ['A. Author'],
  license: 'CC0-1.0',
  dataVersion: '1.2.3',
  doi: '10.1234/5',
};

function workplace(context: TestContext) {
  const folder = temporaryFolder(context);
  const [table, out] = [join(folder, 'runs.csv'), join(folder, 'mine')];
  const ingestRows = async (rows: readonly string[], options = {}) => {
    writeFileSync(table, ['system,fault,trial,ops_per_sec', ...rows].join('\n'));
    const { notes } = await ingest({ paths: [table], out, ...options });
    return { ...(await readDataPackage(out)), said: notes.map(({ note }) => note).join('\n') };
  };
  return { folder, out, ingestRows };
}

test.for([
  [ROWS.slice(1), '1 run removed'],
  [[...ROWS, 'ours,crash,3,1', 'ours,crash,4,1'], '2 runs added'],
  [ROWS.with(0, 'ours,none,1,1001'), '1 run changed'],
] as const)(
  'a correction keeps the description, and raises the version: %j',
  async ([rows, change], context) => {
    const { out, ingestRows } = workplace(context);
    await ingestRows(ROWS);
    await changeDescription(out, DESCRIPTION);
    const { title, summary, contributors, licenses, version, id, said } = await ingestRows(rows, {
      force: true,
    });
    assert.deepEqual(
      [title, summary, contributors[0]?.title, licenses[0]?.name, version, id],
      ['Crashes', 'It halves.', 'A. Author', 'CC0-1.0', '1.3.0', undefined],
    );
    assert.match(
      said,
      new RegExp(`version 1.2.3 to 1.3.0: ${change}\\. .*10.1234/5 names the earlier version`),
    );
    await upgrade(out);
    assert.deepEqual((await readDataPackage(out)).changes, [`1.2.3 to 1.3.0: ${change}`]);
  },
);

test('the same runs keep the version and the DOI, and an option replaces what it names', async (context) => {
  const { out, ingestRows } = workplace(context);
  await ingestRows(ROWS);
  await changeDescription(out, DESCRIPTION);
  const { title, contributors, version, id, said } = await ingestRows(ROWS.toReversed(), { title: 'New' });
  assert.deepEqual(
    [title, contributors.length, version, id],
    ['New', 1, '1.2.3', 'https://doi.org/10.1234/5'],
  );
  assert.doesNotMatch(said, /version/);
});

test.for([
  [ROWS.slice(1), '1 run removed'],
  [ROWS.with(0, 'ours,none,1,1001'), '1 run changed'],
  [['redis,none,1,50'], '3 runs removed, 1 run changed'],
] as const)('runs are only removed or changed with --force: %j', async ([rows, losses], context) => {
  const { out, ingestRows } = workplace(context);
  await ingestRows(ROWS);
  const before = readFileSync(join(out, 'run_totals.csv'));
  await assert.rejects(ingestRows(rows), new RegExp(`\\(${losses}\\).*--force`, 's'));
  assert.deepEqual(readFileSync(join(out, 'run_totals.csv')), before);
});

test('runs may be added, even if a column then tells them apart', async (context) => {
  const { folder, out } = workplace(context);
  const table = join(folder, 'batches.csv');
  const rows = ['10,on,900', '20,on,1500', '20,off,700'];
  for (const count of [1, 2, 3]) {
    writeFileSync(table, ['batch,cache,ops_per_sec', ...rows.slice(0, count)].join('\n'));
    await ingest({ paths: [table], out, columns: 'parameters=batch+cache' });
  }
  assert.equal((await readDataPackage(out)).version, '1.2.0');
});

test('other data does not get the description', async (context) => {
  const { out, ingestRows } = workplace(context);
  await ingestRows(ROWS);
  writeFileSync(join(out, 'README.md'), '# Crashes');
  await changeDescription(out, DESCRIPTION);
  const { title, summary, contributors, licenses, version, id, said } = await ingestRows(
    ['redis,none,1,50'],
    { force: true },
  );
  assert.deepEqual(
    [title, summary, contributors, licenses, version, id],
    ['redis under load: mine', undefined, [], [], '1.0.0', undefined],
  );
  assert.match(said, /no run of “Crashes” is left/);
  assert.deepEqual(
    readdirSync(out).filter((name) => name.startsWith('README')),
    ['README.md.bak'],
  );
});

test('a renamed log is no change', async (context) => {
  const { folder, out } = workplace(context);
  const log = ['sent_s,latency_ms', ...Array.from({ length: 20 }, (_, second) => `${second},2`)].join('\n');
  for (const name of ['req.csv', 'req-final.csv']) writeFileSync(join(folder, name), log);
  await ingest({ paths: [join(folder, 'req.csv')], out });
  await changeDescription(out, DESCRIPTION);
  await ingest({ paths: [join(folder, 'req-final.csv')], out });
  const { version, id } = await readDataPackage(out);
  assert.deepEqual([version, id], ['1.2.3', 'https://doi.org/10.1234/5']);
});

test.for([
  [undefined, 'warm'],
  ['cold', 'warm'],
  ['cold', undefined],
])('the scenario %s only becomes %s with --force', async ([before, after], context) => {
  const { folder, out } = workplace(context);
  const log = join(folder, 'req.csv');
  writeFileSync(log, 'sent_s,latency_ms\n0,2\n1,2\n2,2');
  await ingest({ paths: [log], out, scenario: before });
  await ingest({ paths: [log], out, scenario: before });
  await assert.rejects(ingest({ paths: [log], out, scenario: after }), /1 run changed/);
});

test('runs may be added, even if the name of their scenario then grows', async (context) => {
  const { folder, out } = workplace(context);
  const table = join(folder, 'losses.csv');
  const rows = ['none,,,900', 'flood,leader,10,500', 'flood,leader,20,300'];
  for (const count of [2, 3]) {
    writeFileSync(table, ['fault,role,senders,ops_per_sec', ...rows.slice(0, count)].join('\n'));
    await ingest({ paths: [table], out, columns: 'parameters=senders' });
  }
  assert.match(readFileSync(join(out, 'runs.csv'), 'utf8'), /flood-leader, senders 10/);
});

const withEvent = (detail: string) => madeUpClient({ events: [{ atS: 1, event: 'leader_changed', detail }] });
const withEvidence = (during: number) => ({
  evidence: `metric,node,before,during,threshold,unit\nmemory_limit_hits,raft1,0,${during},1,count\n`,
});

test.for<[string, MadeUpCapture, MadeUpCapture]>([
  ['events', withEvent('raft2'), withEvent('raft3')],
  ['evidence', withEvidence(10), withEvidence(20)],
  ['samples', {}, { samples: [] }],
])('a run whose %s differ has changed', async ([, before, after], context) => {
  const { folder, out } = workplace(context);
  const capture = join(folder, 'run');
  writeCapture(capture, before);
  await ingest({ paths: [capture], out });
  await ingest({ paths: [capture], out });
  writeCapture(capture, after);
  await assert.rejects(ingest({ paths: [capture], out }), /1 run changed/);
});

test('two logs that swap their names have changed', async (context) => {
  const { folder, out } = workplace(context);
  const paths = [join(folder, 'old.csv'), join(folder, 'new.csv')];
  const ingestLogs = (latencies: number[]) => {
    for (const [index, path] of paths.entries())
      writeFileSync(
        path,
        [
          'sent_s,latency_ms',
          ...Array.from({ length: 20 }, (_, second) => `${second},${latencies[index]}`),
        ].join('\n'),
      );
    return ingest({ paths, out });
  };
  await ingestLogs([2, 20]);
  await assert.rejects(ingestLogs([20, 2]), /2 runs changed/);
});

test('a description that cannot be read stops the ingest', async (context) => {
  const { out, ingestRows } = workplace(context);
  await ingestRows(ROWS);
  const path = join(out, 'datapackage.json');
  const edited = readFileSync(path, 'utf8').replace('"1.0.0"', '2');
  writeFileSync(path, edited);
  await assert.rejects(ingestRows(ROWS, { force: true }), /version.*Correct that file/s);
  assert.equal(readFileSync(path, 'utf8'), edited);
});

test('a title that nobody chose follows the runs', async (context) => {
  const { ingestRows } = workplace(context);
  await ingestRows(ROWS);
  assert.equal((await ingestRows([...ROWS, 'theirs,none,1,5'])).title, 'ours and theirs under faults: mine');
});

test('a package of runs without dates gets that of today, once', async (context) => {
  const { folder, out, ingestRows } = workplace(context);
  await ingestRows(ROWS);
  const startMs = Date.now();
  const packed = async (name: string) => {
    await pack(out, join(folder, name), async () => 'Notes');
    return readFileSync(join(folder, name));
  };
  const first = await packed('a.tar');
  const { created } = await readDataPackage(out);
  assert.ok(Math.abs(Date.parse(created) - startMs) < 86_400_000 + 60_000, created);
  assert.ok(first.includes(`"datePublished": "${created.slice(0, 10)}"`));
  await upgrade(out);
  assert.equal((await ingestRows(ROWS)).created, created);
  assert.ok(first.equals(await packed('b.tar')));
});

test('a log that is read in another way has changed, and one that grows has only its new run', async (context) => {
  const { folder, out } = workplace(context);
  const log = join(folder, 'log.csv');
  const changesAfter = async (trials: number, latency: string) => {
    const rows = Array.from(
      { length: trials * 20 },
      (_, i) => `${Math.floor(i / 20)},${i % 20},1,${i < 20 || i % 20 === 19 ? 1 : 2}`,
    );
    writeFileSync(log, ['trial,start_s,service_ms,total_ms', ...rows].join('\n'));
    await ingest({
      paths: [log],
      out,
      force: true,
      query: `select trial, start_s as sent_s, ${latency} as latency_ms from data`,
    });
    return (await readDataPackage(out)).changes;
  };
  await changesAfter(2, 'service_ms');
  assert.equal(await changesAfter(2, 'service_ms'), undefined);
  await changesAfter(2, 'total_ms');
  assert.deepEqual(await changesAfter(3, 'total_ms'), [
    '1.0.0 to 1.1.0: 1 run changed',
    '1.1.0 to 1.2.0: 1 run added',
  ]);
});

test('packing does not change a dataset that came as a package', async (context) => {
  const { folder, out, ingestRows } = workplace(context);
  await ingestRows(ROWS);
  writeFileSync(join(out, 'SHA256SUMS'), '');
  const before = readFileSync(join(out, 'datapackage.json'), 'utf8');
  await pack(out, join(folder, 'a.tar'), async () => 'Notes');
  assert.equal(readFileSync(join(out, 'datapackage.json'), 'utf8'), before);
  assert.match(readFileSync(join(folder, 'a.tar'), 'latin1'), /"datePublished": "20/);
});
