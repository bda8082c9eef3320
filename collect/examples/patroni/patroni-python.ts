import type { Stack } from 'dqlite-reliability';
import patroni from './patroni.js';

// config/load.py records keys and values, and makes the final reads, so lost writes are counted
export default {
  ...patroni,
  load: { service: 'python', file: '/results/requests.csv' },
  // the replicas follow the primary asynchronously
  mayLoseWrites: true,
  promises: 'none',
} satisfies Stack;
