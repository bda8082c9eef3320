import { Kvm } from '@nats-io/kv';
import { connect } from '@nats-io/transport-node';
import type { Connection, Stack } from 'dqlite-reliability';

const nodes = ['nats1', 'nats2', 'nats3'];

/** What a node knows of the Raft group of the bucket. Only the leader knows whether the replicas are current. */
async function groupOf(
  node: string,
): Promise<{ leader?: string; replicas?: { current: boolean }[] } | undefined> {
  const answer = await (await fetch(`http://${node}:8222/jsz?streams=true`)).json();
  return answer.account_details?.[0]?.stream_detail?.[0]?.cluster;
}

export async function connectKv(bucket: { allow_direct: boolean }, options = {}): Promise<Connection> {
  // by default, the client gives a server up after ten attempts, and closes for good when none is left
  const nats = await connect({ servers: nodes, maxReconnectAttempts: -1, ...options });
  const kv = await new Kvm(nats).open('registers', bucket);
  return { read: async (key) => (await kv.get(key))?.string(), write: (key, value) => kv.put(key, value) };
}

export default {
  name: 'NATS JetStream',
  nodes,
  data: '/data',
  // A follower may answer a read, so the manual does not promise that you read your writes
  promises: 'none',
  // A write is acknowledged by a majority, but only synced every two minutes. The manual says that it may be lost if their hosts fail together
  mayLoseWrites: ['power-cut'],
  async setUp() {
    const nats = await connect({ servers: nodes });
    await new Kvm(nats).create('registers', { replicas: 3 }).finally(() => nats.close());
    const groups = await Promise.all(nodes.map(groupOf));
    const isInSync = groups.some((group) => group?.replicas?.filter(({ current }) => current).length === 2);
    if (!isInSync) throw new Error('the replicas of the bucket are not current yet');
  },
  // a client that creates a bucket lets replicas answer its reads
  connect: () => connectKv({ allow_direct: true }),
  connectToVerify: () => connectKv({ allow_direct: false }),
  leader: async (node) => (await groupOf(node))?.leader,
  isReady: async (node) => (await fetch(`http://${node}:8222/healthz`)).ok,
  async handOver(node) {
    const nats = await connect({ servers: node });
    await nats.request('$JS.API.STREAM.LEADER.STEPDOWN.KV_registers').finally(() => nats.close());
  },
  version: async (node) => (await (await fetch(`http://${node}:8222/varz`)).json()).version,
} satisfies Stack;
