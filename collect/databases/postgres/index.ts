import type { Address } from '../../model/node.js';
import type { MemberRole } from '../../model/node-roles.js';
import type { Database, NodeClient } from '../parts/database.js';
import { fetchJson, postJson } from '../parts/post-json.js';

/** The port of the etcd member that `postgres_node.go` runs beside Patroni. */
export const ETCD_PORT = 2379;
const PATRONI_PORT = 8008;
const KEY_PREFIX = '/service/main/';

interface Member {
  conn_url: string;
  state: string;
  role: string;
  replication_state?: string;
}

export default {
  image: {
    build: 'golang-github-jackc-pgx-v4-dev',
    // Patroni cannot use etcd without python3-etcd
    run: 'etcd-server patroni python3-etcd postgresql',
    imports: 'github.com/jackc/pgx/v4',
  },
  connect,
} satisfies Database;

/** Reads Patroni's state from the node's etcd member. Patroni's own API is not polled, because it queries PostgreSQL for each answer. */
function connect({ host, port, dial, database }: Address, timeoutMs: number): NodeClient {
  /** Returns the value of the key `from`. With `to`, returns the values of all keys from `from` up to, but not including, `to`. */
  const readValues = async (from: string, to?: string): Promise<string[]> => {
    const etcd = { host, port: ETCD_PORT, dial };
    const range = { key: btoa(KEY_PREFIX + from), ...(to && { range_end: btoa(KEY_PREFIX + to) }) };
    const body = { ...range, serializable: true };
    const { kvs } = await postJson<{ kvs?: { value: string }[] }>(etcd, '/v3/kv/range', timeoutMs, body);
    return (kvs ?? []).map(({ value }) => Buffer.from(value, 'base64').toString());
  };
  const synchronousFollower = async (): Promise<string | undefined> => {
    const [sync = '{}'] = await readValues('sync');
    const { sync_standby } = JSON.parse(sync);
    return sync_standby ? `${sync_standby}:${port}` : undefined;
  };
  return {
    synchronousFollower,
    async leader() {
      const [leader] = await readValues('leader');
      return leader && `${leader}:${port}`;
    },
    /** A primary that was frozen takes writes until Patroni's next round, although its etcd member already names the new leader. */
    async takesWrites() {
      const { state, role } = await fetchJson<Member>(
        { host, port: PATRONI_PORT, dial },
        '/patroni',
        timeoutMs,
      );
      return state === 'running' && role === 'primary';
    },
    /** Uses dqlite's names for roles: `voter` is a member that is ready, and `standby` one that is not ready yet. */
    async members() {
      // 0 follows / in ASCII, so this range has all keys that begin with members/
      const members = (await readValues('members/', 'members0')).map((text) => JSON.parse(text) as Member);
      // in synchronous mode, no node may take over until Patroni has chosen a synchronous replica
      const canFailOver = database !== 'postgres-sync' || (await synchronousFollower());
      return new Map(
        members.map(({ conn_url, state, role, replication_state }): [string, { role: MemberRole }] => {
          // A replica counts as ready only once it is streaming from the leader. Before that, a leader loss would lose writes
          const isReady = state === 'running' && (role !== 'replica' || replication_state === 'streaming');
          return [new URL(conn_url).host, { role: canFailOver && isReady ? 'voter' : 'standby' }];
        }),
      );
    },
  };
}
