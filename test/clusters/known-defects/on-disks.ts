import type { Stack } from '../../../collect/model/stack.js';
import { ask } from './store.js';

export default {
  name: 'A store on disks',
  compose: 'on-disks.yml',
  nodes: ['store'],
  promises: 'none',
  recoversWithinS: 2,
  connect: async () => ({
    read: async (key) => (await ask('store', key)) || null,
    write: (key, value) => ask('store', `${key}/${value}`),
  }),
  async rescue({ stop, shell, start }) {
    await stop('store');
    await shell('store', 'rm /data/lock');
    await start('store');
  },
} satisfies Stack;
