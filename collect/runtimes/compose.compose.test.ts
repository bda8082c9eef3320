import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { execa } from 'execa';
import { test } from 'vitest';
import { localEngine } from '../docker/api.js';
import { buildImage, imageName } from '../image/build.js';
import { clientSchema } from '../model/client-settings.js';
import { pollUntil } from '../observe/clock.js';
import { composeRuntime } from './compose.js';

test('a node that a killed campaign left frozen is removed by the next one', async (t) => {
  const runtime = composeRuntime(`test-frozen-${process.pid}`, () => {});
  t.onTestFinished(async () => {
    await runtime.removeLeftovers();
  });
  await runtime.prepare('trixie', new Set(['kvreadwrite']));
  const cluster = await runtime.up({
    release: 'trixie',
    workload: 'kvreadwrite',
    workers: 1,
    durationS: 5,
    driver: 'raft2',
  });
  await cluster.freeze(cluster.nodes[0]!, true);
  const removed = await runtime.removeLeftovers();
  assert.equal(removed.length, 5, `expected three nodes, the helper and their network, removed ${removed}`);
  assert.deepEqual(await runtime.removeLeftovers(), []);
});

test('the host of a killed node refuses connections at once, and the node comes back at the same address', async (t) => {
  const runtime = composeRuntime(`test-refused-${process.pid}`, () => {});
  t.onTestFinished(async () => {
    await runtime.removeLeftovers();
  });
  await runtime.prepare('trixie', new Set(['registers']));
  const settings = clientSchema.parse({ rate: 10 });
  const load = { workload: 'registers', settings, workers: 1, durationS: 5, ratePerS: 10, seed: 1 } as const;
  const spec = {
    release: 'trixie',
    workload: 'registers',
    workers: 1,
    durationS: 5,
    driver: 'client',
    load,
  } as const;
  const { nodes, signal, start, state } = await runtime.up(spec);
  const call = () =>
    new Promise((resolve) => {
      const socket = connect(nodes[0]!.address, () => resolve('connected'));
      socket.on('error', ({ code }: NodeJS.ErrnoException) => resolve(code));
      socket.on('connect', () => socket.destroy());
    });
  const answers = async () => (await call()) === 'connected' || undefined;
  assert.ok(await pollUntil(answers, { everyMs: 50, forMs: 10_000 }));
  const connection = connect(nodes[0]!.address).on('error', () => {});
  await once(connection, 'connect');
  const broken = new Promise<number>((resolve) => connection.resume().on('close', () => resolve(Date.now())));
  const killed = (await signal(nodes[0]!, 'SIGKILL'))!;
  assert.ok(killed <= (await broken), 'the crash is dated no later than the first connection that it breaks');
  const isRefused = async () => (await call()) === 'ECONNREFUSED';
  assert.ok(await pollUntil(isRefused, { everyMs: 5, forMs: 1000 }));
  const endedAtMs = await pollUntil(async () => (await state(nodes[0]!)).endedAtMs, {
    everyMs: 50,
    forMs: 10_000,
  });
  assert.ok(endedAtMs! >= killed && endedAtMs! <= Date.now());
  await start(nodes[0]!);
  assert.ok(await pollUntil(answers, { everyMs: 50, forMs: 10_000 }));
});

test('capabilities are found out even before any campaign has built images', async (t) => {
  const tools = imageName('network-tools', 'trixie');
  const kept = `${tools}-kept-${process.pid}`;
  await buildImage(localEngine(), 'network-tools', 'trixie', () => {});
  await execa('docker', ['tag', tools, kept]); // keeps the layers, so that the image is built again quickly
  t.onTestFinished(async () => {
    await execa('docker', ['rmi', kept]);
  });
  await execa('docker', ['rmi', tools]);
  assert.equal(
    await composeRuntime(`test-tried-${process.pid}`, () => {}).whyUnavailable('network'),
    undefined,
  );
});
