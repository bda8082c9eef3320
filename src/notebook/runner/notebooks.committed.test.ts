import assert from 'node:assert/strict';
import { basename } from 'node:path';
import { test } from 'vitest';
import { chooseNotebooks, runNotebook } from './run.js';

for (const path of chooseNotebooks([])) {
  const file = `notebooks/${basename(path)}`;
  test(`the outputs in ${file} are what the data give (mend with: npm run notebooks -- --write)`, async () => {
    const run = await runNotebook(path, { check: true });
    assert.equal(run.problem, undefined);
    assert.ok(!JSON.stringify(run.notebook).includes('left out, since'), 'a cell lacks its picture');
  });
}
