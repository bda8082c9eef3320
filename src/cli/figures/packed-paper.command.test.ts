import assert from 'node:assert/strict';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { afterFile } from '../../../test/helpers/after-file.js';
import { PAPER, PAPER_START, paperFolder } from '../../../test/helpers/data/paper-runs.js';

const { cwd, draw, read, run, write } = paperFolder(afterFile);
await run('ingest', 'results.csv', '--out', 'dataset');
await draw(`# a private remark\n${PAPER}`);
await run('dataset', 'pack', 'dataset', 'paper.tar', '--paper', 'paper.yml');
await run('dataset', 'unpack', 'paper.tar', '--out', 'received');

test('the command in the README of a package writes the files of the author', async () => {
  assert.match(read('received/README.md'), /npm run figures -- --paper DIR\/paper.yml/);
  assert.doesNotMatch(read('received/paper.yml'), /private|results.csv/);
  const { exitCode, all } = await run('figures', '--paper', 'received/paper.yml');
  assert.equal(exitCode, 0, all);
  const files = readdirSync(join(cwd, 'figs')).filter((file) => !file.startsWith('.'));
  assert.ok(files.includes('own.pdf'));
  const bytesOf = (folder: string, file: string) => readFileSync(join(cwd, folder, file));
  for (const file of files) assert.ok(bytesOf('figs', file).equals(bytesOf('received/figs', file)), file);
});

test.for([
  ['figures: { mine: { figure: mine.ts } }', /mine cannot be packed: it needs the code in mine.ts/],
  ['figures: { old: { figure: old.vl.json, caption: Old. } }', /old cannot be packed: .* saved plot/],
  [
    'numbers: { theirs: { sql: select count(*) from runs, data: data/shipped/2022, where: null }, ours: select count(*) from runs }',
    /theirs cannot be packed: its data gives other results/,
  ],
] as const)('a paper with %s is not packed', async ([entries, message]) => {
  write('other.yml', PAPER_START + entries);
  assert.match((await run('dataset', 'pack', 'dataset', 'other.tar', '--paper', 'other.yml')).all, message);
  assert.equal(existsSync(join(cwd, 'other.tar')), false);
});

test.for([
  ['out: ../elsewhere\nnumbers: { n: { sql: select 1, data: . } }', /out: it writes to elsewhere/],
  ['figures: { mine: { figure: mine.ts, data: . } }', /mine: it needs the code in mine.ts/],
  ['numbers: { n: { sql: select 1, data: ../dataset } }', /n: it reads dataset/],
  [`numbers: { n: { sql: select 1, query: "from '../results.csv'" } }`, /n: it does not use the dataset/],
  ['figures: { baseline: { data: ., font: ../font.ttf } }', /baseline: it reads font.ttf/],
  [
    `numbers: { n: { sql: select 1, data: ., where: "exists (from 'results.csv')" } }`,
    /n: --where: it can only read the tables/,
  ],
] as const)('a received paper with %s is refused', async ([text, message]) => {
  write('received/paper.yml', text);
  const { exitCode, all } = await run('figures', '--paper', 'received/paper.yml');
  assert.match(all, message);
  assert.equal(exitCode, 1);
});
