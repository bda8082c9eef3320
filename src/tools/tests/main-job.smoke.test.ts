// The main job from end to end, with the built program. The captures are of a real dqlite cluster: four runs of 3 s.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { execaNode } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../common/paths.js';
import { temporaryFolder } from '../testing/made-up-runs.js';
import { writeTestNotebook } from '../testing/write-notebook.js';

const CAPTURES = packagePath('src/tools/testing/fixtures/small-campaign');
const FIVE_PLOTS = [
  'baseline',
  'leader-throughput',
  'leader-latency',
  'follower-throughput',
  'follower-latency',
];

const CELLS = [
  `import { openDataset, plot } from 'dqlite-reliability';
   const data = await openDataset();
   const answered = await data.sql("from requests where outcome = 'ok'");
   console.log(answered.length, 'answered')`,
  `plot(answered, { mark: 'point', x: 'due_s', y: 'latency_ms' })`,
];

function countAnswersInCaptures(): number {
  const attempts = readdirSync(CAPTURES).flatMap((run) =>
    parse<{ outcome: string }>(readFileSync(join(CAPTURES, run, 'results/attempts.csv')), {
      columns: true,
      comment: '#',
    }),
  );
  return attempts.filter(({ outcome }) => outcome === 'ok').length;
}

test('captures become a dataset, the five plots, a notebook, and a package that gives the same plots', async (context) => {
  const cwd = temporaryFolder(context);
  const run = (...args: string[]) => execaNode(packagePath('dist/src/cli/main.js'), args, { cwd });
  const read = (file: string) => readFileSync(join(cwd, file), 'latin1');

  await run('ingest', CAPTURES, '--out', 'mine');
  await run('figures', '--data', 'mine', '--out', 'plots', '--only', FIVE_PLOTS.join());
  for (const name of FIVE_PLOTS) {
    assert.match(read(`plots/${name}.svg`), name === 'baseline' ? /No fault/ : /CPU limit/);
    assert.match(read(`plots/${name}.pdf`), /^%PDF/);
    assert.match(read(`plots/${name}.png`), /^.PNG/);
  }

  const notebook = await writeTestNotebook(cwd, CELLS);
  await run('notebooks', notebook, '--data', 'mine', '--write');
  const saved = readFileSync(notebook, 'utf8');
  assert.match(saved, new RegExp(`"${countAnswersInCaptures()} answered`));
  assert.match(saved, /"image\/png"/);

  await run('dataset', 'pack', 'mine', 'mine.tar');
  await run('dataset', 'unpack', 'mine.tar', '--out', 'theirs');
  await run('figures', '--data', 'theirs', '--out', 'again', '--only', FIVE_PLOTS.join());
  for (const name of FIVE_PLOTS) assert.equal(read(`again/${name}.svg`), read(`plots/${name}.svg`));
});
