import assert from 'node:assert/strict';
import { existsSync } from 'node:fs';
import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { createRandom } from '../../src/common/random.js';
import { buildImages, buildPrograms } from '../../test/helpers/clusters/first-builds.js';

const CLI = packagePath('dist', 'src', 'cli', 'main.js');
const INSTANTS = 10;
const random = createRandom(Number(process.env['SEED'] ?? 1));

/** Together these use everything that faults are made of, such as rules, control groups and CPU hogs. */
const SCENARIOS = {
  compose: [
    ...['network-delay-leader', 'network-cut-follower', 'network-rate-leader', 'disk-slow-follower'],
    ...['disk-full-follower', 'power-cut', 'cpu-contention', 'pause-leader', 'join'],
  ],
  process: ['disk-full-follower', 'power-cut', 'cpu-contention', 'cpu-limit-leader', 'pause-leader', 'join'],
};

for (const runtime of ['compose', 'process'] as const) {
  test(`${runtime}: nothing is left of ${INSTANTS} campaigns that were killed or got Ctrl-C at random moments`, async (t) => {
    await (runtime === 'compose' ? buildImages() : buildPrograms());
    const folder = await mkdtemp(join(tmpdir(), 'left-behind-'));
    t.onTestFinished(() => rm(folder, { recursive: true }));
    const name = `test-left-${runtime}-${process.pid}`;
    const args = [
      ...SCENARIOS[runtime],
      '--runtime',
      runtime,
      '--within',
      '8',
      '--rate',
      '60',
      '--trials',
      '9',
    ];
    const begin = () => {
      const begun = existsSync(join(folder, 'campaign.json'));
      const more = begun ? ['--resume'] : args;
      return execa(process.execPath, [CLI, 'collect', '--name', name, '--out', folder, ...more], {
        reject: false,
        all: true,
      });
    };
    const before = await machineState();
    for (let instant = 0; instant < INSTANTS; instant++) {
      const killed = begin();
      await sleep(2000 + random() * 12_000);
      killed.kill('SIGKILL');
      await killed;
      const next = begin();
      await sleep(5000 + random() * 10_000);
      next.kill('SIGINT');
      const { all, exitCode } = await next;
      assert.notEqual(exitCode, 0, all);
      assert.deepEqual(leftBehind(before, await machineState()), [], all);
    }
  });
}

/** Everything that clusters and faults may create, by kind, with one line for each thing. */
type MachineState = Readonly<Record<string, readonly string[]>>;

/** The programs of nodes, clients and faults. That of the collector itself begins with node. */
const PROGRAM =
  /^(?!\S*node\s).*\b(client|dqlite\S*|kvreadwrite|write100-then-read|nfq-delay|strace|cpu-hog)(\s|$)/;

/** Docker mounts `netns/default` for its first container on the host's network, and keeps it. */
const MOUNT_OF_DOCKER = /^overlay |\/docker\/netns\/default /;

/** Reads the current state. What a later state has in addition was left behind. */
async function machineState(): Promise<MachineState> {
  return {
    containers: await lines('docker', 'ps', '-a', '--format', '{{.Names}}'),
    networks: await lines('docker', 'network', 'ls', '--format', '{{.Name}}'),
    volumes: await lines('docker', 'volume', 'ls', '-q'),
    'iptables rules': (
      await Promise.all(
        ['filter', 'mangle', 'nat'].map((table) => lines('iptables', '-w', '-t', table, '-S')),
      )
    ).flat(),
    qdiscs: await lines('tc', 'qdisc', 'show'),
    'packet queues': await fileLines('/proc/net/netfilter/nfnetlink_queue'),
    'loop devices': await lines('losetup', '-a'),
    mounts: (await fileLines('/proc/self/mounts')).filter((line) => !MOUNT_OF_DOCKER.test(line)),
    swap: await fileLines('/proc/swaps'),
    'control groups': await lines('find', '/sys/fs/cgroup', '-type', 'd', '-name', '*dqlite-reliability*'),
    processes: await processes(),
    'files in /tmp': await ours('/tmp'),
    'files in /var/tmp': await ours('/var/tmp'),
  };
}

/** Describes what `after` has in addition to `before`; empty if nothing was left behind. */
function leftBehind(before: MachineState, after: MachineState): string[] {
  return Object.entries(after).flatMap(([kind, now]) => {
    const known = new Set(before[kind]);
    return now.filter((line) => !known.has(line)).map((line) => `${kind}: ${line}`);
  });
}

async function lines(command: string, ...args: string[]): Promise<string[]> {
  return (await execa(command, args, { lines: true })).stdout.filter(Boolean);
}

async function fileLines(path: string): Promise<string[]> {
  return (await readFile(path, 'utf8').catch(() => '')).split('\n').filter(Boolean);
}

async function processes(): Promise<string[]> {
  const all = await lines('ps', '-eo', 'args=,pid=');
  return all.filter((line) => PROGRAM.test(line));
}

/** The folders of clusters. Lock files are empty and may stay. */
async function ours(folder: string): Promise<string[]> {
  return (await readdir(folder)).filter((name) => /^dqlite-reliability-/.test(name));
}
