import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { type TestContext, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { temporaryFolder } from '../helpers/data/made-up-runs.js';
import { assertTells } from '../helpers/facts.js';
import { runCli } from '../helpers/run-cli.js';

const INPUT = String.raw`\input{figs/captions}`;
const RATIO = '{leader-throughput}{leader/flood/throughput/ratio}';
const runsWith = (throughput: number, fault = 'flood') =>
  `fault,target_role,throughput\nnone,,100\n${fault},leader,${throughput}\n`;

function workspace(context: TestContext) {
  const cwd = temporaryFolder(context);
  const write = (file: string, text: string) => {
    mkdirSync(dirname(join(cwd, file)), { recursive: true });
    writeFileSync(join(cwd, file), text);
  };
  const figures = async (...options: string[]) => {
    const { exitCode, all } = await runCli(['figures', ...options], { cwd });
    assert.equal(exitCode, 0, all);
  };
  const draw = (runs: string, out = 'figs', only = 'leader-throughput') => {
    write(`${out}.csv`, runs);
    return figures('--data', `${out}.csv`, '--only', only, '--out', out);
  };
  /** Uses the folders of `reproduce --out`. */
  const drawStudy = async (folder: string, runs: string, only = 'leader-throughput') => {
    write('runs.csv', runs);
    await runCli(['ingest', 'runs.csv', '--out', `${folder}/dataset`], { cwd });
    await figures('--data', `${folder}/dataset`, '--only', only, '--out', `${folder}/figures`);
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
    drawStudy,
    compile,
    typeset,
    read: (file: string) => readFileSync(join(cwd, file), 'utf8'),
  };
}

test('the snippets of index.html compile as they are, and fit two columns', async (context) => {
  const { read, figures, typeset } = workspace(context);
  await figures('--only', 'overview,baseline', '--out', 'figs');
  const snippets = read('figs/index.html').match(/(?<=<pre[^>]*snippet[^>]*>)[^<]*/g) ?? [];
  assert.equal(snippets.length, 2);
  const preamble = String.raw`\usepackage{graphicx}\textwidth=7in \columnsep=0.33in`;
  const log = await typeset(`Text.\n\n${snippets.join('\n')}`, preamble);
  assert.match(log, /overview\.pdf.*baseline\.pdf/s);
  assert.doesNotMatch(log, /Overfull/);
});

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

const ratioOf = (figure: string) => String.raw`\figvalue{${figure}}{leader/flood/throughput/ratio}`;

test('a name that two datasets define stops every macro, and their other names work', async (context) => {
  const { drawStudy, typeset } = workspace(context);
  await drawStudy('before', runsWith(25));
  await drawStudy('after', `${runsWith(75)}flood,follower,90\n`, 'leader-throughput,follower-throughput');
  const inputs = String.raw`\input{before/figures/captions}\input{after/figures/captions}\input{before/figures/captions}`;
  const name = 'dataset/leader-throughput';
  const macros = ['title', 'caption', 'captionlong', 'table', 'setup'].map(
    (macro) => `\\fig${macro}{${name}}`,
  );
  for (const body of [...macros, ratioOf(name)])
    await assert.rejects(
      typeset(body, inputs),
      /! Two datasets define the figure 'dataset\/leader-throughput'\. Use the name/,
    );
  await assert.rejects(typeset(String.raw`\typeout{${ratioOf(name)}}x`, inputs), /TwoDatasetsDefineThisName/);

  const values = ['', 'before/dataset/', 'after/dataset/'].map((folder) =>
    ratioOf(`${folder}leader-throughput`),
  );
  const body = String.raw`\typeout{<${values.join()}>}\figcaption{dataset/follower-throughput}
\figcaption{after/dataset/leader-throughput}`;
  assert.match(await typeset(body, inputs), /<25\\%,25\\%,75\\%>/);
});

test('a dataset keeps its name if it is input twice, or drawn into two folders', async (context) => {
  const { drawStudy, figures, typeset } = workspace(context);
  await drawStudy('one', runsWith(25));
  await figures(...'--data one/dataset --only leader-throughput --labels flood=Deluge --out figs'.split(' '));
  const body = String.raw`\typeout{<${ratioOf('dataset/leader-throughput')}>}\figcaption{dataset/leader-throughput}`;
  assert.match(await typeset(body, String.raw`\input{one/figures/captions}${INPUT}${INPUT}`), /<25\\%>/);
});

test('the files of two papers with the same name stop LaTeX too', async (context) => {
  const { write, figures, typeset } = workspace(context);
  for (const [folder, throughput] of Object.entries({ a: 25, b: 75 })) {
    write(`${folder}/runs.csv`, runsWith(throughput));
    write(`${folder}/paper.yml`, 'out: figs\nfigures: { leader-throughput: { data: runs.csv } }');
    await figures('--paper', `${folder}/paper.yml`);
  }
  await assert.rejects(
    typeset(ratioOf('paper/leader-throughput'), String.raw`\input{a/figs/captions}\input{b/figs/captions}`),
    /! Two datasets define/,
  );
});

test('the plain key of a value that leaves out a failed run names the key to use', async (context) => {
  const { draw, typeset } = workspace(context);
  await draw(`${runsWith(98)}flood,leader,n/a\n`);
  const key = 'leader/flood/throughput-in-some-trials/ratio';
  await assert.rejects(
    typeset(ratioOf('leader-throughput')),
    new RegExp(`! The value .* leaves out runs.* Use the key ${key},`),
  );
  assert.match(await typeset(String.raw`\typeout{<\figvalue{leader-throughput}{${key}}>}x`), /<98\\%>/);
});

test('a table with long names and special characters fits a column', async (context) => {
  const { draw, typeset } = workspace(context);
  await draw(`${runsWith(50, 'Größe')}[a] & 5% #1 \\stop ${'very_long_name_'.repeat(4)},leader,30\n`);
  const log = await typeset(String.raw`\figtable{leader-throughput}\par
\section{\figvalue{leader-throughput}{leader/größe/throughput/ratio}}`);
  assert.match(log, /Output written/);
  assert.doesNotMatch(log, /Overfull/);
});

test('a number of a paper’s file expands, a table has its caption, and an unknown number stops LaTeX', async (context) => {
  const { write, figures, typeset } = workspace(context);
  write('runs.csv', runsWith(40));
  write(
    'paper.yml',
    `out: figs
defaults: { data: runs.csv }
tables: { all_runs: { sql: "select fault, throughput_per_s from performance", caption: "100% of R&D" } }
numbers: { lowest_rate: select min(throughput_per_s) from performance }`,
  );
  await figures('--paper', 'paper.yml');
  const body = String.raw`\typeout{rate: \fignumber{lowest_rate}}\figtable{all_runs} \figcaption{all_runs}`;
  assert.match(await typeset(body), /rate: 40\.0/);
  await assert.rejects(typeset(String.raw`\fignumber{highest}`), /No number is called 'highest'/);
});
