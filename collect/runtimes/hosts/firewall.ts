export const NODE_PORT = 9001;

/** Faults put their rules in these chains. Only the cluster's packets enter them, so ssh still reaches a host that is cut off. */
const CLUSTER_CHAINS = { INPUT: 'DQLITE-IN', OUTPUT: 'DQLITE-OUT' };
const hooks = Object.entries(CLUSTER_CHAINS);
/** Filters for the cluster's packets. Pings are included, because unanswered pings are the evidence of a partition. */
const FILTERS = [`tcp --dport ${NODE_PORT}`, `tcp --sport ${NODE_PORT}`, 'icmp --icmp-type echo-request'];
const jumps = hooks.flatMap(([hook, chain]) => FILTERS.map((one) => `${hook} -p ${one} -j ${chain}`));

/** A shell command that removes the chains and their rules, if they exist. */
export const REMOVE_CHAINS = [
  ...jumps.map((rule) => `iptables -w -D ${rule} 2>/dev/null`),
  ...hooks.flatMap(([, chain]) => ['-F', '-X'].map((verb) => `iptables -w ${verb} ${chain} 2>/dev/null`)),
  'true',
].join('; ');

const additions = [...hooks.map(([, chain]) => `-N ${chain}`), ...jumps.map((rule) => `-I ${rule}`)];
export const CREATE_CHAINS = `${REMOVE_CHAINS}; ${additions.map((one) => `iptables -w ${one}`).join(' && ')}`;

/**
 * Returns a script that runs `command`, and then `removal`. It also does so on SIGTERM, which an engine sends when it stops.
 * The command runs in the background, because a shell delays a trap until its foreground command has ended.
 */
export function withRemoval(command: string, removal: string): string {
  return `trap : TERM; exec 3<&0; ${command} <&3 3<&- & wait $!; ${removal}`;
}

/** Rewrites the iptables commands of a fault so that they affect only the cluster's traffic. */
export function restrictToCluster(command: string): string {
  return command
    .replace(
      /(iptables (?:-w )?-[IDA] )(INPUT|OUTPUT)/g,
      (_, verb, hook: 'INPUT' | 'OUTPUT') => verb + CLUSTER_CHAINS[hook],
    )
    .replace(/iptables -w -L (-.*)/, (_, flags) =>
      hooks.map(([, chain]) => `iptables -w -L ${chain} ${flags}`).join('; '),
    );
}
