import type { Stack } from 'dqlite-reliability';
import nats, { connectKv } from './nats.js';

// By default, the client pings its server every two minutes, and leaves it when two pings have no answer.
export default {
  ...nats,
  name: 'NATS JetStream with a ping every 5 s',
  connect: () => connectKv({ pingInterval: 5000 }),
} satisfies Stack;
