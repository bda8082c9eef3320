import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { parse } from 'yaml';
import { madeUpClient } from '../../test/helpers/data/made-up-client.js';
import { ingestInto } from '../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder, writeCapture } from '../../test/helpers/data/made-up-runs.js';
import { packagePath } from '../common/paths.js';
import { readDataPackage } from '../dataset/datapackage.js';
import { openDuck, runSql } from '../dataset/duck.js';
import { TABLES } from '../dataset/schema.js';
import { copyForSharing } from './copy-for-sharing.js';
import { dictionary, packedDictionary } from './dictionary.js';

test('data/README.md describes the current tables', () => {
  const stored = readFileSync(packagePath('data/README.md'), 'utf8');
  assert.equal(stored, dictionary(), 'update it with: npm run readme');
});

test('the dictionary of a package has every column', () => {
  const text = packedDictionary(Object.values(TABLES).map(({ name, file }) => ({ name, path: file })));
  for (const { name, columns } of Object.values(TABLES)) {
    assert.ok(text.includes(`## ${name}\n`));
    for (const column of columns)
      assert.ok(
        text.includes(`| \`${column.name}\` | ${column.type}${column.optional ? '?' : ''} |`),
        column.name,
      );
  }
});

test('the inputs of other tables are only in the dictionary of a package that has their files', () => {
  assert.doesNotMatch(dictionary(), /^## (recovery|service_levels|timelines|latency_heat|run_totals)$/m);
  assert.match(packedDictionary([{ name: 'recovery', path: 'results/recovery.csv' }]), /^## recovery$/m);
});

test('the example for DuckDB works with each kind of dataset', async (context) => {
  for (const [name, capture] of Object.entries({ benchmark: {}, client: madeUpClient() })) {
    const folder = temporaryFolder(context);
    writeCapture(join(folder, 'in', name), capture);
    await ingestInto(folder, join(folder, 'data'));
    const data = join(folder, 'sent');
    await copyForSharing(join(folder, 'data'), data);
    const { resources } = await readDataPackage(data);
    const [, sql = ''] = /```sql\n(.*?)```/s.exec(packedDictionary(resources)) ?? [];
    const duck = await openDuck();
    context.onTestFinished(() => duck.close());
    const rows = await runSql<{ mean_ms: number }>(duck, sql.replace(/'(\w+\.csv)'/g, `'${data}/$1'`));
    assert.ok(rows.length > 0 && rows.every((row) => row.mean_ms > 0), name);
  }
});

test('requests that no sheet holds are described as Parquet', () => {
  const text = packedDictionary([{ name: 'requests', path: 'requests.parquet' }]);
  assert.match(text, /`requests\.parquet`: a row is/);
  assert.doesNotMatch(text, /requests\.csv/);
});

test('CITATION.cff and package.json agree', () => {
  const citation = parse(readFileSync(packagePath('CITATION.cff'), 'utf8'));
  const { version, name, license } = JSON.parse(readFileSync(packagePath('package.json'), 'utf8'));
  assert.deepEqual([citation.version, citation.title, citation.license], [version, name, license]);
  assert.ok(citation.authors.length > 0);
});

test('the guide’s BibTeX entry describes the included study', () => {
  const guide = readFileSync(packagePath('docs/datasets.md'), 'utf8');
  const study = JSON.parse(readFileSync(packagePath('data/shipped/study/datapackage.json'), 'utf8'));
  for (const field of [
    study.contributors[0].title,
    study.title,
    study.created.slice(0, 4),
    `version ${study.version}`,
  ])
    assert.ok(guide.includes(`${field}}`), field);
});
