import assert from 'node:assert/strict';
import { appendFileSync, cpSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import { temporaryFolder, writeOutputFiles } from '../../../test/helpers/data/made-up-runs.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import baseline from '../../figures/baseline.js';
import { INTER } from '../../figures/render/fonts.js';

test.for([
  'figures --data data --only baseline --palette colours.json --font font.ttf --out out',
  'figures --paper paper.yml',
])('%s only draws after a change', async (line, context) => {
  const cwd = temporaryFolder(context);
  const at = (path: string) => join(cwd, path);
  writeOutputFiles(cwd, {
    'runs.csv': 'workers,throughput,mean_ms\n1,100,10\n2,190,11\n4,300,13\n',
    'colours.json': '{}',
    'paper.yml': 'out: out\nfigures: { baseline: { data: data, palette: colours.json, font: font.ttf } }',
  });
  cpSync(INTER.regular, at('font.ttf'));
  await runCli(['ingest', 'runs.csv', '--out', 'data'], { cwd });
  const spec = vi.spyOn(baseline, 'spec');
  const draws = async (...options: string[]) => {
    spec.mockClear();
    const { exitCode, all } = await runCli([...line.split(' '), ...options], { cwd });
    assert.equal(exitCode, 0, all);
    return spec.mock.calls.length > 0;
  };
  const state = () => [
    statSync(at('out/baseline.pdf')).mtimeMs,
    readFileSync(at('out/captions.tex'), 'utf8'),
  ];

  assert.equal(await draws(), true);
  const before = state();
  assert.deepEqual([await draws(), await draws('--check'), state()], [false, true, before]);

  const totals = at('data/run_totals.csv');
  const changes = {
    'a deleted picture': () => rmSync(at('out/baseline.png')),
    'an edited picture': () => appendFileSync(at('out/baseline.svg'), ' '),
    'a damaged cache': () => writeFileSync(at('out/.figure-cache.json'), '{'),
    'another colour': () => writeFileSync(at('colours.json'), '{"measured": "#7fb3d9"}'),
    'another font in the same file': () => cpSync(INTER.semibold, at('font.ttf')),
    'a table edited by hand': () => writeFileSync(totals, readFileSync(totals, 'utf8').replace('300', '400')),
  };
  for (const [name, change] of Object.entries(changes)) {
    change();
    assert.equal(await draws(), true, name);
  }
  assert.equal(await draws(), false);
});

test('new data gets the figures that are named after its faults', async (context) => {
  const cwd = temporaryFolder(context);
  writeFileSync(join(cwd, 'runs.csv'), 'fault,role,severity,throughput\nnone,,,100\nflood,leader,1,80\n');
  const draw = async () => (await runCli(['figures', '--data', 'runs.csv'], { cwd })).stdout;
  assert.doesNotMatch(await draw(), /flood-leader-levels/);
  appendFileSync(join(cwd, 'runs.csv'), 'flood,leader,2,40\n');
  for (const time of ['first', 'second']) assert.match(await draw(), /flood-leader-levels/, time);
});
