import { isIP } from 'node:net';

/** Returns the node that an answer of `leader` names; undefined if it names none, or several. */
export type NodeFinder = (answer: unknown) => Promise<string | undefined>;

/** A name that could not be looked up is not tried again for this long. */
const RETRY_LOOKUP_MS = 2000;

/**
 * @param addresses the names and IP addresses of each node
 * @param lookUp returns the IP addresses of any other name
 */
export function nodeFinder(
  addresses: Readonly<Record<string, readonly string[]>>,
  lookUp: (host: string) => Promise<string[]>,
): NodeFinder {
  const nodes = Object.keys(addresses);
  const nodeWith = (...hosts: string[]) => {
    const byName = nodes.find((node) => hosts.includes(node.toLowerCase()));
    const matches = nodes.filter((node) => addresses[node]!.some((one) => hosts.includes(one.toLowerCase())));
    return byName ?? (matches.length === 1 ? matches[0] : undefined);
  };
  // a name is kept, because it vanishes with its container, while the other nodes still name that node
  const lookups = new Map<string, Promise<string[]>>();
  const addressesOf = (host: string) => {
    const forget = () => {
      setTimeout(() => lookups.delete(host), RETRY_LOOKUP_MS).unref();
      return [];
    };
    if (!lookups.has(host)) lookups.set(host, lookUp(host).catch(forget));
    return lookups.get(host)!;
  };
  return async (answer) => {
    if (typeof answer !== 'string' || answer === '') return undefined;
    const host = hostOf(answer);
    if (isIP(host)) return nodeWith(host);
    return nodeWith(host) ?? nodeWith(host.split('.')[0]!) ?? nodeWith(...(await addressesOf(host)));
  };
}

/** Takes the host out of texts such as `db1:5432`, `http://db1:2379/`, `rabbit@db1` and `[fd00::2]:6379`. */
function hostOf(answer: string): string {
  const text = answer.trim().toLowerCase();
  const authority = text.replace(/^([\w+.-]+:\/\/)?([^@/]*@)?\/?/, '').replace(/\/.*/, '');
  const host = isIP(authority) ? authority : authority.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1');
  return host.replace(/^::ffff:(?=\d+\.)/, '');
}
