import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { literal, openDuck, readFilesSql, runSql } from './duck.js';
import { restrictFiles } from './flat.js';

test('folders with signs of a pattern in their names can be read, and no others are', async (context) => {
  const folder = temporaryFolder(context);
  const duck = await openDuck();
  context.onTestFinished(() => duck.close());
  const names = ['data [1]', 'data 1', 'data*', 'data?', '[', 'n=5', 'who=me', '{a,b}', "it's"];
  for (const name of names) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'a.csv'), `who,n\n"${name}",1\n`);
    const row = `(SELECT ${literal(name)} AS who, '1' AS n)`;
    await duck.connection.run(`COPY ${row} TO ${literal(join(folder, name, 'a.parquet'))}`);
  }
  for (const name of names) {
    for (const file of ['a.csv', 'a.parquet']) {
      const options = file.endsWith('csv') ? 'all_varchar = true, header = true' : '';
      const rows = await runSql(duck, `FROM ${readFilesSql(join(folder, name, file), options)}`);
      assert.deepEqual(rows, [{ who: name, n: '1' }], join(name, file));
    }
  }
});

test('the hours of an instant are those of UTC', async (context) => {
  const { TZ = '' } = process.env;
  context.onTestFinished(() => {
    process.env['TZ'] = TZ;
  });
  process.env['TZ'] = 'Asia/Tokyo';
  const duck = await openDuck();
  context.onTestFinished(() => duck.close());
  assert.deepEqual(await runSql(duck, "SELECT hour('2026-05-01T23:30:00Z'::TIMESTAMPTZ)::INT AS hour"), [
    { hour: 23 },
  ]);
});

test('a database that may read one folder reads no other, even if the name fits as a pattern', async (context) => {
  const folder = temporaryFolder(context);
  const duck = await openDuck();
  context.onTestFinished(() => duck.close());
  const rows = (name: string) =>
    runSql(duck, `FROM ${readFilesSql(join(folder, name, 'a.csv'), 'header = true, all_varchar = true')}`);
  for (const name of ['data [1]', 'data 1']) {
    mkdirSync(join(folder, name));
    writeFileSync(join(folder, name, 'a.csv'), `who\n${name}\n`);
  }
  await restrictFiles(duck, join(folder, 'data [1]'), []);
  assert.deepEqual(await rows('data [1]'), [{ who: 'data [1]' }]);
  await assert.rejects(rows('data 1'), /disabled by configuration/);
});
