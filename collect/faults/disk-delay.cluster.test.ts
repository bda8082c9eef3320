import assert from 'node:assert/strict';
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { test } from 'vitest';
import { packagePath } from '../../src/common/paths.js';
import { readIfThere } from '../../src/common/read-if-there.js';
import { confirmsFault } from '../../src/vocabulary/evidence.js';
import { containerOf, startIdleCluster } from '../../test/helpers/clusters/idle-cluster.js';
import { temporaryFolder } from '../../test/helpers/data/made-up-runs.js';
import { CAMPAIGN_LABEL } from '../docker/containers.js';
import { pollUntil } from '../observe/clock.js';
import { disksOf } from '../planning/disks.js';
import { composeRuntime } from '../runtimes/compose.js';
import { NODE_DATA_FOLDER } from '../runtimes/parts/node-arguments.js';
import diskDelay from './disk-delay.js';
import type { FaultContext } from './parts/fault.js';

const PATIENCE = { everyMs: 200, forMs: 120_000 };

async function listed(campaign: string, ...args: string[]) {
  return (
    await execa('docker', [...args, '-q', `--filter=label=${CAMPAIGN_LABEL}=${campaign}`], { lines: true })
  ).stdout;
}

/** The shortest of several, because a busy machine only adds time. `dd` counts its fdatasync. */
async function fdatasyncMs(campaign: string, node: string) {
  const id = await containerOf(campaign, node);
  const write = `dd if=/dev/zero of=${NODE_DATA_FOLDER}/.timed bs=4k count=1 conv=notrunc,fdatasync`;
  const { stderr } = await execa('docker', ['exec', id, 'sh', '-ec', `for i in $(seq 8); do ${write}; done`]);
  const timesMs = [...stderr.matchAll(/copied, (\S+) s/g)].map(([, seconds]) => 1000 * Number(seconds));
  assert.equal(timesMs.length, 8);
  return Math.min(...timesMs);
}

test('fdatasync takes 0, 10 and 100 ms longer in the target, and in no other node', async (context) => {
  const campaign = `test-disk-delay-${process.pid}`;
  const disks = disksOf({ faults: [{ kind: 'disk-delay' }], nodeSettings: { flush_ms: 3 } });
  const cluster = await startIdleCluster(context, campaign, disks);
  const target = cluster.nodes[1] ?? assert.fail();
  const delayed = async (limitMs: number) => {
    const names: string[] = [];
    for (const { name } of cluster.nodes)
      if ((await fdatasyncMs(campaign, name)) >= limitMs) names.push(name);
    return names;
  };

  assert.deepEqual(await delayed(10), []);
  assert.equal((await delayed(3)).length, cluster.nodes.length, 'every flush takes the fixed time');
  for (const severity of [10, 100]) {
    const injection = await diskDelay.prepare({ cluster, severity } as unknown as FaultContext);
    await injection.inject(target);
    assert.deepEqual(await delayed(10), [target.name]);
    const timeMs = await fdatasyncMs(campaign, target.name);
    assert.ok(timeMs >= severity && timeMs < 1.5 * severity + 10, `${timeMs} ms at ${severity} ms`);
    const [count, time] = await injection.measure(target);
    assert.ok(count && confirmsFault(count) && count.during >= 16, JSON.stringify(count));
    assert.ok(time && time.during >= severity);
    await injection.lift(target);
    assert.ok(await pollUntil(() => injection.hasEnded(target), PATIENCE));
    assert.deepEqual(await delayed(10), []);
  }

  // a flush that outlasts the fault confirms it too, and those of earlier faults do not count
  const hanging = await diskDelay.prepare({ cluster, severity: 5000 } as unknown as FaultContext);
  await hanging.inject(target);
  const flushing = fdatasyncMs(campaign, target.name);
  const isConfirmed = async () => (await hanging.measure(target)).some(confirmsFault);
  assert.ok(await pollUntil(isConfirmed, PATIENCE));
  const [begun, time] = await hanging.measure(target);
  await hanging.lift(target);
  const hasEndedAtOnce = await hanging.hasEnded(target);
  await flushing;
  assert.ok(!hasEndedAtOnce && (await pollUntil(() => hanging.hasEnded(target), PATIENCE)));
  assert.ok(begun && begun.during < 16 && !time, JSON.stringify([begun, time]));
});

test('a command that is killed during the fault leaves no container, volume, loop device or process', async (context) => {
  const name = `test-killed-${process.pid}`;
  context.onTestFinished(async () => {
    await composeRuntime(name, () => {}).removeLeftovers();
    rmSync(join(tmpdir(), `dqlite-reliability-${name}.lock`), { force: true });
  });
  const folder = temporaryFolder(context);
  const scenario = join(folder, 'slow.yml');
  writeFileSync(
    scenario,
    'workload: registers\nworkers: 4\nclient: { arrivals: closed }\nfault: { kind: disk-delay, target: leader, severity: 500, inject_at: 1 }',
  );
  const args = ['collect', scenario, '--duration', '200', '--name', name, '--out', join(folder, 'out')];
  const command = execa(process.execPath, [packagePath('dist/src/cli/main.js'), ...args], { reject: false });
  const hasDelayedFlush = async () => {
    const ids = await listed(name, 'ps');
    const readings = ids.map((id) =>
      execa('docker', ['exec', id, 'sh', '-c', 'cat /disks/*/control'], { reject: false }),
    );
    return (await Promise.all(readings)).some(({ stdout }) => /^[1-9]/m.test(stdout));
  };
  const traces = async () => [
    ...(await listed(name, 'ps', '-a')),
    ...(await listed(name, 'volume', 'ls')),
    ...(await listed(name, 'network', 'ls')),
    // a loop device cannot end while it is mounted
    ...readdirSync('/sys/block').filter((device) =>
      readIfThere(`/sys/block/${device}/loop/backing_file`)?.includes('/disk'),
    ),
    ...readdirSync('/proc').filter(
      (pid) => /^\d+$/.test(pid) && readIfThere(`/proc/${pid}/comm`) === 'delay-flushes\n',
    ),
  ];
  const isDelayed = await pollUntil(hasDelayedFlush, { ...PATIENCE, everyMs: 1000 });
  const before = await traces();

  command.kill('SIGKILL');
  assert.ok(isDelayed, (await command).stderr);
  assert.equal(before.filter((trace) => trace.startsWith('loop')).length, 3);
  await pollUntil(async () => (await traces()).length === 0, { ...PATIENCE, forMs: 60_000 });
  assert.deepEqual(await traces(), []);
});
