import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { madeUpDataset } from '../../test/helpers/data/made-up-dataset.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { assertTells } from '../../test/helpers/facts.js';
import { runCli } from '../../test/helpers/run-cli.js';
import { duckdb } from './bundled/duckdb.js';
import { fileErrorMessage } from './file-errors.js';
import { writeFileWhole } from './files.js';
import { packagePath } from './paths.js';

const said = async (action: () => unknown) => {
  try {
    await action();
  } catch (error) {
    return fileErrorMessage(error);
  }
  return assert.fail('it was not refused');
};

// not even root can make files in /sys
test('an error names the file or folder that cannot be read or written, and the reason', async (context) => {
  const { data } = await madeUpDataset(context);
  const args = ['dataset', 'pack', data, '/sys/x.tar'];
  const { stderr } = await runCli(args);
  assert.match(stderr, /^error: cannot write to \/sys: (permission denied|its file system is read-only)$/);
  assert.match((await said(() => writeFileWhole('/sys/a/b.csv', '')))!, /^cannot write to \/sys: /);
  const folder = temporaryFolder(context);
  const [missing, deeper] = [join(folder, 'a'), join(folder, 'a/b')];
  const none = 'there is no such file or folder';
  assert.equal(await said(() => readFileSync(missing)), `cannot read ${missing}: ${none}`);
  assert.equal(await said(() => writeFileSync(deeper, '')), `cannot write to ${missing}: ${none}`);
  assert.equal(await said(() => execa('no-such-program')), undefined);
  assert.equal(fileErrorMessage(new TypeError('of the code')), undefined);
});

test('DuckDB’s error for a full disk is recognised', async () => {
  const connection = await (await duckdb.DuckDBInstance.create(':memory:')).connect();
  const copy = () => connection.run("copy (select 1) to '/dev/full' (format csv)");
  assertTells(await said(copy), 'write', '/dev/full', 'no space');
});

test('the error for a new folder on a read-only disk says that the disk is read-only', async (context) => {
  const folder = temporaryFolder(context);
  const make = `
    import { mkdirSync } from 'node:fs';
    import { fileErrorMessage } from ${JSON.stringify(packagePath('dist/src/common/file-errors.js'))};
    try { mkdirSync('${folder}/a/b', { recursive: true }); } catch (error) { console.log(fileErrorMessage(error)); }`;
  const mounted = `mount -t tmpfs -o ro none '${folder}' && exec "$0" --input-type=module --eval "$1"`;
  const args = ['--map-root-user', '--mount', 'sh', '-c', mounted, process.execPath, make];
  const { failed, stdout } = await execa('unshare', args, { reject: false });
  if (failed) return context.skip('nobody may mount here');
  assertTells(stdout, 'write', folder, 'read-only');
});
