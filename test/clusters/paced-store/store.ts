import type { Stack } from '../../../collect/model/stack.js';
import { ask } from '../known-defects/store.js';

export default {
  name: 'A store of a known speed',
  nodes: ['first', 'second'],
  promises: 'none',
  connect: async () => ({
    read: async (key) => (await ask('first', key)) || null,
    write: (key, value) => ask('first', `${key}/${value}`),
  }),
  leader: async (node) => ask(node, 'alive/yes').then(() => 'first'),
} satisfies Stack;
