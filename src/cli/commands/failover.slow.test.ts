import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, vi } from 'vitest';
import {
  contentsByPath,
  temporaryFolder,
  writeOutputFiles,
} from '../../../test/helpers/data/made-up-runs.js';
import { recording, runCli } from '../../../test/helpers/run-cli.js';
import { printAnswer } from './failover.js';

test('in a job of GitHub, the answer is added to the summary as code', async (context) => {
  const summary = join(temporaryFolder(context), 'summary.md');
  writeFileSync(summary, 'of an earlier step\n');
  vi.stubEnv('GITHUB_STEP_SUMMARY', summary);
  const { stdout } = await recording(() => printAnswer({ text: 'Valkey\nkilled  *7 s*\n', passed: true }));
  assert.equal(stdout, 'Valkey\nkilled  *7 s*');
  assert.match(readFileSync(summary, 'utf8'), /^of an earlier step\n.*^ {4}Valkey\n {4}killed {2}\*7 s\*$/ms);
});

test('a campaign that is refused moves no earlier results', async (context) => {
  const out = temporaryFolder(context);
  const record = { request: {}, started_at: '2026-01-01T00:00:00.000Z', finished: true };
  writeOutputFiles(out, { 'failover.json': JSON.stringify(record), 'report.html': 'earlier' });
  const before = contentsByPath(out);
  const { exitCode, stderr } = await runCli(['failover', 'etcd', '--name', 'Not A Name', '--out', out]);
  assert.equal(exitCode, 1);
  assert.match(stderr, /--name.*Not A Name/);
  assert.deepEqual(contentsByPath(out), before);
});

test('a fault is asked for by its label', async () => {
  const plan = (faults: string) => runCli(['failover', 'etcd', '--faults', faults, '--dry-run']);
  const { stdout } = await plan('freeze,host-failure');
  assert.match(stdout, /frozen-.*host-gone-|host-gone-.*frozen-/s);
});

test('the plan names faults as the table does, and says which time it tells', async () => {
  const plan = async (...options: string[]) =>
    (await runCli(['failover', 'etcd', '--dry-run', ...options])).stdout;
  const usual = await plan();
  assert.deepEqual(usual.match(/\S+(?= on the leader)/g)!.sort(), [
    'crash',
    'cut-off-from-its-peers',
    'freeze',
    'host-failure',
    'network-cut',
  ]);
  assert.match(usual, /side by side/i);
  assert.doesNotMatch(await plan('--jobs', '1'), /side by side/i);
});
