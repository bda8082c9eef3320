import { rethrowBugs } from '../../src/common/environment-error.js';
import { containerNodes } from '../containers/container-nodes.js';
import { Containers } from '../containers/containers.js';
import type { Machine } from '../containers/machine.js';
import { onEachDevice } from '../faults/parts/network.js';
import type { NetworkShell, Nodes } from '../model/cluster.js';
import { addressOf, CLIENT, type Node } from '../model/node.js';
import type { Copy } from './compose/copy.js';
import type { StackCompose } from './compose/read.js';
import { stackPower } from './power.js';
import { rescue } from './rescue.js';
import { restartPolicies } from './restart-policies.js';
import { stackSigns } from './signs.js';
import type { Watcher } from './watcher.js';

interface StackNodesOptions {
  readonly compose: StackCompose;
  readonly copy: Copy;
  readonly watcher: Watcher;
  readonly machine: Machine;
  readonly image: string;
  readonly label: string;
  /** Whether a node's address falls silent when the node ends, as if its host had failed. */
  readonly losesAddress: boolean;
}

/** Takes over the nodes of a stack that is ready. `close` must be called before they are removed. */
export async function stackNodes(options: StackNodesOptions) {
  const { compose, copy, watcher, machine, image, label } = options;
  const { nodes: names, proxies, canHandOver, canRescue } = compose.stack.description;
  const containers = new Containers(
    [...copy.services, ['watcher', watcher] as const].map(([name, { id }]) => [name, { machine, id }]),
  );
  const serviceOf = (name: string): Node => {
    const { addresses } = copy.services.get(name)!;
    return { name, address: { host: addresses[0]!, port: 0 }, hosts: addresses };
  };
  const nodes = names.map(
    (name): Node => ({
      ...serviceOf(name),
      connect: (timeoutMs) => ({
        async leader() {
          const leader = await watcher.leader(name, timeoutMs);
          return leader && addressOf(serviceOf(leader));
        },
      }),
    }),
  );

  const controls = containerNodes(containers, {
    nodes,
    toolsImage: image,
    hogImage: image,
    label,
    disks: copy.nodeDisks,
  });
  const others = [...copy.services.keys()].filter((name) => !names.includes(name)).map(serviceOf);
  const power = await stackPower(controls.power, copy, containers, { nodes, others });
  const policies = await restartPolicies(containers, [...nodes, ...(power.services ?? [])]);
  await policies.switchOff();
  // the other services are sampled too, so that their CPU time is not taken for that of other programs
  await Promise.all([...copy.services.keys(), 'watcher'].map((name) => containers.findProcess({ name })));
  const isProxy = (name: string) => proxies.some((one) => name === one || name.replace(/-\d+$/, '') === one);
  // a service that has ended has given up its address, and the stack's own load may get it
  const peers = [...copy.services]
    .filter(([name, { addresses }]) => addresses.length > 0 && !names.includes(name) && !isProxy(name))
    .filter(([name]) => containers.of({ name }).pid)
    .map(([name]) => serviceOf(name));
  for (const node of nodes) {
    const { State } = await containers.inspect(node);
    if (!State.Running) throw new Error(`the node ${node.name} has ended with exit code ${State.ExitCode}`);
  }
  const signs = await stackSigns(compose.stack.description, nodes, containers, watcher);
  // the holder keeps the network while its node is down
  const networkShell = ({ name }: Node) => machine.networkShell(copy.services.get(name)!.holderId!);
  const hosts = options.losesAddress ? await failingHosts(nodes, containers, networkShell) : undefined;
  const stackControls: Nodes = {
    ...controls,
    peers,
    power,
    signs,
    restoreRestartPolicies: policies.restore,
    ...(canRescue && {
      rescue: () => rescue({ controls: stackControls, containers, watcher, signs, label }),
    }),
    ...(canHandOver && { handOver: ({ name }) => watcher.handOver(name) }),
    async freeze(node, frozen) {
      // a signal may follow, and the engine cannot change the policy of a frozen node whose health check hangs
      if (frozen) await policies.switchOff();
      await controls.freeze(node, frozen);
    },
    async signal(node, signal) {
      if (node.name === CLIENT) return controls.signal(node, signal);
      await policies.switchOff();
      if (signal !== 'SIGTERM') return controls.signal(node, signal);
      // as `docker stop` does it: with the image's own signal, and with SIGKILL after the grace period. The fault counts from now
      containers.post(node, 'stop').catch(rethrowBugs);
      return undefined;
    },
    async start(node) {
      if (!hosts || !nodes.includes(node)) return controls.start(node);
      await hosts.restart(node, () => controls.start(node));
    },
    networkShell,
    log: async (node) => compose.redact(await controls.log(node)),
  };
  return { nodes: stackControls, containers, close: async () => hosts?.close() };
}

/**
 * Takes the network devices of a node down when the node ends. Its name stays, as that of a real host does: a container that is gone loses
 * its name too, and Valkey's sentinels, for one, then never fail over.
 */
async function failingHosts(
  nodes: readonly Node[],
  containers: Containers,
  openShell: (node: Node) => Promise<NetworkShell>,
) {
  const shells = new Map(
    await Promise.all(nodes.map(async (node) => [node, await openShell(node)] as const)),
  );
  const setDevices = (node: Node, state: 'up' | 'down') =>
    shells.get(node)!.run(onEachDevice(`ip link set $dev ${state}`));
  const failures = new Map<Node, Promise<unknown>>();
  const watch = (node: Node) => {
    const failure = containers.exitOf(node).then(() => setDevices(node, 'down'));
    failure.catch(() => {}); // `restart` throws the error. Without a restart, the cluster has been removed
    failures.set(node, failure);
  };
  nodes.forEach(watch);
  return {
    async restart(node: Node, start: () => Promise<void>) {
      if (await containers.waitForExit(node)) {
        await failures.get(node);
        await setDevices(node, 'up');
      }
      await start();
      watch(node);
    },
    close: () => Promise.all([...shells.values()].map((shell) => shell.close())),
  };
}
