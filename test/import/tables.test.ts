import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { parse } from 'yaml';
import { UserError } from '../../src/common/errors.js';
import { discoverRuns, type IngestOptions } from '../../src/ingest/ingest.js';
import { linesOfRun } from '../helpers/data/import-rows.js';
import { writeFiles } from '../helpers/data/logs.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';

interface Case {
  name: string;
  table?: string;
  folder?: Record<string, string>;
  options?: Partial<IngestOptions>;
  answers?: string[];
  runs?: string[];
  refusal?: string;
}

const CASES: Case[] = parse(readFileSync(join(import.meta.dirname, 'table-cases.yml'), 'utf8'));

const says = (text: string) => (error: Error) => {
  assert.ok(error instanceof UserError && error.message.includes(text), error.stack);
  return true;
};

for (const { name, table = '', folder, options = {}, answers = [], runs, refusal } of CASES)
  test(name, async (context) => {
    const path = folder
      ? writeFiles(context, folder)
      : join(writeFiles(context, { 'a.csv': table }), 'a.csv');
    let { columns } = options;
    const read = () => discoverRuns({ paths: [path], ...options, columns }, temporaryFolder(context));
    for (const answer of answers) {
      await assert.rejects(read(), says(`--columns ${answer}`));
      columns = columns ? `${columns},${answer}` : answer;
    }
    if (refusal) await assert.rejects(read(), says(refusal));
    else assert.deepEqual((await read()).runs.map(linesOfRun), runs);
  });

test('a table keeps its parameters, further results and trial numbers', async (context) => {
  const table = 'batch,trial,tps,cpu_pct,stddev,host\n10,6,90,"61,5",2,a\n10,7,91,63%,3,b\n';
  const paths = [writeFiles(context, { 'a.csv': table })];
  await assert.rejects(discoverRuns({ paths }), says('some runs differ only in host'));
  const { runs } = await discoverRuns({ paths, columns: 'parameters=batch' });
  assert.deepEqual(
    runs.map(({ parameters, told, furtherResults = [] }) => [
      parameters,
      told?.trial,
      furtherResults.map(({ name, value }) => `${name}=${value}`).join(),
    ]),
    [
      [{ batch: '10' }, 6, 'cpu_pct=61.5,stddev=2'],
      [{ batch: '10' }, 7, 'cpu_pct=63,stddev=3'],
    ],
  );
});

test('a change of the fault is found far below the first rows', async (context) => {
  const rows = Array.from({ length: 4001 }, (_, i) => `${i},${i === 4000 ? 'crash' : ''},${i % 7}\n`);
  const paths = [writeFiles(context, { 'a.csv': `t,fault,tps\n${rows.join('')}` })];
  await assert.rejects(discoverRuns({ paths }), says('fault changes in line 4002'));
});
