import { setTimeout as sleep } from 'node:timers/promises';
import type { Connection, Stack } from 'dqlite-reliability';
import mysql, { type RowDataPacket } from 'mysql2/promise';

const nodes = ['galera1', 'galera2', 'galera3'];
const login = { user: 'app', password: 'app', database: 'app' };

export async function connect(options: { connectTimeout?: number } = {}): Promise<Connection> {
  const cluster = mysql.createPoolCluster();
  const add = (host: string) => cluster.add(host, { host, ...login, ...options });
  nodes.forEach(add);
  // mysql2 drops a node for good after five errors, and so would never return from an outage of all nodes. Added again, the node comes
  // last. With restoreNodeTimeout it would stay first, and requests would wait for it again and again while it is silent
  cluster.on('remove', (host) => setTimeout(add, 1000, host));
  const pool = cluster.of('*', 'ORDER');
  return {
    async read(key) {
      const [[row]] = await pool.query<RowDataPacket[]>('SELECT v FROM registers WHERE k = ?', [key]);
      return row?.v;
    },
    write: (key, value) => pool.query('REPLACE INTO registers VALUES (?, ?)', [key, value]),
  };
}

/** Asks one node on a connection of its own. */
async function ask(host: string, sql: string): Promise<RowDataPacket | undefined> {
  const db = await mysql.createConnection({ host, ...login });
  const [rows] = await db.query<RowDataPacket[]>(sql).finally(() => db.destroy());
  return rows[0];
}

async function isReady(host: string): Promise<void> {
  const state = await ask(host, "SHOW STATUS LIKE 'wsrep_local_state_comment'");
  if (state?.Value !== 'Synced') throw new Error(`${host} is not in sync yet`);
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
    for (const host of nodes) await isReady(host);
    await ask('galera1', 'CREATE TABLE IF NOT EXISTS registers (k VARCHAR(100) PRIMARY KEY, v TEXT)');
  },
  connect,
  isReady,
  // there is no role to hand over: on SIGTERM, a node tells the others that it leaves
  async handOver() {},
  // The bootstrap of Galera's manual: the node with the last transaction forms a new cluster. Another node would lose writes
  async rescue({ stop, start, shell }) {
    await Promise.all(nodes.map((node) => stop(node)));
    const positions = await Promise.all(nodes.map((node) => shell(node, 'galera_recovery 2>/dev/null')));
    const numbers = positions.map((position) => Number(/:(-?\d+)/.exec(position)?.[1]));
    const first = nodes[numbers.indexOf(Math.max(...numbers))]!;
    await shell(
      first,
      "cd /var/lib/mysql && rm -f gvwstate.dat && sed -i '/safe_to_bootstrap/s/0/1/' grastate.dat",
    );
    await start(first);
    while (
      await isReady(first).then(
        () => false,
        () => true,
      )
    )
      await sleep(500);
    await Promise.all(nodes.filter((node) => node !== first).map((node) => start(node)));
  },
  version: async (host) => (await ask(host, 'SELECT version() AS version'))?.version,
} satisfies Stack;
