import type { Stack } from 'dqlite-reliability';
import majority, { connect } from './mongodb-majority.js';

export default {
  ...majority,
  name: 'MongoDB, w=1',
  // The primary alone acknowledges a write, and rolls it back if another member takes over without it
  mayLoseWrites: true,
  connect: () => connect('w=1'),
} satisfies Stack;
