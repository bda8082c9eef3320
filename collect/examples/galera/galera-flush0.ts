import type { Stack } from 'dqlite-reliability';
import galera from './galera.js';

// InnoDB writes and syncs its log once a second, and not at each commit. Guides to Galera often advise this.
export default {
  ...galera,
  name: 'MariaDB Galera, flush once a second',
  compose: ['docker-compose.yml', 'flush0.yml'],
  mayLoseWrites: true,
} satisfies Stack;
