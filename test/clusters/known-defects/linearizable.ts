import type { Stack } from '../../../collect/model/stack.js';
import store, { ask } from './store.js';

export default {
  ...store,
  promises: 'strict serializability',
  leader: (node) => ask(node, 'leader'),
} satisfies Stack;
