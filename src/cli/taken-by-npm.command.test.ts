import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../common/paths.js';

const npmRun = (words: string, env: Record<string, string> = {}) =>
  execa('npm', ['run', '--silent', ...words.split(' ')], { cwd: packagePath(), env, reject: false });

test('a forgotten -- gives an error with the corrected command line', async () => {
  const refused: Record<string, string> = {
    'collect no-such.yml --dry-run': 'collect -- no-such.yml --dry-run',
    'collect no-such.yml --out x --trials 3': 'collect -- … --trials <n> --out <dir>',
    'collect no-such.yml --out=x': 'collect -- … --out <dir>',
    'dataset subset no-such --out=x': 'dataset -- … --out <dir>',
  };
  for (const [typed, line] of Object.entries(refused)) {
    const { exitCode, stderr } = await npmRun(typed);
    assert.equal(exitCode, 1);
    assert.match(stderr, /^error: npm took --/m);
    assert.ok(stderr.endsWith(`\n  npm run ${line}`), stderr);
  }
});

test('npm’s own settings are not mistaken for a forgotten --', async () => {
  const own = { CI: 'true', npm_config_force: 'true', npm_config_only: 'prod', npm_config_dry_run: 'false' };
  const { exitCode, stdout, stderr } = await npmRun('collect -- --list', own);
  assert.equal(exitCode, 0, stderr);
  assert.match(stdout, /^baseline /m);
});
