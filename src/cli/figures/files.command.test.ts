import assert from 'node:assert/strict';
import { cpSync, existsSync, linkSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import {
  contentsByPath,
  temporaryFolder,
  writeOutputFiles,
} from '../../../test/helpers/data/made-up-runs.js';
import { assertTells } from '../../../test/helpers/facts.js';
import { runCli } from '../../../test/helpers/run-cli.js';

const ALL = '--data runs.csv --out out';
const ONLY = `${ALL} --only leader-throughput`;
const PAPER = '--paper paper.yml';
const LIST = '.figure-cache.json';
const PDF = 'leader-throughput.pdf';
const FAULTS_OF_TWO_PAGES = 30;

function workspace(context: TestContext) {
  const cwd = temporaryFolder(context);
  const at = (file: string) => join(cwd, 'out', file);
  const measure = (throughput: number, faults = 1) => {
    const rows = ['read', 'write'].flatMap((kind) => [
      `none,,,${kind},4000`,
      ...Array.from({ length: faults }, (_, i) => `fault-${i + 1},leader,,${kind},${throughput}`),
    ]);
    writeFileSync(join(cwd, 'runs.csv'), `fault,role,severity,kind,throughput\n${rows.join('\n')}\n`);
  };
  const figures = async (options: string, status = 0) => {
    const { exitCode, all } = await runCli(['figures', ...options.split(' ')], { cwd });
    assert.equal(exitCode, status, all);
    return all;
  };
  writeFileSync(join(cwd, 'paper.yml'), 'out: out\nfigures: { leader-throughput: { data: runs.csv } }');
  measure(3000);
  return {
    at,
    measure,
    figures,
    read: (file: string) => readFileSync(at(file), 'utf8'),
    filesWith: (part: string) =>
      readdirSync(at('.'))
        .filter((file) => file.includes(part))
        .sort(),
  };
}

test.for([
  [ALL, ['captions.json', 'captions.tex', 'index.html', 'leader-throughput.csv', PDF]],
  [PAPER, ['captions.tex', 'index.html', 'leader-throughput.csv']],
] as const)('%s backs up the user’s files, but not its own', async ([options, files], context) => {
  const { at, measure, figures, read, filesWith } = workspace(context);
  writeOutputFiles(at('.'), Object.fromEntries(files.map((file) => [file, `my ${file}`])));
  const backups = files.map((file) => `${file}.bak`);
  assert.deepEqual((await figures(options)).match(/\S+\.bak/g)?.sort(), backups);
  measure(1000);
  await figures(options);
  assert.deepEqual(filesWith('.bak'), backups);
  for (const file of files) assert.equal(read(`${file}.bak`), `my ${file}`);
});

test('each edit gets its own backup, also with --spec', async (context) => {
  const { at, figures, read } = workspace(context);
  await figures(ONLY);
  writeFileSync(at(PDF), 'first');
  await figures(ONLY);
  writeFileSync(at(PDF), 'second');
  await figures('--spec out/leader-throughput.vl.json');
  assert.deepEqual([read(`${PDF}.bak`), read(`${PDF}.2.bak`)], ['first', 'second']);
});

test('in a folder without the list, every file that changes is backed up', async (context) => {
  const { at, measure, figures, read, filesWith } = workspace(context);
  await figures(ONLY);
  rmSync(at(LIST));
  writeFileSync(at(PDF), 'mine');
  measure(1000);
  await figures(ONLY);
  assert.equal(read(`${PDF}.bak`), 'mine');
  assert.deepEqual(filesWith('.svg'), ['leader-throughput.svg', 'leader-throughput.svg.bak']);
});

test('a listed file under an unknown name stays as it is, even if it is a link to a figure', async (context) => {
  const { at, measure, figures, read, filesWith } = workspace(context);
  await figures(ALL);
  const before = read(PDF);
  linkSync(at(PDF), at('impact.pdf'));
  const list = JSON.parse(read(LIST));
  list.impact = { checksums: { 'impact.pdf': list['leader-throughput'].checksums[PDF] }, isLink: true };
  writeFileSync(at(LIST), JSON.stringify(list));
  measure(1000);
  await figures(ALL);
  await figures(`${ALL} --check`);
  assert.notEqual(read(PDF), before);
  assert.equal(read('impact.pdf'), before);
  assert.deepEqual(filesWith('.bak'), []);
});

test('drawing all figures forgets an unknown figure that was left out', async (context) => {
  const { at, figures, read } = workspace(context);
  const entry = {
    name: 'gone',
    order: 1,
    title: 'Gone',
    question: 'Why?',
    files: [],
    missing: 'no such runs',
  };
  writeOutputFiles(at('.'), { 'captions.json': JSON.stringify([entry]) });
  await figures(ALL);
  assert.doesNotMatch(read('index.html'), /no such runs/);
});

test('an outdated second page is removed, even if the list lacks it', async (context) => {
  const { at, measure, figures, filesWith } = workspace(context);
  measure(3000, FAULTS_OF_TWO_PAGES);
  await figures(PAPER);
  assert.equal(filesWith('part2').length, 4);
  writeFileSync(at('leader-throughput-part2.svg'), 'edited');
  measure(1000);
  await figures(PAPER);
  assert.deepEqual(filesWith('part2'), ['leader-throughput-part2.svg.bak']);

  const leftover = 'leader-throughput-part2.vl.json';
  writeFileSync(at(leftover), '{}');
  assertTells(await figures(`${PAPER} --check`, 1), leftover);
  await figures(PAPER);
  assert.deepEqual(filesWith(leftover), [`${leftover}.bak`]);
});

test('a list cannot remove a file outside its folder', async (context) => {
  const { at, figures } = workspace(context);
  writeOutputFiles(at('.'), { [LIST]: '{"leader-throughput": {"checksums": {"../paper.yml": ""}}}' });
  await figures(ONLY);
  assert.ok(existsSync(at('../paper.yml')));
});

test('--check notices stale files with and without the list, and writes nothing', async (context) => {
  const { at, measure, figures } = workspace(context);
  await figures(PAPER);
  cpSync(at('.'), at('../old'), { recursive: true });
  writeFileSync(at('../old/captions.tex'), '% of other figures');
  measure(400);
  await figures(PAPER);
  const assertNoticed = async (file: string) => {
    const current = readFileSync(at(file));
    cpSync(at(`../old/${file}`), at(file));
    const before = contentsByPath(at('.'));
    assertTells(await figures(`${PAPER} --check`, 1), file);
    assert.deepEqual(contentsByPath(at('.')), before);
    writeFileSync(at(file), current);
  };
  for (const file of [PDF, 'leader-throughput.csv', 'captions.tex']) await assertNoticed(file);
  // as after a pull, or a redraw that stopped halfway: the old PDF is listed, and the spec is new
  cpSync(at(`../old/${LIST}`), at(LIST));
  await assertNoticed(PDF);
  rmSync(at(LIST));
  await assertNoticed(PDF);
  rmSync(at('leader-throughput.png'));
  await figures(`${PAPER} --check`);
});
