import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { noop } from 'cockatiel';
import type { ClusterStack } from 'dqlite-reliability';
import { Etcd3 } from 'etcd3';

const context = 'kind-failover';
/** The address of a node of Kubernetes. etcd.yml opens a port for all pods, and one for each. */
const host = process.env['NODE_IP'];

// Each command names the context, so that `kubectl config use-context` in another window cannot turn a fault on another cluster
const kubectl = (...args: string[]) =>
  promisify(execFile)('kubectl', ['--context', context, '--namespace', 'default', ...args]);
const rolledOut = () => kubectl('rollout', 'status', 'statefulset/etcd', '--timeout=120s');
const signal = (name: string) => (pod: string) =>
  kubectl('exec', pod, '--', 'sh', '-c', `read pid < /data/pid; kill -${name} $pid`);

const client = () =>
  new Etcd3({
    hosts: `${host}:30379`,
    // Behind a Service, the client knows one address. Its circuit breaker would turn an election of 2 s into 12 s of downtime
    faultHandling: { host: () => noop, global: noop },
    // A Service leaves open connections where they are, and may send a new one to a frozen pod too. After a missed deadline, the client
    // makes a new channel. That only gets a new connection if channels do not share theirs
    defaultCallOptions: () => ({ deadline: Date.now() + 2000 }),
    grpcOptions: { 'grpc.use_local_subchannel_pool': 1 },
  });

async function ask(pod: string, path: string) {
  const answer = await fetch(`http://${host}:3038${pod.at(-1)}/v3/${path}`, { method: 'POST', body: '{}' });
  return answer.json();
}

/** The name of each member, by its id. Asking for the members can hang during an election. */
const members = new Map<string, string>();

export default {
  name: 'etcd on Kubernetes',
  cluster: context,
  recoversWithinS: 15,
  async setUp() {
    if (!host) throw new ReferenceError('NODE_IP is not set');
    await rolledOut();
    for (const { ID, name } of (await ask('etcd-0', 'cluster/member/list')).members) members.set(ID, name);
  },
  async connect() {
    const etcd = client();
    return {
      read: (key) => etcd.get(key).string(),
      write: (key, value) => etcd.put(key).value(value).exec(),
    };
  },
  removeKeys: (prefix) => client().delete().prefix(prefix).exec(),
  faults: {
    'pod deleted': { inject: (pod) => kubectl('delete', 'pod', pod) },
    'pod frozen': { inject: signal('STOP'), lift: signal('CONT') },
    'rolling restart': { inject: () => kubectl('rollout', 'restart', 'statefulset/etcd').then(rolledOut) },
  },
  // With an operator that keeps the role in a label, primary() can take the place of these two
  nodes: ['etcd-0', 'etcd-1', 'etcd-2'],
  leader: async (pod) => members.get((await ask(pod, 'maintenance/status')).leader),
  version: async (pod) => (await ask(pod, 'maintenance/status')).version,
} satisfies ClusterStack;
