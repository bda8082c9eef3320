import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { type TestContext, test, vi } from 'vitest';
import { DEFAULT_RELEASE } from '../../src/vocabulary/releases.js';
import { thisMachine } from '../containers/this-machine.js';
import { localEngine } from '../docker/api.js';
import { createContainer, removeLabelled } from '../docker/containers.js';
import { buildImage } from '../image/build.js';
import { nodeNamed } from '../model/node.js';
import { stackNodes } from './nodes.js';

const engine = localEngine();
const image = await buildImage(engine, 'driver', DEFAULT_RELEASE, () => {});
const label = `dqlite-reliability.campaign=test-health-${process.pid}`;
const node = nodeNamed('raft1');
/** A deadlock fails the test when this time is up. The health check's own timeout is longer. */
const DEADLOCK = { timeout: 60_000 };

/** Starts a node whose health checks follow each other at once, so that many faults hit one while it starts. */
async function startCheckedNode(t: TestContext) {
  t.onTestFinished(async () => void (await removeLabelled(engine, label)));
  const machine = await thisMachine(engine, { helper: image, tools: image }, label);
  const id = await createContainer(engine, label, {
    Image: image,
    Entrypoint: ['sleep', 'infinity'],
    Healthcheck: { Test: ['CMD', 'true'], Interval: 1e6, Timeout: 600e9 },
    HostConfig: { NetworkMode: 'none' },
  });
  await engine.call('POST', `/containers/${id}/start`);
  const stack = {
    compose: { stack: { description: { nodes: [node.name], proxies: [] } } },
    copy: { services: new Map([[node.name, { id, addresses: ['127.0.0.1'] }]]) },
    watcher: { id },
  } as unknown as Parameters<typeof stackNodes>[0];
  const { nodes: cluster, containers } = await stackNodes({ ...stack, machine, image, label });
  t.onTestFinished(() => cluster.freeze(node, false));
  return { cluster, containers };
}

test('the state of a frozen node is known while its health check hangs', DEADLOCK, async (t) => {
  const { cluster } = await startCheckedNode(t);
  for (let round = 0; round < 25; round++) {
    await sleep(7 * round);
    await cluster.freeze(node, true);
    assert.equal((await cluster.state(node)).running, true);
    await cluster.freeze(node, false);
  }
});

test('a node that is killed while frozen, as in a power cut, ends and restarts', DEADLOCK, async (t) => {
  const { cluster, containers } = await startCheckedNode(t);
  for (let round = 0; round < 10; round++) {
    await sleep(100 + 13 * round);
    await cluster.freeze(node, true);
    await cluster.signal(node, 'SIGKILL');
    if ((await cluster.state(node)).running) await cluster.freeze(node, false);
    assert.equal(await containers.exitOf(node), 137);
    await cluster.start(node);
    await cluster.restoreRestartPolicies?.();
  }
});

test('a node under a CPU limit is not inspected until it has ended', async (t) => {
  const { cluster, containers } = await startCheckedNode(t);
  await cluster.limitCpu(node, 0.5);
  const inspect = vi.spyOn(containers, 'inspect');
  assert.equal((await cluster.state(node)).running, true);
  assert.equal(inspect.mock.calls.length, 0);

  await cluster.signal(node, 'SIGKILL');
  await containers.waitForExit(node);
  assert.equal((await cluster.state(node)).exitCode, 137);
});
