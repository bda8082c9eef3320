import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterEach, beforeAll, beforeEach, test } from 'vitest';
import { packagePath } from '../src/common/paths.js';
import { buildImages } from '../src/tools/testing/first-builds.js';
import { CAPTURE, type Manifest } from './capture/format.js';
import { localEngine } from './docker/api.js';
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
  const out = join(folder, 'campaign');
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
  return JSON.parse(await readFile(join(folder, 'campaign', 'captures', run, CAPTURE.manifest), 'utf8'));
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
  const captures = (await readdir(join(folder, 'campaign', 'captures'))).filter(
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
  assert.ok(existsSync(join(folder, 'campaign', 'captures', run.run_id, CAPTURE.samples)));
});

test('for an unknown scenario, the error suggests a similar name', async () => {
  const { exitCode, all } = await collect('crash-leadr');
  assert.equal(exitCode, 1);
  assert.match(all, /unknown scenario: crash-leadr \(did you mean crash-leader\?\)/);
  assert.doesNotMatch(all, /\bat .*\.js:/);
});
