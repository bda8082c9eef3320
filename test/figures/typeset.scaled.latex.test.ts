import assert from 'node:assert/strict';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { figures } from '../../src/figures/index.js';
import { renderFigures } from '../../src/figures/output/figures.js';
import type { Entry } from '../../src/figures/output/pages.js';
import { DATASETS_WITH_FIGURES } from '../../src/tools/pages/committed-datasets.js';
import { afterFile } from '../helpers/after-file.js';
import { openClientDataset } from '../helpers/data/open-client.js';
import { scaled } from '../helpers/scaled.js';

/** The usual columns with the least height: articles in two columns, on US letter and on A4. */
const PAPERS = ['letterpaper', 'a4paper'];

/** The options of `figures` for each dataset. */
const DATASETS = scaled<Record<string, string[]>>({
  small: {
    'shipped/2022': ['--only', 'overview,baseline,published'],
    'shipped/disks': ['--only', 'latency-distribution'],
    'shipped/study': ['--only', 'baseline,leader-throughput,every-request'],
  },
  full: Object.fromEntries(
    ['shipped/2022', 'shipped/study', ...DATASETS_WITH_FIGURES].map((name) => [name, []]),
  ),
});
const CLIENT_FIGURES = scaled({ small: figures.filter(({ name }) => name === 'timeline'), full: figures });

let temporary: string;
/** The figures of data/shipped/2022, which include `published`. */
let of2022: string;
let client: string;
/** The folders with the figures of the shipped datasets, and of a made-up one of the client. */
let folders: string[];
beforeAll(async () => {
  temporary = await mkdtemp(join(tmpdir(), 'latex-'));
  of2022 = join(temporary, 'shipped/2022');
  client = join(temporary, 'client');
  folders = [client];
  // only specs are committed, so the pictures and captions have to be drawn
  for (const [name, selection] of Object.entries(DATASETS)) {
    const out = join(temporary, name);
    const options = ['--data', packagePath('data', name), '--out', out, ...selection];
    await execa(process.execPath, [packagePath('dist/src/cli/main.js'), 'figures', ...options]);
    folders.push(out);
  }
  const data = await openClientDataset(afterFile);
  const job = { chosen: CLIENT_FIGURES, hasAllFigures: true, out: client, dataset: 'client' };
  await renderFigures({ ...job, open: async () => data });
});
afterAll(() => rm(temporary, { recursive: true, force: true }));

for (const paper of PAPERS) {
  test(`every figure fits a column of a page with its short caption (${paper})`, async () => {
    for (const folder of folders) {
      // the overview is for both columns
      const names = (await shown(folder)).flatMap(({ name }) => (name === 'overview' ? [] : name));
      const floats = names.map(
        (name) => String.raw`\begin{figure}[p]\centering\includegraphics[width=\columnwidth]{${name}}
\caption[\figtitle{${name}}]{\figcaption{${name}}}\end{figure}\clearpage`,
      );
      const { exitCode, log } = await typeset(folder, `10pt,twocolumn,${paper}`, floats);
      assert.equal(exitCode, 0, log);
      const warnings = log.split('\n').filter((line) => /too large|Overfull/.test(line));
      assert.deepEqual(
        warnings,
        [],
        `${basename(folder)}: its figures are, from line 6 on two lines each, ${names}`,
      );
    }
  });
}

test('LaTeX accepts all long captions and the table of published values', async () => {
  for (const folder of folders) {
    const texts = (await shown(folder)).map(({ name }) => String.raw`\figcaptionlong{${name}}\par`);
    const table = folder === of2022 ? [String.raw`\begin{table}\small\input{published}\end{table}`] : [];
    const { exitCode, log } = await typeset(folder, '10pt', [...texts, ...table]);
    assert.equal(exitCode, 0, log);
    assert.doesNotMatch(log, /^!|Missing character/m);
  }
});

test('the error for an unknown figure names the known ones', async () => {
  const { exitCode, log } = await typeset(of2022, '10pt', [String.raw`\figcaption{baselin}`]);
  assert.notEqual(exitCode, 0);
  assert.match(
    unwrapped(log),
    /^! No figure is called 'baselin'; there are: overview, baseline, .*published/m,
  );
});

test('with two datasets, a name means the first, unless it begins with the folder', async () => {
  const short = async (folder: string) =>
    (await shown(join(temporary, folder))).find(({ name }) => name === 'baseline')!.short!;
  const [first, second] = [await short('shipped/study'), await short('shipped/2022')];
  assert.notEqual(first, second);
  const names = ['baseline', 'study/baseline', '2022/baseline'];
  const { log } = await typeset(
    temporary,
    '10pt',
    names.map((name) => String.raw`\typeout{<\csname dqfig@${name}@short\endcsname>}`),
    ['shipped/study/captions', 'shipped/2022/captions'],
  );
  const texts = [...unwrapped(log).matchAll(/^<(.*)>$/gm)].map((match) => match[1]);
  assert.equal(texts.length, 3);
  assert.equal(texts[0], texts[1]);
  assert.notEqual(texts[0], texts[2]);
});

/** TeX breaks the lines of its log after 79 letters. */
function unwrapped(log: string): string {
  return log.replace(/(?<=^.{79})\n/gm, '');
}

async function shown(folder: string): Promise<Entry[]> {
  const entries: Entry[] = JSON.parse(await readFile(join(folder, 'captions.json'), 'utf8'));
  const found = entries.filter(({ missing }) => missing === undefined);
  assert.ok(found.length > 0, `no figure in ${folder}`);
  return found;
}

async function typeset(
  folder: string,
  options: string,
  body: readonly string[],
  captions: readonly string[] = ['captions'],
) {
  const text = String.raw`\documentclass[${options}]{article}
\usepackage{graphicx,booktabs}
${captions.map((file) => String.raw`\input{${file}}`).join('\n')}
\begin{document}
\listoffigures
${body.join('\n')}
\end{document}
`;
  await writeFile(join(folder, 'paper.tex'), text);
  const once = () =>
    execa('pdflatex', ['-interaction=nonstopmode', '-halt-on-error', 'paper'], {
      cwd: folder,
      reject: false,
    });
  // only the second run has the list of figures
  const first = await once();
  const { exitCode } = first.exitCode === 0 ? await once() : first;
  return { exitCode, log: await readFile(join(folder, 'paper.log'), 'utf8') };
}
