import type { Stack } from 'dqlite-reliability';
import valkey, { connect } from './valkey.js';

// By default, ioredis asks the sentinels only when its connection breaks. With this option, it listens for their news of a failover.
export default {
  ...valkey,
  name: 'Valkey with failoverDetector',
  connect: () => connect({ failoverDetector: true }),
} satisfies Stack;
