import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test } from 'vitest';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { runCli } from '../../../test/helpers/run-cli.js';

async function summaryOfFault(context: TestContext, fault: string, format: string) {
  const file = join(temporaryFolder(context), 'runs.csv');
  const rows = ['none,,8,4400', 'none,,8,4410', `${fault},leader,8,2300`, `${fault},leader,8,2310`];
  writeFileSync(file, ['fault,role,threads,ops_per_sec', ...rows].join('\n'));
  const result = await runCli(['summary', '--data', file, '--format', format]);
  assert.equal(result.exitCode, 0, result.stderr);
  return result;
}

test('a LaTeX table warns of characters that pdflatex cannot set', async (context) => {
  const { stdout, stderr } = await summaryOfFault(context, 'stall 5% μ Δ ≈ ą', 'latex');
  assert.match(stderr, /warning: pdflatex cannot set μ Δ ≈ ą .*LuaLaTeX/);
  assert.doesNotMatch(stdout, /warning/);
});

test.for([
  ['Größe ≥ 5', 'latex'],
  ['stall in μs', 'markdown'],
] as const)('"%s" needs no warning in %s', async ([fault, format], context) => {
  assert.doesNotMatch((await summaryOfFault(context, fault, format)).all, /pdflatex/);
});
