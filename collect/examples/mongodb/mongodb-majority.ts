import type { Connection, Stack } from 'dqlite-reliability';
import { type Db, MongoClient } from 'mongodb';

const nodes = ['mongo1', 'mongo2', 'mongo3'];
const clients = new Map(
  nodes.map((node) => [node, new MongoClient(`mongodb://${node}/?directConnection=true`)]),
);
const admin = (node: string): Db => clients.get(node)!.db('admin');

export async function connect(options: string): Promise<Connection> {
  const client = await MongoClient.connect(`mongodb://${nodes.join(',')}/test?replicaSet=rs0&${options}`);
  const registers = client.db().collection<{ _id: string; value: string }>('registers');
  return {
    read: async (_id) => (await registers.findOne({ _id }))?.value,
    write: (_id, value) => registers.updateOne({ _id }, { $set: { value } }, { upsert: true }),
  };
}

export default {
  name: 'MongoDB, majority',
  nodes,
  data: '/data/db',
  // What a majority has acknowledged is not rolled back. Only the read concern "linearizable" rules out stale reads
  promises: 'none',
  mayLoseWrites: false,
  async setUp() {
    const first = admin('mongo1');
    const members = nodes.map((host, _id) => ({ _id, host }));
    const { setName } = await first.command({ hello: 1 });
    if (!setName) await first.command({ replSetInitiate: { _id: 'rs0', members } });
    const status = await first.command({ replSetGetStatus: 1 });
    const isInSync = status.members.every(({ state }: { state: number }) => state === 1 || state === 2);
    if (!isInSync || status.writableVotingMembersCount < 3) throw new Error('not all members can vote yet');
  },
  connect: () => connect('w=majority&readConcernLevel=majority'),
  leader: async (node) => (await admin(node).command({ hello: 1 })).primary,
  async isReady(node) {
    const { isWritablePrimary, secondary, primary } = await admin(node).command({ hello: 1 });
    return Boolean((isWritablePrimary || secondary) && primary);
  },
  handOver: (node) => admin(node).command({ replSetStepDown: 60 }),
  version: async (node) => (await admin(node).command({ buildInfo: 1 })).version,
} satisfies Stack;
