import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'vitest';
import { confirmsFault } from '../../src/vocabulary/evidence.js';
import { assertTells } from '../../test/helpers/facts.js';
import { powerOf } from '../disks/power.js';
import type { Nodes, Power } from '../model/cluster.js';
import { type Disks, TEST_BYTES, type TestBytes } from '../model/disks.js';
import { nodeNamed } from '../model/node.js';
import type { FaultContext, Injection } from './parts/fault.js';
import powerCut from './power-cut.js';

const DB = nodeNamed('db');
const CLEAN_CUT: TestBytes = { synced: TEST_BYTES, unsynced: 0 };

/** Cuts the power of a node whose disks then keep these bytes. As with cgroup v1, a frozen process only dies when it is thawed. */
async function cutPower(kept: readonly TestBytes[], power: Partial<Power> = {}) {
  const steps: string[] = [];
  const dead = new Set<string>();
  const note = async (step: string) => void steps.push(step);
  const diskOf = (bytes: TestBytes): Disks => ({
    sync: () => note('sync'),
    writeUnsynced: () => note('write'),
    cut: () => note('cut'),
    remount: () => note('remount').then(() => [bytes]),
  });
  const cluster: Partial<Nodes> = {
    nodes: [DB],
    power: { disks: kept.map(diskOf), ...power },
    state: async ({ name }) => ({ running: !dead.has(name), exitCode: null, killedForMemory: false }),
    signal: ({ name }, signal) => note(`${signal} ${name}`),
    freeze({ name }, isFrozen) {
      if (!isFrozen) dead.add(name);
      return note(`${isFrozen ? 'freeze' : 'thaw'} ${name}`);
    },
    start({ name }) {
      dead.delete(name);
      return note(`start ${name}`);
    },
  };
  const fault: Injection = await powerCut.prepare({ cluster } as FaultContext);
  await fault.inject(DB, DB);
  return { fault, steps, dead };
}

async function evidenceOf(...kept: TestBytes[]) {
  const { fault } = await cutPower(kept);
  return (await fault.measure(DB)).map((row) => [row.metric, row.during, confirmsFault(row)]);
}

test('nodes and the services on their disks are frozen before the cut, killed after it, and started again', async () => {
  const { fault, steps, dead } = await cutPower([CLEAN_CUT], { services: [nodeNamed('sentinel')] });
  await fault.lift(DB);
  const both = (step: string) => [`${step} db`, `${step} sentinel`];
  assert.deepEqual(steps, [
    'sync',
    'write',
    ...both('freeze'),
    'cut',
    ...both('SIGKILL'),
    ...both('thaw'),
    'remount',
    ...both('start'),
  ]);
  assert.equal(await fault.hasEnded(DB), true);
  dead.add('sentinel');
  assert.equal(await fault.hasEnded(DB), false);
});

test('a cut is confirmed if every disk has kept what was synced, and nothing else', async () => {
  assert.deepEqual(await evidenceOf(CLEAN_CUT, CLEAN_CUT), [
    ['unsynced_bytes', 0, true],
    ['synced_bytes', TEST_BYTES, true],
  ]);
});

test('one disk that has kept too much, or too little, leaves a cut unconfirmed', async () => {
  assert.deepEqual(await evidenceOf(CLEAN_CUT, { ...CLEAN_CUT, unsynced: 4096 }), [
    ['unsynced_bytes', 4096, false],
  ]);
  assert.deepEqual(await evidenceOf(CLEAN_CUT, { ...CLEAN_CUT, synced: 512 }), [
    ['synced_bytes', 512, false],
  ]);
});

test('there is no evidence without a disk, or if a file beside the disks has survived', async () => {
  await assert.rejects(evidenceOf(), /no disk to cut/);
  const { fault } = await cutPower([CLEAN_CUT], { findSurvivor: async () => 'db wrote /wal' });
  await assert.rejects(fault.measure(DB), /db wrote \/wal/);
});

test('the test bytes of each file system are counted after it was mounted anew', async () => {
  let counts = '65536 65536\n65536 65536\n';
  const remount = async () => {
    counts = '65536 0\n512 4096\n';
  };
  assert.deepEqual(await powerOf(async () => counts, remount).remount(), [
    CLEAN_CUT,
    { synced: 512, unsynced: 4096 },
  ]);
});

test.skipIf(process.platform !== 'linux')(
  'a cut tells after how many seconds the kernel writes data back',
  async () => {
    const centiseconds = Number(readFileSync('/proc/sys/vm/dirty_expire_centisecs', 'utf8'));
    const { fault } = await cutPower([CLEAN_CUT]);
    assertTells(fault.describeInjection?.(), `${centiseconds / 100} s`);
  },
);

test('a script that fails on the disks fails its step of the cut', async () => {
  const disks = powerOf(
    () => Promise.reject(new Error('no space left')),
    async () => {},
  );
  for (const step of [disks.sync, disks.writeUnsynced, disks.cut])
    await assert.rejects(step, /no space left/);
});
