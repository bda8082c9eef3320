import type { Stack } from 'dqlite-reliability';

// pgbench makes the load, so this stack needs no npm package. The health checks tell when it is ready.
export default {
  name: 'PostgreSQL with Patroni',
  nodes: ['pg1', 'pg2', 'pg3'],
  data: '/data',
  load: { service: 'pgbench', file: '/results/log.*' },
  recoversWithinS: 40,
  // Patroni keeps the name of the leader in etcd, where all nodes read it. Its own API would query PostgreSQL for each answer
  async leader() {
    const body = JSON.stringify({ key: btoa('/service/main/leader') });
    const response = await fetch('http://etcd:2379/v3/kv/range', { method: 'POST', body });
    const { kvs } = (await response.json()) as { kvs?: { value: string }[] };
    return kvs && atob(kvs[0]!.value);
  },
} satisfies Stack;
