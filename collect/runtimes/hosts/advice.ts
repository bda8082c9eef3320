// What `hosts check` finds that does not stop a study.

import { NODE_PORT } from './firewall.js';
import type { Host } from './hosts-file.js';
import type { ConnectedHost } from './network.js';

const MAX_ROUND_TRIP_MS = 10;

/** Tests what a campaign needs in the hosts' own network. In the overlay, all of this travels inside UDP. */
export async function ownNetworkAdvice(hosts: readonly ConnectedHost[]): Promise<string[]> {
  const nodeHosts = hosts.filter(({ host }) => host.role === 'node');
  const adviceByHost = hosts.map(async (from) => {
    const advice: string[] = [];
    const withoutTcp = await namesWhereFails(from, nodeHosts, tcpProbe);
    if (withoutTcp)
      advice.push(
        `TCP port ${NODE_PORT} is blocked from it to ${withoutTcp}. Allow it between the hosts, or campaigns without the overlay cannot start`,
      );
    const withoutPing = nodeHosts.includes(from) && (await namesWhereFails(from, nodeHosts, pingProbe));
    if (withoutPing)
      advice.push(
        `its pings to ${withoutPing} get no answer. Allow ICMP between the hosts, or a partition always seems confirmed, and never ends`,
      );
    return advice.map((text) => `host ${from.host.name}: ${text}`);
  });
  return (await Promise.all(adviceByHost)).flat();
}

/** No node is listening yet, so a refusal shows that the packets arrive. */
function tcpProbe({ address }: Host): string {
  return `timeout 3 bash -c ': </dev/tcp/${address}/${NODE_PORT} && echo connected' 2>&1 | grep -Eq 'connected|refused'`;
}

function pingProbe({ address }: Host): string {
  return `ping -n -c 1 -i 0.3 -w 3 ${address} >/dev/null 2>&1`;
}

async function namesWhereFails(
  from: ConnectedHost,
  targets: readonly ConnectedHost[],
  probe: (target: Host) => string,
): Promise<string> {
  const others = targets.filter((target) => target !== from);
  const probes = others.map(({ host }) => `(${probe(host)} || echo ${host.name}) &`);
  const names = await from.remote.helper.runBuffered(`${probes.join(' ')} wait`);
  return names.split('\n').sort().join(', ');
}

/** This machine orders every slice of a study, and times every fault. */
export async function distanceAdvice(hosts: readonly ConnectedHost[]): Promise<string[]> {
  const clocks = await Promise.all(hosts.map(({ remote }) => remote.measureClock()));
  // the error of a clock's offset is half the round trip
  const roundTripMs = Math.max(0, ...clocks.map((clock) => (2 * Number(clock.errorNs())) / 1e6));
  if (roundTripMs <= MAX_ROUND_TRIP_MS) return [];
  return [
    `a round trip from this machine to the hosts takes up to ${roundTripMs.toFixed(1)} ms. Above ${MAX_ROUND_TRIP_MS} ms, ` +
      'a study takes longer, and its comparisons and times are less precise: run the command on the client’s host',
  ];
}
