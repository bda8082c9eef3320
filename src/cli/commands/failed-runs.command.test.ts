import assert from 'node:assert/strict';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type TestContext, test, vi } from 'vitest';
import { CAPTURE } from '../../../collect/capture/format.js';
import { StartError } from '../../../collect/capture/logs.js';
import { RUNTIME_KINDS } from '../../../collect/runtimes/index.js';
import { temporaryFolder } from '../../../test/helpers/data/made-up-runs.js';
import { assertTells } from '../../../test/helpers/facts.js';
import { ScriptedRuntime } from '../../../test/helpers/fakes/scripted-runtime.js';
import { recording, runCli } from '../../../test/helpers/run-cli.js';
import { RUNTIMES } from '../../vocabulary/runtimes.js';
import { measureOnce } from '../../workflows/measure.js';

const NAME = `test-failed-${process.pid}`;

/** Runs commands on a machine that needs no set-up, and on which no cluster starts. */
function brokenMachine(t: TestContext) {
  const runtime = new ScriptedRuntime([new StartError('no node starts', new Map())]);
  const compose: { purpose: string | null } = RUNTIMES.compose;
  vi.spyOn(compose, 'purpose', 'get').mockReturnValue(null);
  vi.spyOn(RUNTIME_KINDS.compose, 'open').mockReturnValue(runtime);
  const cwd = temporaryFolder(t);
  return { cwd, run: (line: string) => runCli(line.split(' '), { cwd }) };
}

test('collect ends with 1 if every run failed, also when resumed, and with 0 if one did not', async (t) => {
  const { cwd, run } = brokenMachine(t);
  const first = await run(`collect baseline --rate 100 --trials 2 --name ${NAME} --out out`);
  assert.equal(first.exitCode, 1, first.all);
  assertTells(first.all, '2 failed', 'no node starts', 'every run failed', join('out', 'captures'));

  const resumed = await run('collect --resume --out out');
  assert.equal(resumed.exitCode, 1, resumed.all);
  assertTells(resumed.all, '2 already there', 'every run failed');

  const path = join(cwd, 'out', 'captures', 'baseline-registers-w08-t1', CAPTURE.manifest);
  const manifest = JSON.parse(readFileSync(path, 'utf8'));
  writeFileSync(path, JSON.stringify({ ...manifest, run: { ...manifest.run, status: 'complete' } }));
  const mixed = await run('collect --resume --out out');
  assert.equal(mixed.exitCode, 0, mixed.all);
  assertTells(mixed.all, '1 failed');
});

test('a workflow that keeps its campaign stops if every run failed, and its advice measures again', async (t) => {
  const { cwd } = brokenMachine(t);
  const folders = { campaign: join(cwd, 'mine-captures'), dataset: join(cwd, 'mine') };
  const plan = { scenarios: ['baseline'], rate: 100, durationS: 5, trials: 1, seed: 1, name: NAME };
  const measured = () => recording(() => measureOnce(plan, folders).catch((error: Error) => error.message));
  assertTells(String((await measured()).result), 'every run failed', `remove ${folders.campaign}`);
  rmSync(folders.campaign, { recursive: true });
  assertTells((await measured()).all, '1 run made');
});
