import assert from 'node:assert/strict';
import {
  appendFileSync,
  cpSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { writeFiles } from '../../../test/helpers/data/logs.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { packagePath } from '../../common/paths.js';
import { INTER } from '../../figures/render/fonts.js';

const RUNS = 'workers,throughput,mean_ms\n1,100,10\n2,190,11\n4,300,13\n';

function workspace(context: TestContext, root = packagePath()) {
  const cwd = writeFiles(context, {
    'runs.csv': RUNS,
    'colours.json': '{}',
    'paper.yml': 'out: out\nfigures: { baseline: { data: data, palette: colours.json, font: font.ttf } }',
    'mine.mjs': `export default { name: 'mine', order: 1, title: 'Mine', question: 'Why?', caption: () => 'Mine.',
      query: async () => [1], spec: () => ({ data: { values: [{}] }, mark: 'point' }) };`,
  });
  const at = (path: string): string => join(cwd, path);
  cpSync(INTER.regular, at('font.ttf'));
  /** Only the normal path writes the captions again. */
  const figures = async (line: string, nodeArgs: string[] = []) => {
    const writtenAt = () => statSync(at('out/captions.tex'), { throwIfNoEntry: false })?.ctimeMs;
    const before = writtenAt();
    const args = [join(root, 'dist/src/cli/main.js'), 'figures', ...line.split(' ')];
    const { stdout, stderr } = await execa(process.execPath, [...nodeArgs, ...args], {
      cwd,
      env: { XDG_CACHE_HOME: at('cache') },
    });
    return { printed: { stdout, stderr }, isInstant: writtenAt() === before };
  };
  return { cwd, at, figures };
}

test('a repeat prints what the normal path prints, until a file or an option changes', async (context) => {
  const { at, figures } = workspace(context);
  const line = '--data runs.csv --only baseline --palette colours.json --out out';
  await figures(line);
  const repeat = await figures(line);
  rmSync(at('cache'), { recursive: true });
  const normal = await figures(line);
  assert.deepEqual([repeat.isInstant, normal.isInstant], [true, false]);
  assert.deepEqual(repeat.printed, normal.printed);
  assert.match(repeat.printed.stderr, /up to date.*1.figure/);

  const { atime, mtime } = statSync(at('runs.csv'));
  writeFileSync(at('runs.csv'), RUNS.replace('300', '400'));
  utimesSync(at('runs.csv'), atime, mtime);
  await figures(line);
  assert.match(readFileSync(at('out/baseline.csv'), 'utf8'), /400/);
  appendFileSync(at('colours.json'), ' ');
  assert.equal((await figures(line)).isInstant, false);
  assert.equal((await figures(`${line} --width full`)).isInstant, false);
  assert.equal((await figures(line)).isInstant, false);
});

test('a repeat does not advise against an import that it skipped', async (context) => {
  const { at, figures } = workspace(context);
  const slowMachine = `let nowMs = 0;
    performance.now = () => (nowMs += 6000);
    process.cpuUsage = () => ({ user: 6e6, system: 0 });`;
  writeFileSync(at('slow.cjs'), slowMachine);
  const line = '--data runs.csv --only baseline --out out';
  assert.match((await figures(line, ['--require', './slow.cjs'])).printed.stderr, /skip this import/);
  const repeat = await figures(line);
  assert.ok(repeat.isInstant);
  assert.doesNotMatch(repeat.printed.stderr, /skip this import/);
});

test('a repeat of a paper notices a change of each of its files', async (context) => {
  const { cwd, at, figures } = workspace(context);
  await runCli(['ingest', 'runs.csv', '--out', 'data'], { cwd });
  await figures('--paper paper.yml');
  for (const file of ['paper.yml', 'colours.json', 'font.ttf', 'data/runs.csv', 'out/baseline.pdf']) {
    assert.equal((await figures('--paper paper.yml')).isInstant, true, file);
    utimesSync(at(file), 1, 1);
    assert.equal((await figures('--paper paper.yml')).isInstant, false, file);
  }
});

test('a figure of the user is always drawn, and presented', async (context) => {
  const { at, figures } = workspace(context);
  const line = 'mine.mjs --only mine,load-curve --data runs.csv --out out';
  await figures(line);
  assert.equal((await figures(line)).isInstant, false);
  assert.match(readFileSync(at('out/index.html'), 'utf8'), /<a href="#mine">.*<img src="mine\.svg"/s);
});

test('a changed build, a record of another command and a damaged record are noticed', async (context) => {
  const root = writeFiles(context, {});
  cpSync(packagePath('dist'), join(root, 'dist'), {
    recursive: true,
    filter: (path) => !/\.(map|ts)$/.test(path),
  });
  cpSync(packagePath('package.json'), join(root, 'package.json'));
  for (const name of ['node_modules', 'data']) symlinkSync(packagePath(name), join(root, name));
  const { at, figures } = workspace(context, root);
  const line = '--data runs.csv --only baseline --out out';
  await figures(line);
  assert.equal((await figures(line)).isInstant, true);
  appendFileSync(join(root, 'dist/program.cjs'), '\n');
  assert.equal((await figures(line)).isInstant, false);

  const records = at('cache/dqlite-reliability/figures');
  const [name = ''] = readdirSync(records);
  const record = readFileSync(join(records, name));
  writeFileSync(join(records, name), '{');
  assert.equal((await figures(line)).isInstant, false);
  assert.notDeepEqual(readFileSync(join(records, name)), record);

  const current = readFileSync(join(records, name));
  for (let i = 0; i < 256; i++)
    writeFileSync(join(records, `${i.toString(16).padStart(2, '0')}.json`), current);
  assert.equal((await figures(`${line} --width full`)).isInstant, false);
});
