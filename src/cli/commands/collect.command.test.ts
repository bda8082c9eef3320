import assert from 'node:assert/strict';
import { execa } from 'execa';
import { test } from 'vitest';
import { scenarioNames } from '../../../collect/reading/read-scenario.js';
import { runCli } from '../../../test/helpers/run-cli.js';
import { packagePath } from '../../common/paths.js';

const MAIN = packagePath('dist/src/cli/main.js');
const collect = (...args: string[]) => runCli(['collect', ...args]);

test('--list is short in a terminal, and gives programs every name', async () => {
  const terminal = await execa('script', [
    '-qec',
    `"${process.execPath}" "${MAIN}" collect --list`,
    '/dev/null',
  ]);
  assert.match(terminal.stdout, /--list --all shows \d+ more scenarios\.\s*$/);
  const { stdout } = await collect('--list');
  assert.deepEqual(
    stdout.split('\n').map((line) => line.split(' ')[0]),
    scenarioNames(),
  );
  assert.match((await collect('--list', '--all')).stdout, /^Known bugs of dqlite:$/m);
  assert.match((await collect('--all', '--dry-run')).stderr, /--all needs --list/);
});

test('--databases plans the same runs as --releases', async () => {
  const plan = async (...args: string[]) =>
    (await collect('lost-leader/killed', '--dry-run', ...args)).stdout;
  const byDatabases = await plan('--databases', 'dqlite-sid,etcd');
  assert.match(byDatabases, /etcd/);
  assert.equal(byDatabases, await plan('--releases', 'sid,etcd'));
});
