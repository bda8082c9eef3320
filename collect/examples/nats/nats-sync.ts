import type { Stack } from 'dqlite-reliability';
import nats from './nats.js';

// Each server syncs a write before it acknowledges it.
export default {
  ...nats,
  name: 'NATS JetStream, sync always',
  compose: ['docker-compose.yml', 'sync.yml'],
  mayLoseWrites: false,
} satisfies Stack;
