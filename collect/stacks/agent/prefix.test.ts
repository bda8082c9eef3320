import assert from 'node:assert/strict';
import { test } from 'vitest';
import type { AnyStack } from '../../model/stack.js';
import { withKeyPrefix } from './prefix.js';
import { survivorsOf } from './survivors.js';
import { connect, connectToVerify } from './values.js';

test('a run reads its own keys, and not those of an earlier run', async () => {
  const values = new Map([['old_k2', '2']]);
  const connection = {
    read: async (key: string) => values.get(key) ?? null,
    write: async (key: string, value: string) => values.set(key, value),
  };
  const stack = withKeyPrefix({ connect: async () => connection } as AnyStack, 'new_');
  await (await connect(stack)).write('k1', '1');
  const { read } = await connectToVerify(stack);
  assert.deepEqual([await read('k1'), await read('k2')], ['1', null]);
  assert.deepEqual([...values.keys()], ['old_k2', 'new_k1']);
  assert.equal(stack.survivors, undefined);
});

test('the messages that an earlier run has left in a queue are no survivors of this run', async () => {
  const queue = { nodes: [], survivors: async () => ['old_k1', 'old_k2', 'new_k1', 'k3'] };
  const keys: string[] = [];
  for await (const key of survivorsOf(withKeyPrefix(queue, 'new_'))) keys.push(key);
  assert.deepEqual(keys, ['k1']);
});

test('the functions of a stack keep their `this`, also with private fields', async () => {
  class Store {
    nodes = [];
    #leader = 'a';
    async primary() {
      return this.#leader;
    }
  }
  assert.equal(await withKeyPrefix(new Store(), 'new_').primary?.(), 'a');
});
