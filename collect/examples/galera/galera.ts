import type { Connection, Stack } from 'dqlite-reliability';
import mysql, { type RowDataPacket } from 'mysql2/promise';

const nodes = ['galera1', 'galera2', 'galera3'];
const login = { user: 'app', password: 'app', database: 'app' };

export async function connect(options: { connectTimeout?: number } = {}): Promise<Connection> {
  const cluster = mysql.createPoolCluster();
  for (const host of nodes) cluster.add(host, { host, ...login, ...options });
  const pool = cluster.of('*', 'ORDER');
  return {
    async read(key) {
      const [[row]] = await pool.query<RowDataPacket[]>('SELECT v FROM registers WHERE k = ?', [key]);
      return row?.v;
    },
    write: (key, value) => pool.query('REPLACE INTO registers VALUES (?, ?)', [key, value]),
  };
}

// Galera has no leader, so faults hit the first node. That is the node which this client uses as long as it can connect to it.
export default {
  name: 'MariaDB Galera',
  nodes,
  data: '/var/lib/mysql',
  // A commit reaches all nodes before it is acknowledged. They apply it later, so without wsrep_sync_wait a read may be stale
  promises: 'none',
  mayLoseWrites: false,
  async setUp() {
    for (const host of nodes) {
      const db = await mysql.createConnection({ host, ...login });
      try {
        const [[state]] = await db.query<RowDataPacket[]>("SHOW STATUS LIKE 'wsrep_local_state_comment'");
        if (state?.Value !== 'Synced') throw new Error(`${host} is not in sync yet`);
        await db.query('CREATE TABLE IF NOT EXISTS registers (k VARCHAR(100) PRIMARY KEY, v TEXT)');
      } finally {
        db.destroy();
      }
    }
  },
  connect,
  // there is no role to hand over: on SIGTERM, a node tells the others that it leaves
  async handOver() {},
  async version(host) {
    const db = await mysql.createConnection({ host, ...login });
    const [[row]] = await db
      .query<RowDataPacket[]>('SELECT version() AS version')
      .finally(() => db.destroy());
    return row?.version;
  },
} satisfies Stack;
