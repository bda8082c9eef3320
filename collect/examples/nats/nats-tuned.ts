import type { Stack } from 'dqlite-reliability';
import nats, { connectKv } from './nats.js';

// By default, any replica may answer a read, also one that has fallen silent. And the client pings its server only every two minutes.
export default {
  ...nats,
  name: 'NATS JetStream, leader reads, 5 s pings',
  connect: () => connectKv({ allow_direct: false }, { pingInterval: 5000 }),
} satisfies Stack;
