import assert from 'node:assert/strict';
import { test, vi } from 'vitest';
import { memoryStack } from '../../../test/helpers/fakes/memory-stack.js';
import { Leaders } from './leaders.js';
import { nodeFinder } from './node-names.js';

test('one node that names itself for some time, while the others name none, is the leader, and so is the next that does', async (t) => {
  vi.useFakeTimers();
  t.onTestFinished(() => void vi.useRealTimers());
  const primaries = new Set(['db1']);
  const nodes = ['db1', 'db2', 'db3'];
  const stack = {
    ...memoryStack(),
    nodes,
    leader: async (node: string) => (primaries.has(node) ? node : null),
  };
  const leaders = new Leaders(
    stack,
    nodeFinder({ db1: [], db2: [], db3: [] }, async () => []),
  );
  // so it also looks while a cluster forms
  await assert.rejects(leaders.expectOne(), /one to name itself/);
  vi.advanceTimersByTime(5000);
  await leaders.expectOne();
  assert.equal(await leaders.ask('db3'), 'db1');

  // the old primary is cut off, and does not know of its successor
  primaries.add('db2');
  assert.deepEqual(
    [await leaders.ask('db2'), await leaders.ask('db1'), await leaders.ask('db3')],
    ['db2', 'db1', 'db2'],
  );
  await assert.rejects(leaders.expectOne(), /'db1' from db1, 'db2' from db2/);
});
