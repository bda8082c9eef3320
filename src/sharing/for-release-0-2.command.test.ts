import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { packagePath } from '../common/paths.js';
import { withDataset } from '../compat/open.js';
import { ingestInto, madeUpDataset } from '../tools/testing/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../tools/testing/made-up-runs.js';
import { assertUserError } from '../tools/testing/rejects.js';
import { pack } from './pack.js';
import { unpack } from './unpack.js';

/** The tables of release 0.2.0 with their columns, and the files that it allows beside the resources. */
const COLUMNS: Record<string, string> = JSON.parse(
  readFileSync(packagePath('src/tools/testing/fixtures/columns-0.2.0.json'), 'utf8'),
);
const OTHER_FILES =
  'CITATION.cff DICTIONARY.md LICENSE README.md SHA256SUMS croissant.json datapackage.json results ro-crate-metadata.json';

const packFor020 = (data: string, file: string) =>
  pack(
    data,
    file,
    async () => '# A dataset\n',
    async () => '<!doctype html>',
    '0.2.0',
  );

test('a package for 0.2.0 has only files and columns that it knows, and its page lies beside it', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  const theirs = join(folder, 'theirs');
  await packFor020(data, join(folder, 'a.tar.gz'));
  assert.equal(readFileSync(join(folder, 'a.html'), 'utf8'), '<!doctype html>');
  await assertUserError(packFor020(data, join(folder, 'a.tar')), /a\.html exists/);

  const { resources } = await unpack(join(folder, 'a.tar.gz'), theirs);
  const unlisted = readdirSync(theirs).filter((file) => !resources.some(({ path }) => path === file));
  assert.equal(unlisted.sort().join(' '), OTHER_FILES);
  assert.doesNotMatch(readFileSync(join(theirs, 'README.md'), 'utf8'), /index\.html/);
  // 0.2.0 only compares the checksum of a table that it does not know
  for (const { name, path, schema } of resources.filter(({ name }) => name in COLUMNS)) {
    assert.equal(schema!.fields.map((field) => field.name).join(' '), COLUMNS[name], name);
    if (path.endsWith('.csv'))
      assert.equal(
        readFileSync(join(theirs, path), 'utf8').split('\n')[0]!.replaceAll(',', ' '),
        COLUMNS[name],
      );
  }
  const runsOf = (path: string) =>
    withDataset(path, (one) =>
      one.query(`SELECT "${COLUMNS['runs']!.replaceAll(' ', '", "')}" FROM runs ORDER BY run_id`),
    );
  assert.deepEqual(await runsOf(theirs), await runsOf(data));
});

test.for(['0.2.0', '0.4.0'] as const)(
  'a package for %s leaves out the evidence that it does not know',
  async (release, context) => {
    const folder = temporaryFolder(context);
    const evidence = `fault_no,metric,node,before,during,threshold,unit
1,burner_cpu_time,burner1,,5,0.1,s
1,cpu_left,raft1,1.5,0.5,0,cores
`;
    const run = {
      fault: 'cpu-contention',
      target_role: 'leader',
      severity: 1,
      severity_unit: 'burners',
      inject_at_s: 0,
    };
    writeCapture(join(folder, 'in/hogs-1'), { run, evidence } as never);
    await ingestInto(folder, join(folder, 'data'));
    await pack(join(folder, 'data'), join(folder, 'a.tar'), async () => '# A dataset\n', undefined, release);
    await unpack(join(folder, 'a.tar'), join(folder, 'theirs'));
    const metricsOf = (name: string) =>
      withDataset(join(folder, name), async (one) =>
        (await one.query('SELECT metric FROM evidence')).flatMap(Object.values),
      );
    assert.deepEqual(await metricsOf('data'), ['burner_cpu_time', 'cpu_left']);
    assert.deepEqual(await metricsOf('theirs'), ['burner_cpu_time']);
  },
);

test('a run of a database that 0.2.0 does not know is refused', async (context) => {
  const folder = temporaryFolder(context);
  writeCapture(join(folder, 'in/baseline-1'), { run: { database: 'etcd-keepalive' } });
  await ingestInto(folder, join(folder, 'data'));
  await assertUserError(
    packFor020(join(folder, 'data'), join(folder, 'a.tar')),
    /database.*etcd-keepalive.*--for/s,
  );
  assert.ok(!existsSync(join(folder, 'a.tar')) && !existsSync(join(folder, 'a.html')));
});
