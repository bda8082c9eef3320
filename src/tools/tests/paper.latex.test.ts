import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { assertTells } from '../testing/facts.js';
import { temporaryFolder } from '../testing/made-up-runs.js';
import { runCli } from '../testing/run-cli.js';

const INPUT = String.raw`\input{figs/captions}`;
const RATIO = '{leader-throughput}{leader/flood/throughput/ratio}';
const runsWith = (throughput: number, fault = 'flood') =>
  `fault,target_role,throughput\nnone,,100\n${fault},leader,${throughput}\n`;

function workspace(context: TestContext) {
  const cwd = temporaryFolder(context);
  const write = (file: string, text: string) => writeFileSync(join(cwd, file), text);
  const figures = async (...options: string[]) => {
    const { exitCode, all } = await runCli(['figures', ...options], { cwd });
    assert.equal(exitCode, 0, all);
  };
  const draw = (runs: string, out = 'figs', only = 'leader-throughput') => {
    write(`${out}.csv`, runs);
    return figures('--data', `${out}.csv`, '--only', only, '--out', out);
  };
  /** Returns the log, and rejects with it on an error. */
  const compile = async () => {
    const options = ['-interaction=nonstopmode', '-halt-on-error', 'paper'];
    return (await execa('pdflatex', options, { cwd, env: { max_print_line: '1000' } })).stdout;
  };
  const typeset = (body: string, preamble = INPUT) => {
    write(
      'paper.tex',
      `\\documentclass[twocolumn]{article}\n${preamble}\n\\begin{document}\n${body}\n\\end{document}\n`,
    );
    return compile();
  };
  return {
    write,
    figures,
    draw,
    compile,
    typeset,
    read: (file: string) => readFileSync(join(cwd, file), 'utf8'),
  };
}

test('the example paper has two pages, and no overfull box', async (context) => {
  const { write, read, figures, compile } = workspace(context);
  for (const file of ['paper.yml', 'paper.tex'])
    write(file, readFileSync(packagePath('docs/paper', file), 'utf8'));
  await figures('--paper', 'paper.yml');
  await compile();
  const log = await compile();
  assert.match(log, /Output written on paper.pdf \(2 pages/);
  assert.doesNotMatch(log, /Overfull|too large|undefined/);
  assertTells(read('figs/index.html'), 'leader/memory-limit-50pct/read-throughput/ratio-ci');
});

test('a value follows the data, and outlasts the cache and the drawing of another figure', async (context) => {
  const { draw, typeset } = workspace(context);
  const runs = `${runsWith(20)}flood,follower,90\n`;
  await draw(runsWith(50));
  await draw(runs);
  await draw(runs);
  await draw(runs, 'figs', 'follower-throughput');
  assert.match(
    await typeset(String.raw`\typeout{<\figvalue${RATIO}>}\figsetup{leader-throughput}`),
    /<20\\%>/,
  );
});

test('an unknown key or figure stops LaTeX, and is named', async (context) => {
  const { draw, typeset } = workspace(context);
  await draw(runsWith(50));
  await assert.rejects(
    typeset(String.raw`\figvalue{leader-throughput}{leader/flod}`),
    /! The figure 'leader-throughput' has no value leader\/flod\. See index\.html/,
  );
  await assert.rejects(
    typeset(String.raw`\figtable{leeder}`),
    /! No figure is called 'leeder'; there are: .*leader-throughput/,
  );
});

test('a paper keeps its own macros, whether it defines them before or after the input', async (context) => {
  const { draw, typeset } = workspace(context);
  await draw(runsWith(50));
  const preamble = String.raw`\newcommand\figtable{before}${INPUT}\newcommand\figvalue{after}`;
  const log = await typeset(String.raw`\typeout{<\figtable,\figvalue,\dqfigvalue${RATIO}>}`, preamble);
  assert.match(log, /<before,after,50\\%>/);
});

test('with two datasets, a bare name gives the values of the first', async (context) => {
  const { draw, typeset } = workspace(context);
  await draw(runsWith(50));
  await draw(runsWith(20), 'second');
  const body = String.raw`${INPUT}\input{second/captions}
\typeout{<\figvalue${RATIO},\figvalue{second/leader-throughput}{leader/flood/throughput/ratio}>}`;
  assert.match(await typeset(body, ''), /<50\\%,20\\%>/);
});

test('a table with long names and special characters fits a column', async (context) => {
  const { draw, typeset } = workspace(context);
  await draw(`${runsWith(50, 'Größe')}[a] & 5% #1 \\stop ${'very_long_name_'.repeat(4)},leader,30\n`);
  const log = await typeset(String.raw`\figtable{leader-throughput}\par
\section{\figvalue{leader-throughput}{leader/größe/throughput/ratio}}`);
  assert.match(log, /Output written/);
  assert.doesNotMatch(log, /Overfull/);
});
