import type { Stack } from 'dqlite-reliability';
import galera, { connect } from './galera.js';

// By default, mysql2 waits for 10 s for a connection before it tries the next node.
export default {
  ...galera,
  name: 'MariaDB Galera, connectTimeout 1 s',
  connect: () => connect({ connectTimeout: 1000 }),
} satisfies Stack;
