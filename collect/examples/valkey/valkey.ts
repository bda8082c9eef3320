import type { Connection, Stack } from 'dqlite-reliability';
import { Redis } from 'ioredis';

const nodes = ['valkey1', 'valkey2', 'valkey3'];
const sentinels = [1, 2, 3].map((n) => ({ host: `sentinel${n}`, port: 26379 }));
const clients = new Map<string, Redis>();
function direct(host: string, port = 6379): Redis {
  if (!clients.has(host)) clients.set(host, new Redis(port, host));
  return clients.get(host)!;
}

export async function connect(options: { failoverDetector?: boolean } = {}): Promise<Connection> {
  const redis = new Redis({ sentinels, name: 'main', ...options });
  return { read: (key) => redis.get(key), write: (key, value) => redis.set(key, value) };
}

async function isReady(node: string): Promise<void> {
  const info = await direct(node).info('replication');
  const isInSync = info.includes('role:master')
    ? info.match(/state=online/g)?.length === 2
    : info.includes('master_link_status:up');
  if (!isInSync) throw new Error(`${node} does not replicate yet`);
}

export default {
  name: 'Valkey with Sentinel',
  nodes,
  data: '/data',
  // Replication is asynchronous: Sentinel's manual does not guarantee that acknowledged writes are retained
  promises: 'none',
  mayLoseWrites: true,
  async setUp() {
    for (const { host, port } of sentinels) {
      const info = await direct(host, port).info('sentinel');
      if (!info.includes('slaves=2,sentinels=3')) throw new Error(`${host} does not know all servers yet`);
    }
    for (const node of nodes) await isReady(node);
  },
  connect,
  isReady,
  async leader(node) {
    const [role, primary] = await direct(node).role();
    return role === 'master' ? node : String(primary);
  },
  handOver: () => direct('sentinel1', 26379).call('SENTINEL', 'FAILOVER', 'main'),
  version: async (node) => /valkey_version:(\S+)/.exec(await direct(node).info('server'))?.[1],
} satisfies Stack;
