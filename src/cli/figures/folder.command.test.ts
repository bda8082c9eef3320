import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { assertTells } from '../../../test/helpers/facts.js';
import { runCli } from '../../../test/helpers/run-cli.js';

const CRASH = ['--fault', 'crash', '--role', 'leader', '--inject-at', '10'];

/** Returns a function that draws a file of 30 s, whose requests fail for some seconds from the tenth on. */
function drawer(t: TestContext) {
  const folder = temporaryFolder(t);
  const [file, out] = [join(folder, 'results.csv'), join(folder, 'figures')];
  const draw = async (outageS: number, ...options: string[]) => {
    const rows = Array.from(
      { length: 600 },
      (_, i) => `${i / 20},2,${i >= 200 && i < 200 + 20 * outageS ? 'fail' : 'ok'}\n`,
    );
    writeFileSync(file, `due_s,latency_ms,outcome\n${rows.join('')}`);
    const { exitCode, all } = await runCli(['figures', '--data', file, '--out', out, ...options]);
    assert.equal(exitCode, 0, all);
    return all;
  };
  return { out, draw };
}

test('the page names the results file that it shows', async (t) => {
  const { out, draw } = drawer(t);
  await draw(5, ...CRASH);
  assertTells(readFileSync(join(out, 'index.html'), 'utf8'), 'Data:', 'results.csv');
});

test('--only reports the figures of earlier data, and a drawing of all figures moves them away', async (t) => {
  const { out, draw } = drawer(t);
  assert.doesNotMatch(await draw(5, ...CRASH), /earlier/);
  assert.doesNotMatch(await draw(5, ...CRASH, '--only', 'every-request'), /earlier/);
  assertTells(await draw(8, ...CRASH, '--only', 'every-request'), 'earlier data', 'outage-anatomy');
  assert.match(readFileSync(join(out, 'index.html'), 'utf8'), /earlier data/);
  assertTells(await draw(0), 'outage-anatomy', 'earlier data');
  assert.ok(!existsSync(join(out, 'outage-anatomy.pdf')) && existsSync(join(out, 'outage-anatomy.pdf.bak')));
  assert.doesNotMatch(await draw(0), /earlier/);
});

test('a figure that an option leaves out stays, and so does a file of your own with the name of a figure', async (t) => {
  const folder = temporaryFolder(t);
  const [file, out] = [join(folder, 'runs.csv'), join(folder, 'figures')];
  const draw = (...options: string[]) => runCli(['figures', '--data', file, '--out', out, ...options]);
  const table = 'fault,role,ops_per_sec\nnone,,100\nhog,leader,50\nscan,follower,90\n';
  writeFileSync(file, table);
  await draw();
  assertTells((await draw('--faults', 'hog')).all, 'not drawn again', 'follower-throughput');
  assert.ok(existsSync(join(out, 'follower-throughput.pdf')));

  writeFileSync(join(out, 'timeline.svg'), 'mine');
  writeFileSync(file, table.replace('scan,follower', 'scan,leader'));
  await draw();
  assert.ok(!existsSync(join(out, 'follower-throughput.pdf')));
  assert.equal(readFileSync(join(out, 'timeline.svg'), 'utf8'), 'mine');
});

test('a caption with characters that pdflatex cannot typeset gets a warning', async (t) => {
  const { draw } = drawer(t);
  const named = (name: string) => draw(5, ...CRASH, '--only', 'every-request', '--database', name);
  assertTells(await named('Кэш α'), 'pdflatex', 'К э ш α', 'LuaLaTeX');
  assert.doesNotMatch(await named('Größe “é”'), /pdflatex/);
});

test.for([
  [
    ['--font-size', 'big'],
    ['--font-size', '4 to 24'],
  ],
  [
    ['--font-size', '9', '--width', 'slide'],
    ['--font-size', 'slide'],
  ],
] as const)('%j is refused', async ([options, facts]) => {
  const { exitCode, all } = await runCli(['figures', ...options]);
  assert.notEqual(exitCode, 0);
  assertTells(all, ...facts);
});

test('a caption is available under its dataset’s name', async (t) => {
  const out = temporaryFolder(t);
  for (const name of ['baseline', 'published']) await runCli(['figures', '--only', name, '--out', out]);
  const captions = readFileSync(join(out, 'captions.tex'), 'utf8');
  assert.deepEqual(captions.match(/^\\dqfig(add|also)\{.*\}/gm), [
    '\\dqfigadd{study}{baseline}',
    '\\dqfigadd{2022}{published}',
  ]);
});

test('the terminal and the page present the main figures, and fold the diagnostics', async (t) => {
  const { out, draw } = drawer(t);
  const printed = await draw(5, ...CRASH);
  assert.match(printed, /^timeline +svg/m);
  assert.match(printed, /^Diagnostics: .*outage-anatomy/m);
  const [presented = '', folded = ''] = readFileSync(join(out, 'index.html'), 'utf8').split(
    '<summary>Diagnostics</summary>',
  );
  assert.match(presented, /id="main-figure"><section id="timeline"/);
  assert.doesNotMatch(presented, /outage-anatomy/);
  assert.match(folded, /<section id="outage-anatomy"/);
});

test('the outages of several systems are presented', async (t) => {
  const out = temporaryFolder(t);
  await runCli(['figures', '--data', 'data/shipped/three-systems', '--only', 'databases', '--out', out]);
  assert.match(readFileSync(join(out, 'index.html'), 'utf8'), /<a href="#databases">/);
});

test('the terminal and the page begin with the answer, in the user’s names, and only for its own data', async (t) => {
  const { out, draw } = drawer(t);
  const page = () => readFileSync(join(out, 'index.html'), 'utf8');
  const answer = /A fault on the leader \(Kill\) causes an outage of 5\.0 s/;
  assert.match(await draw(5, ...CRASH, '--labels', 'crash=Kill'), answer);
  assert.match(page(), /id="main-result".*>5\.0\ss<.*Kill.*<\/header>/s);
  await draw(8, ...CRASH, '--only', 'errors');
  assert.doesNotMatch(page(), /id="main-result"/);
});
