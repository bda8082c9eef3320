import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeAll, beforeEach, test } from 'vitest';
import { packagePath } from '../src/common/paths.js';
import { buildImages } from '../test/helpers/clusters/first-builds.js';
import { CAPTURE, type Manifest } from './capture/format.js';
import { localEngine } from './docker/api.js';
import { findCompose } from './docker/compose-command.js';
import { pollUntil } from './observe/clock.js';

const engine = localEngine();
const NAME = `test-collect-${process.pid}`;
const CLI = packagePath('dist', 'src', 'cli', 'main.js');
let folder: string;

beforeAll(buildImages);
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'collect-'));
});
afterEach(() => rm(folder, { recursive: true }));

function collect(...args: string[]) {
  const out = join(folder, 'data/mine');
  return execa(process.execPath, [CLI, 'collect', '--name', NAME, '--out', out, ...args], {
    reject: false,
    all: true,
    forceKillAfterDelay: false,
  });
}

async function leftBehind(): Promise<string[]> {
  const filter = encodeURIComponent(JSON.stringify({ label: [`dqlite-reliability.campaign=${NAME}`] }));
  const containers = await engine.call<{ Id: string }[]>('GET', `/containers/json?all=1&filters=${filter}`);
  const networks = await engine.call<{ Id: string }[]>('GET', `/networks?filters=${filter}`);
  return [...containers, ...networks].map(({ Id }) => Id);
}

async function manifestOf(run: string): Promise<Manifest> {
  return JSON.parse(await readFile(join(folder, 'data/mine', 'captures', run, CAPTURE.manifest), 'utf8'));
}

test('Ctrl-C in the middle of a campaign leaves no container, and --resume finishes the campaign', async () => {
  const args = ['2022/slow-cpu-follower', '2022/crash-follower', '--duration', '10', '--workers', '2'];
  const stopped = collect(...args);
  const running = async () => (await leftBehind()).length === 4 || undefined;
  const wasRunning = await pollUntil(running, { everyMs: 100, forMs: 60_000 });
  stopped.kill('SIGINT');
  const first = await stopped;
  assert.ok(wasRunning, first.all);
  assert.equal(first.exitCode, 130, first.all);
  assert.match(first.all, /add --resume/);
  assert.deepEqual(await leftBehind(), []);

  const again = await collect(...args);
  assert.equal(again.exitCode, 1);
  assert.match(again.all, /continue it with --resume/);

  const resumed = await collect('--resume');
  assert.equal(resumed.exitCode, 0, resumed.all);
  // on a busy machine an attempt may have failed, which is kept next to the run
  const captures = (await readdir(join(folder, 'data/mine', 'captures'))).filter(
    (name) => !/-a\d+$/.test(name),
  );
  assert.deepEqual(captures.sort(), ['crash-follower-w02-t1', 'slow-cpu-follower-0.25cpus-w02-t1']);
  assert.deepEqual(await leftBehind(), []);

  for (const more of [['crash-leader'], ['--trials', '2']]) {
    const refused = await collect('--resume', ...more);
    assert.equal(refused.exitCode, 1, refused.all);
    assert.match(refused.all, /another --out/);
  }
  const repeated = await collect('--resume', ...args);
  assert.equal(repeated.exitCode, 0, 'the same command again, with --resume');
});

test('the 100 writes of each worker are found as rows', async () => {
  const { exitCode, all } = await collect('2022/slow-cpu-follower', '--duration', '10', '--workers', '2');
  assert.equal(exitCode, 0, all);
  const { run, files } = await manifestOf('slow-cpu-follower-0.25cpus-w02-t1');
  assert.equal(run.status, 'complete');
  assert.equal(run.rows_found, 200);
  assert.equal(files.filter(({ path }) => path.startsWith(CAPTURE.results)).length, 4);
  assert.ok(existsSync(join(folder, 'data/mine', 'captures', run.run_id, CAPTURE.samples)));
});

test('the commands of the guide start a cluster of a finished campaign, which outlives the next campaign', async () => {
  const scenario = join(folder, 'short.yml');
  await writeFile(scenario, 'title: No fault\nworkload: registers\nworkers: 2\nclient: { rate: 50 }\n');
  const measured = await collect(scenario, '--duration', '2');
  assert.equal(measured.exitCode, 0, measured.all);
  const guide = await readFile(packagePath('docs', 'scenarios.md'), 'utf8');
  const [, commands = ''] = /## Start a cluster by hand.*?```sh\n(.*?)\n```/s.exec(guide) ?? [];
  const compose = (await findCompose()).command.join(' ');
  const [enter, start, query, stop] = commands.replaceAll('docker compose', compose).split('\n');
  // with the default name, the test would remove a developer's own cluster
  const env = { COMPOSE_PROJECT_NAME: 'test-by-hand' };
  const type = (line?: string) =>
    execa('sh', ['-ec', `${enter}\n${line}`], { cwd: folder, env, stdin: 'ignore' });

  try {
    await type(start);
    assert.match((await type(query)).stdout, /^42\s*$/m);
    const resumed = await collect('--resume');
    assert.equal(resumed.exitCode, 0, resumed.all);
    const roles = async () => {
      const { stdout } = await type(query?.replace('"SELECT 6 * 7"', '.cluster'));
      return stdout.match(/voter/g)?.length === 3 || undefined;
    };
    assert.ok(await pollUntil(roles, { everyMs: 200, forMs: 60_000 }), 'all three nodes become voters');
  } finally {
    await type(stop);
  }
  assert.equal((await type(`${compose} ps -q`)).stdout, '');
});

test('for an unknown scenario, the error suggests a similar name', async () => {
  const { exitCode, all } = await collect('crash-leadr');
  assert.equal(exitCode, 1);
  assert.match(all, /unknown scenario: crash-leadr \(did you mean crash-leader\?\)/);
  assert.doesNotMatch(all, /\bat .*\.js:/);
});
