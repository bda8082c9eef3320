import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { ingestInto, madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../../test/helpers/data/made-up-runs.js';
import { releasedColumns } from '../../test/helpers/data/released-columns.js';
import { assertUserError } from '../../test/helpers/rejects.js';
import { EARLIER_RELEASES } from '../compat/earlier-releases.js';
import { withDataset } from '../open/dataset.js';
import { pack } from './pack.js';
import { unpack } from './unpack.js';

/** The files that 0.2.0 allows beside the resources. */
const OTHER_FILES =
  'CITATION.cff DICTIONARY.md LICENSE README.md SHA256SUMS croissant.json datapackage.json results ro-crate-metadata.json';

const packFor020 = (data: string, file: string) =>
  pack(
    data,
    file,
    async () => '# A dataset\n',
    async () => '<!doctype html>',
    { release: '0.2.0' },
  );

test('a package for 0.2.0 has only files that it knows, and its page lies beside it', async (context) => {
  const { folder, data } = await madeUpDataset(context);
  const theirs = join(folder, 'theirs');
  await packFor020(data, join(folder, 'a.tar.gz'));
  assert.equal(readFileSync(join(folder, 'a.html'), 'utf8'), '<!doctype html>');
  await assertUserError(packFor020(data, join(folder, 'a.tar')), /a\.html exists/);

  const { resources } = await unpack(join(folder, 'a.tar.gz'), theirs);
  const unlisted = readdirSync(theirs).filter((file) => !resources.some(({ path }) => path === file));
  assert.equal(unlisted.sort().join(' '), OTHER_FILES);
  assert.doesNotMatch(readFileSync(join(theirs, 'README.md'), 'utf8'), /index\.html/);
});

test.for(EARLIER_RELEASES)(
  'a package for %s has exactly its columns, and still has the same results',
  async (release, context) => {
    const { folder, data } = await madeUpDataset(context);
    const theirs = join(folder, 'theirs');
    await pack(data, join(folder, 'a.tar'), async () => '# A dataset\n', undefined, { release });
    const { resources, format } = await unpack(join(folder, 'a.tar'), theirs);
    assert.equal(format, 2);
    const columnsOf = (path: string) => [...(releasedColumns(release, path)?.keys() ?? [])];
    for (const { path, schema } of resources.filter(({ path }) => releasedColumns(release, path))) {
      assert.deepEqual(
        schema?.fields.map(({ name }) => name),
        columnsOf(path),
        path,
      );
      if (path.endsWith('.csv'))
        assert.equal(readFileSync(join(theirs, path), 'utf8').split('\n')[0], columnsOf(path).join());
    }
    const rowsOf = (path: string) =>
      withDataset(path, (dataset) =>
        dataset.query(
          `FROM (SELECT "${columnsOf('runs.csv').join('", "')}" FROM runs) JOIN impact USING (run_id) ORDER BY run_id`,
        ),
      );
    assert.deepEqual(await rowsOf(theirs), await rowsOf(data));
  },
);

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
    await pack(join(folder, 'data'), join(folder, 'a.tar'), async () => '# A dataset\n', undefined, {
      release,
    });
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
