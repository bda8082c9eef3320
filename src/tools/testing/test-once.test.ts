import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { packagePath } from '../../common/paths.js';
import { RERUN_ENV, runUnlessPassed } from './test-once.js';

test('what passed is checked again with other data, with other code, or where that is asked for', async (context) => {
  mkdirSync(packagePath('.cache'), { recursive: true });
  const folder = mkdtempSync(packagePath('.cache/once-'));
  const name = basename(folder);
  const again = process.env[RERUN_ENV];
  delete process.env[RERUN_ENV];
  context.after(() => {
    if (again) process.env[RERUN_ENV] = again;
    for (const path of [folder, packagePath('.cache/passed', name)])
      rmSync(path, { recursive: true, force: true });
  });
  const write = (file: string, text: string) => writeFileSync(join(folder, file), text);
  write('rows.csv', 'a\n1\n');
  write('one.js', 'export const one = 1;');
  write('code.js', "import { one } from './one.js'; console.log(one);");
  const depends = { code: [pathToFileURL(join(folder, 'code.js')).href], files: [`.cache/${name}`] };
  const onlyCode = { ...depends, files: [] };
  const isDone = (on = depends) => runUnlessPassed(name, on, async () => {});

  await assert.rejects(
    runUnlessPassed(name, depends, async () => assert.fail('wrong')),
    /wrong/,
  );
  assert.deepEqual([await isDone(), await isDone()], [true, false]);
  write('rows.csv', 'a\n2\n');
  assert.deepEqual([await isDone(), await isDone()], [true, false]);
  assert.deepEqual([await isDone(onlyCode), await isDone(onlyCode)], [true, false]);
  write('one.js', '/** The first. */ export const one = 1;');
  assert.equal(await isDone(onlyCode), false);
  write('one.js', 'export const one = 2;');
  assert.equal(await isDone(onlyCode), true);
  process.env[RERUN_ENV] = 'yes';
  assert.equal(await isDone(onlyCode), true);
  delete process.env[RERUN_ENV];
});
