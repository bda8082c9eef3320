import type { Stack, Writer } from 'dqlite-reliability';
import { Connection } from 'rabbitmq-client';

const nodes = ['mq1', 'mq2', 'mq3'];
const queue = 'orders';

async function api(node: string, path: string, init: RequestInit = {}) {
  const headers = { authorization: `Basic ${btoa('guest:guest')}`, 'content-type': 'application/json' };
  const answer = await fetch(`http://${node}:15672/api/${path}`, { ...init, headers });
  if (!answer.ok) throw new Error(`${path}: ${await answer.text()}`);
  return init.method ? undefined : answer.json();
}

// A heartbeat of 5 s is the shortest that RabbitMQ's manual advises. With the default of 60 s, a client waits that long for a silent node
const open = () =>
  new Connection({ hosts: nodes.map((node) => `${node}:5672`), heartbeat: 5, connectionTimeout: 3000 }).on(
    'error',
    console.error,
  );

export default {
  name: 'RabbitMQ with a quorum queue',
  nodes,
  data: '/var/lib/rabbitmq',
  readyWithinS: 180,
  async setUp() {
    const running = (await api('mq1', 'nodes')).filter((node: { running: boolean }) => node.running);
    // a queue that is declared earlier has fewer members
    if (running.length < 3) throw new Error(`only ${running.length} nodes have joined`);
    const body = JSON.stringify({ durable: true, arguments: { 'x-queue-type': 'quorum' } });
    await api('mq1', `queues/%2F/${queue}`, { method: 'PUT', body });
  },
  async connect() {
    const rabbit = open();
    await rabbit.onConnect(5000);
    // with `confirm`, a message is acknowledged once a majority has it
    const publisher = rabbit.createPublisher({ confirm: true });
    return { write: (key) => publisher.send({ routingKey: queue, durable: true }, key) };
  },
  async *survivors() {
    const rabbit = open();
    try {
      const channel = await rabbit.acquire();
      // No message is acknowledged, so all go back into the queue when the connection closes
      for (let message = await channel.basicGet(queue); message; message = await channel.basicGet(queue))
        yield message.body;
    } finally {
      rabbit.unsafeDestroy();
    }
  },
  leader: async (node) => (await api(node, `queues/%2F/${queue}?disable_stats=true`)).leader,
  version: async (node) => (await api(node, 'overview')).rabbitmq_version,
} satisfies Stack<Writer>;
