import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { openClientDataset } from '../../../test/helpers/data/open-client.js';
import {
  type SyntheticOptions,
  writeSyntheticDataset,
} from '../../../test/helpers/data/synthetic-dataset.js';
import { scaled } from '../../../test/helpers/scaled.js';
import type { Notebook } from './ipynb.js';
import { chooseNotebooks, runNotebook, usesDefaultDataset } from './run.js';

const SEVERAL_TRIALS = {
  name: 'a dataset with several trials of each configuration',
  make: (context: TestContext) => madeUp(context, { operations: 20_000 }),
};
const SINGLE_TRIALS = {
  name: 'single trials, which have no intervals',
  make: (context: TestContext) => madeUp(context, { operations: 5_000, keep: (plan) => plan.trial === 1 }),
};
const WITH_CLIENT = {
  name: 'a campaign with the client',
  make: async (context: TestContext) => (await openClientDataset(context)).folder,
};

test.for(scaled({ small: [WITH_CLIENT], full: [SEVERAL_TRIALS, SINGLE_TRIALS, WITH_CLIENT] }))(
  'the notebooks for any data run on $name',
  async ({ make }, context) => {
    await runOn(await make(context));
  },
);

test('a table of totals is drawn by the starting notebook', async (context) => {
  const path = join(temporaryFolder(context), 'results.csv');
  const lines = [
    'fault,role,threads,ops_per_sec,avg_latency_us',
    'none,,1,900,1100',
    'none,,8,4400,1800',
    'crash,leader,8,2300,3400',
    'crash,follower,8,4000,2000',
  ];
  writeFileSync(path, `${lines.join('\n')}\n`);
  const withPlots = (await runOn(path)).filter(({ text }) => text.includes('image/png'));
  assert.deepEqual(
    withPlots.map(({ name }) => name.slice(0, 2)),
    ['08'],
  );
});

test('a section without data says so', async (context) => {
  const keep = (plan: { scenario: string; trial: number }) =>
    plan.scenario === 'baseline' && plan.trial === 1;
  const notebooks = await runOn(await madeUp(context, { operations: 5_000, keep }));
  assert.match(notebooks.find(({ name }) => name.startsWith('08'))!.text, /left out, since this dataset has/);
});

test('two runs have the same outputs', async (context) => {
  const dataset = await scaled({ small: WITH_CLIENT, full: SEVERAL_TRIALS }).make(context);
  const [path] = chooseNotebooks(['08']);
  const [first, second] = [await runNotebook(path!, { dataset }), await runNotebook(path!, { dataset })];
  assert.deepEqual(first.notebook, second.notebook);
  assert.ok(JSON.stringify(first.notebook).includes('image/png'));
});

/** Runs the notebooks for any data, and returns them with their outputs. */
async function runOn(dataset: string): Promise<{ name: string; text: string }[]> {
  const done: { name: string; text: string }[] = [];
  for (const path of chooseNotebooks([]).filter(usesDefaultDataset)) {
    const { name, problem, notebook } = await runNotebook(path, { dataset });
    assert.equal(problem, undefined, `${name}: ${problem}`);
    assert.deepEqual(sentences(notebook!).filter(isBroken), [], name);
    done.push({ name, text: JSON.stringify(notebook) });
  }
  return done;
}

/** The sentences that `say` displayed. */
function sentences({ cells }: Notebook): string[] {
  return cells
    .flatMap(({ outputs }) => outputs ?? [])
    .flatMap((output) =>
      'data' in output && output.data['text/markdown'] ? [output.data['text/plain']] : [],
    )
    .map((text) => [text].flat().join(''));
}

/** Whether a sentence has a wrong plural, a range of one value, or a gap. */
function isBroken(sentence: string): boolean {
  return [
    /(?<![\d.,])1 (runs|trials|workers|files|lines|ways|scenarios|operations|reads|writes|configurations|ratios)\b/,
    /(?<![\d.,])([\d.,]*\d) (to|and) \1(?![\d.,])/,
    /NaN|undefined|null|Infinity|\[object/,
    / {2}| [,.;:]|\b(of|in|from|run) (was|were|is|are|,)/,
  ].some((sign) => sign.test(sentence));
}

async function madeUp(context: TestContext, options: SyntheticOptions): Promise<string> {
  const dataset = temporaryFolder(context);
  await writeSyntheticDataset(dataset, options);
  return dataset;
}
