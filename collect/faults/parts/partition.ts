import { runningNodes } from '../../model/cluster.js';
import { hostsOf, type Node } from '../../model/node.js';
import type { Fault } from './fault.js';
import { openShells } from './network.js';

type Link = readonly [Node, Node];

interface PartitionNodes {
  readonly target: Node;
  readonly leader: Node | null;
  /** All nodes except the target. If the leader is among them, it comes first. */
  readonly others: readonly Node[];
}

const PING_TIMEOUT_S = 0.3;

/** Defines a fault that cuts all links between nodes, except `linksToKeep`. The evidence is the number of links on which a ping fails. */
export function partitionKeeping(linksToKeep: (nodes: PartitionNodes) => readonly Link[]): Fault {
  return {
    needs: ['network'],
    requires: ['three-nodes'],
    async prepare({ cluster }) {
      const { running: runningBefore, run, forgetStaleShells, close } = await openShells(cluster);
      let nodes: readonly Node[] = [];
      let links: readonly Link[] = [];
      let cutLinks: readonly Link[] = [];
      const otherEnds = (candidates: readonly Link[], node: Node) =>
        candidates.filter(([a]) => a === node).map(([, b]) => b);
      const runOnEachNode = (command: (node: Node) => string) =>
        Promise.all(nodes.map((node) => run(node, command(node) || 'true')));
      const changeRules = (verb: string) => (node: Node) =>
        otherEnds(cutLinks, node)
          .flatMap((other) => [`INPUT -s ${hostsOf(other)}`, `OUTPUT -d ${hostsOf(other)}`])
          .map((rule) => `iptables -w ${verb} ${rule} -j DROP`)
          .join(' && ');
      const countDeadLinks = async () => {
        const ping = `ping -n -q -c 1 -W ${PING_TIMEOUT_S} $host >/dev/null && echo reached`;
        const pings = (node: Node) =>
          `for host in ${otherEnds(links, node)
            .map(({ address }) => address.host)
            .join(' ')}; do ${ping} & done; wait`;
        const outputs = await runOnEachNode(pings);
        const reachedCount = outputs.join('').match(/reached/g)?.length ?? 0;
        return links.length - reachedCount;
      };
      return {
        async inject(target, leader) {
          // nodes that have ended since `prepare` are included, because they may come back during the partition
          const runningNow = await runningNodes(cluster);
          nodes = cluster.nodes.filter((node) => runningBefore.includes(node) || runningNow.includes(node));
          links = nodes.flatMap((a, i) => nodes.slice(i + 1).map((b): Link => [a, b]));
          const others = nodes.filter((one) => one !== target);
          others.sort((a, b) => Number(b === leader) - Number(a === leader));
          const keptLinks = linksToKeep({ target, leader, others });
          cutLinks = links.filter(([a, b]) => !keptLinks.some((one) => one.includes(a) && one.includes(b)));
          await forgetStaleShells();
          await runOnEachNode(changeRules('-I'));
        },
        // lists the cut links, so that the event reads, for example, "partition-chained of raft1-raft3"
        describeInjection: () => `of ${cutLinks.map(([a, b]) => `${a.name}-${b.name}`).join(', ')}`,
        async measure(target) {
          const during = await countDeadLinks();
          return [{ metric: 'links_cut', node: target.name, before: 0, during, threshold: cutLinks.length }];
        },
        lift: () => runOnEachNode(changeRules('-D')),
        hasEnded: async () => (await countDeadLinks()) === 0,
        cleanUp: close,
      };
    },
  };
}
