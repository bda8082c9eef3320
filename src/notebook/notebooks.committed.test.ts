import assert from 'node:assert/strict';
import { basename } from 'node:path';
import { testOnce } from '../tools/testing/test-once.js';
import { chooseNotebooks, runNotebook } from './run.js';

const code = [import.meta.url, import.meta.resolve('./execute.js'), import.meta.resolve('../index.js')];
const DATA = ['data/reference', 'data/faults', 'data/shipped/example', 'data/published-2022.csv'];

for (const path of chooseNotebooks([])) {
  const file = `notebooks/${basename(path)}`;
  testOnce(
    `the outputs in ${file} are what the data give (mend with: npm run notebooks -- --write)`,
    { code, files: [file, ...DATA] },
    async () => {
      const run = await runNotebook(path, { check: true });
      assert.equal(run.problem, undefined);
    },
  );
}
