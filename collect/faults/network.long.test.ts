import assert from 'node:assert/strict';
import { execa } from 'execa';
import { afterAll, beforeAll, test } from 'vitest';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { localEngine } from '../docker/api.js';
import { openNetworkShell } from '../docker/network-shell.js';
import { freeSubnets } from '../docker/subnet.js';
import { buildImage, imageName } from '../image/build.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { MECHANICS } from './index.js';
import type { FaultContext, Injection } from './parts/fault.js';

// The network faults are tried on containers that do nothing, so that only the fault is measured.

const IMAGE = imageName('network-tools', DEFAULT_RELEASE);
const LABEL = `dqlite-reliability.campaign=test-network-${process.pid}`;
const NETWORK = `test-network-${process.pid}`;
let nodes: Node[];

beforeAll(async () => {
  await buildImage(localEngine(), 'network-tools', DEFAULT_RELEASE, () => {});
  const [subnet] = freeSubnets();
  await execa('docker', ['network', 'create', '--label', LABEL, '--subnet', `${subnet}.0/24`, NETWORK]);
  nodes = Array.from({ length: 4 }, (_, i) => ({
    name: `${NETWORK}-${i + 1}`,
    address: { host: `${subnet}.${11 + i}`, port: 1 },
  }));
  await Promise.all(
    nodes.map(({ name, address }) => {
      const place = ['--name', name, '--network', NETWORK, '--ip', address.host, '--label', LABEL];
      return execa('docker', ['run', '--rm', '-d', '--init', ...place, IMAGE, 'sleep', '600']);
    }),
  );
});

afterAll(async () => {
  await execa('docker', ['rm', '-f', ...nodes.map(({ name }) => name)]);
  await execa('docker', ['network', 'rm', NETWORK]);
});

/** Injects a fault into the second node while the first leads, and gives `look` a function to measure it. */
async function injected(
  kind: keyof typeof MECHANICS,
  severity: number,
  look: (injection: Injection, seen: () => Promise<number>) => Promise<void>,
): Promise<void> {
  const cluster = {
    nodes,
    state: async () => ({ running: true }),
    networkShell: (node: Node) => openNetworkShell(localEngine(), node.name, IMAGE, LABEL),
  } as unknown as Cluster;
  const setting = { cluster, severity } as unknown as FaultContext;
  const injection = await MECHANICS[kind].prepare(setting);
  try {
    const [leader, target] = nodes as [Node, Node];
    await injection.inject(target, leader);
    await look(injection, async () => (await injection.measure(target))[0]!.during);
    await injection.lift(target);
    assert.equal(await injection.hasEnded(target), true);
  } finally {
    await injection.cleanUp?.();
  }
}

/** Measures the time of one ping between two nodes; undefined if there is no answer. */
async function pingMs(from: number, to: number): Promise<number | undefined> {
  const ping = ['ping', '-U', '-n', '-c', '3', '-i', '0.1', '-W', '0.3', nodes[to]!.address.host];
  const { stdout } = await execa('docker', ['exec', nodes[from]!.name, ...ping], { reject: false });
  const found = /= [\d.]+\/([\d.]+)\//.exec(stdout)?.[1];
  return found === undefined ? undefined : Number(found);
}

const within = (value: number | undefined, least: number, most: number) =>
  assert.ok(value !== undefined && value >= least && value <= most, `${value}, not ${least} to ${most}`);

/** Returns the smallest of several measurements, because other programs can only make a round trip longer. */
async function leastOf(looks: number, seen: () => Promise<number>): Promise<number> {
  let least = Number.POSITIVE_INFINITY;
  for (let i = 0; i < looks; i++) least = Math.min(least, await seen());
  return least;
}

test('a delay makes every round trip longer by the severity, and it is noticed if its helper dies', async () => {
  await injected('network-delay', 40, async (injection, seen) => {
    within(await leastOf(3, seen), 40, 44);
    within(await pingMs(3, 1), 40, 80);
    assert.match(injection.describeInjection!(), /^by (netem|a queue)$/);
    if (!/queue/.test(injection.describeInjection!())) return;
    const { stdout } = await execa('docker', ['ps', '-q', '--filter', `label=${LABEL}`]);
    for (const id of stdout.split('\n')) {
      await execa('docker', ['exec', id, 'pkill', '-KILL', 'nfq-delay'], { reject: false });
    }
    within(await seen(), 0, 36);
  });
});

test('a delay of one link does not affect the others', async () => {
  await injected('network-delay-link', 40, async (injection, seen) => {
    within(await leastOf(3, seen), 40, 44);
    within(await pingMs(3, 1), 0, 36);
    assert.equal(injection.describeInjection!(), `by a queue, from ${nodes[0]!.name}`);
  });
});

test('jitter delays each packet by a different time', async () => {
  await injected('network-jitter', 40, async (_, seen) => {
    // uniformly distributed up to 40 ms, so the standard deviation is 40 / sqrt(12) = 11.5
    within(await leastOf(4, seen), 7, 20);
  });
});

test('a link that is cut in one direction passes nothing in it, and other links still work', async () => {
  await injected('network-cut-link-out', 0, async (_, seen) => {
    assert.equal(await pingMs(1, 0), undefined);
    assert.notEqual(await pingMs(1, 2), undefined);
    assert.ok((await seen()) > 0);
  });
});

test('if two faults drop packets of one node, each counts its own, and each ends by itself', async () => {
  await injected('network-cut-link-out', 0, async (_, seen) => {
    await injected('network-cut-in', 0, async (__, seenByOther) => {
      await pingMs(1, 0);
      assert.equal(await seenByOther(), 0);
    });
    assert.ok((await seen()) > 0);
  });
});

test('a partition only cuts the links that it names', async () => {
  for (const [kind, cut] of [
    ['partition-quorum-loss', 3],
    ['partition-constrained', 4],
    ['partition-chained', 3],
  ] as const) {
    await injected(kind, 0, async (_, seen) => assert.equal(await seen(), cut));
  }
});
