import { type NetworkShell, type Nodes, runningNodes } from '../../model/cluster.js';
import type { Node } from '../../model/node.js';
import type { FaultContext, Injection, Measurement } from './fault.js';

interface NetworkFault {
  /** Returns the command that injects the fault. `other` is the node at the other end of the link, for faults of a single link. */
  inject(other: Node): string;
  lift(other: Node): string;
  statsCommand: string;
  metric: Measurement['metric'];
  /** Returns the number of affected packets from the output of `statsCommand`; 0 without the fault. */
  countPackets(output: string): number;
}

/** Prepares a fault that runs commands in the target's network namespace. The target is not known yet, so every node gets a shell. */
export async function networkInjection({ cluster }: FaultContext, fault: NetworkFault): Promise<Injection> {
  const { run, forgetStaleShells, close } = await openShells(cluster);
  let other: Node;
  return {
    async inject(target, leader) {
      other = otherEnd(cluster, target, leader);
      await forgetStaleShells();
      await run(target, fault.inject(other));
    },
    async measure(target) {
      const during = fault.countPackets(await run(target, fault.statsCommand));
      return [{ metric: fault.metric, node: target.name, before: null, during, threshold: 1 }];
    },
    lift: (target) => run(target, fault.lift(other)),
    hasEnded: async (target) => fault.countPackets(await run(target, fault.statsCommand)) === 0,
    cleanUp: close,
  };
}

/** Returns a command that runs `tc` on each network device of a node. `$dev` stands for the device. */
export const onEachDevice = (command: string): string =>
  `(cd /sys/class/net && for dev in eth*; do ${command} || exit; done)`;

/** Picks the other end for a fault of a single link: the leader, or the first other node if `node` leads or no leader is known. */
export function otherEnd({ nodes }: Nodes, node: Node, leader: Node | null): Node {
  return leader && leader !== node ? leader : nodes.find((other) => other !== node)!;
}

/** Opens a shell in the network namespace of each running node. For a node that starts later, the first command opens the shell. */
export async function openShells(cluster: Nodes) {
  const shells = new Map<Node, NetworkShell>();
  const allShells: NetworkShell[] = [];
  const shellOf = async (node: Node) => {
    if (!shells.has(node)) {
      const shell = await cluster.networkShell(node);
      shells.set(node, shell);
      allShells.push(shell);
    }
    return shells.get(node)!;
  };
  const running = await runningNodes(cluster);
  await Promise.all(running.map(shellOf));
  return {
    running,
    run: async (node: Node, command: string) => (await shellOf(node)).run(command),
    /**
     * Forgets the shells of nodes that have restarted in a new network namespace, so that `run` opens new shells. Call this only before an
     * injection, because a fault must be lifted in the namespace in which it was injected.
     */
    async forgetStaleShells() {
      for (const [node, shell] of shells)
        if (shell.isStale?.() && (await cluster.state(node)).running) shells.delete(node);
    },
    close: () => Promise.all(allShells.map((shell) => shell.close())),
  };
}
