import type { Node } from '../../model/node.js';
import type { Fault } from './fault.js';
import { networkInjection } from './network.js';

let faultCount = 0;

/**
 * Defines a fault that drops packets with iptables. `rulesFor` returns rules such as `INPUT -j DROP`. `other` is the node at the other end
 * of the link, for faults of a single link.
 */
export function packetDropFault(rulesFor: (link: { severity: number; other: Node }) => string[]): Fault {
  return {
    needs: ['network'],
    prepare(context) {
      // each fault tags its rules with an iptables comment, so that overlapping faults do not count each other's packets
      const tag = `fault-${++faultCount}`;
      const changeRules = (verb: string) => (other: Node) => {
        const rules = rulesFor({ severity: context.severity, other });
        return rules.map((rule) => `iptables -w ${verb} ${rule} -m comment --comment ${tag}`).join(' && ');
      };
      return networkInjection(context, {
        inject: changeRules('-I'),
        lift: changeRules('-D'),
        statsCommand: 'iptables -w -L -v -x -n',
        metric: 'packets_dropped',
        countPackets: (listing) =>
          listing
            .split('\n')
            .filter((line) => line.includes(`/* ${tag} */`))
            .reduce((sum, line) => sum + Number.parseInt(line, 10), 0),
      });
    },
  };
}
