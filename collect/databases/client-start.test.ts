import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { Cluster } from '../model/cluster.js';
import { clientStartMs } from './cluster-api.js';

const STARTED =
  '{"anchor":{"reading_ns":9000000,"unix_ns":1795819799579292329,"monotonic_ns":1,"uncertainty_ns":205},"event":"started","started_ns":29000000}';

const startIn = (text: string) =>
  clientStartMs({ driver: { node: {} }, log: async () => text } as unknown as Cluster);

test('the first operation is due 20 ms after the client has read both of its clocks', async () => {
  const log = `2026-11-27T22:49:59.600068054Z connected\n2026-11-27T22:49:59.6Z ${STARTED}\n{"event":"ended"}\n`;
  assert.equal(await startIn(log), 1795819799599);
});

test('a client that has not begun has no start time', async () => {
  assert.equal(await startIn('dqlite-client: connecting\n'), undefined);
});
