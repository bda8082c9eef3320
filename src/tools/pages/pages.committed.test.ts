import assert from 'node:assert/strict';
import { test } from 'vitest';
import { pagesFromData } from './readme.js';

test('the tables and numbers in pages are those of the data (mend with: npm run readme)', async () => {
  for (const { path, before, after } of await pagesFromData()) assert.equal(before, after, path);
});
