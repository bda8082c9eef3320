import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { COMPOSE_FILE, stackSource, writeStackFiles } from '../../test/helpers/fakes/made-up-stack.js';

const collect = (cwd: string, args: string, env = {}) =>
  execa(process.execPath, [packagePath('dist', 'src', 'cli', 'main.js'), 'collect', ...args.split(' ')], {
    cwd,
    env,
    reject: false,
    all: true,
  });

test('without Docker, a dry run plans five losses for each stack, and no dqlite', async (t) => {
  const path = writeStackFiles(t, {
    'a.ts': stackSource('leader() {}'),
    'b.ts': stackSource(),
    'c.ts': stackSource(),
  });
  const { all, exitCode } = await collect(path(''), '--stack a.ts,b.ts --stack c.ts --dry-run', { PATH: '' });
  assert.equal(exitCode, 0, all);
  assert.match(all, /^15 runs, about \d+ min/m);
  assert.match(all, /killed-registers-w08-a-t1 .* crash on the leader/);
  assert.match(all, /killed-registers-w08-b-t1 .* crash on db1/);
  assert.match(all, /Compose files were not checked/);
});

test('a dry run refuses a Compose file that cannot be isolated', async (t) => {
  const compose = COMPOSE_FILE.replace('{', '{ privileged: true,');
  const path = writeStackFiles(t, { 'a.ts': stackSource(), 'compose.yml': compose });
  const { all, exitCode } = await collect(path(''), '--stack a.ts --dry-run');
  assert.equal(exitCode, 1);
  assert.match(all, /cannot be isolated:\n.*privileged/);
});

test('with --skip-unsupported, each system gets the scenarios that it can run', async (t) => {
  const path = writeStackFiles(t, { 'a.ts': stackSource('leader() {}') });
  const args = 'lost-leader/killed lost-leader/handed-over --stack a.ts --releases etcd --dry-run';
  const refused = await collect(path(''), args, { PATH: '' });
  assert.equal(refused.exitCode, 1);
  const { all, exitCode } = await collect(path(''), `${args} --skip-unsupported`, { PATH: '' });
  assert.equal(exitCode, 0, all);
  assert.match(all, /^Left out: shutdown does not work with a/m);
  assert.deepEqual(all.match(/\S+(?=-t1 )/g)!.sort(), [
    'handed-over-registers-w08-etcd',
    'killed-registers-w08-a',
    'killed-registers-w08-etcd',
  ]);
});
