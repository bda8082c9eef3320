import assert from 'node:assert/strict';
import { test } from 'vitest';
import { discoverRuns } from '../../src/ingest/ingest.js';
import { writeFiles } from '../helpers/data/logs.js';

test('a table may have more trials than a function takes arguments', async (context) => {
  const rows = Array.from({ length: 130_000 }, (_, i) => `${i},${900 + (i % 7)}\n`);
  const paths = [writeFiles(context, { 'a.csv': `trial,tps\n${rows.join('')}` })];
  assert.equal((await discoverRuns({ paths })).runs.length, rows.length);
}, 120_000);
