import { isIPv4 } from 'node:net';
import { UserError } from '../../../src/common/errors.js';
import { readIfThere } from '../../../src/common/read-if-there.js';
import type { Engine } from '../../docker/api.js';
import { parseRoutes } from '../../docker/subnet.js';
import type { Config, Network } from './config.js';

const SUBNET_ADVICE = 'Stop what uses it, or choose another subnet';

const numberOf = (address: string) => address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0);
const addressOf = (number: number) => [24, 16, 8, 0].map((shift) => (number >>> shift) & 255).join('.');

/** Faults cut IPv4, so the copy has no IPv6 that would go around them. */
function poolsOf({ ipam }: Network) {
  return (ipam?.config ?? []).flatMap((pool) => {
    const [address = '', bits] = pool.subnet?.split('/') ?? [];
    const size = 2 ** (32 - Number(bits));
    return isIPv4(address) ? [{ ...pool, first: numberOf(address) - (numberOf(address) % size), size }] : [];
  });
}

/** Refuses a fixed subnet to which this machine has a route. Docker gives no subnet twice, and the machine would answer on its address. */
export function subnetRefusals(
  { networks }: Config,
  routes = readIfThere('/proc/net/route') ?? '',
): string[] {
  const overlaps = ({ first, size }: { first: number; size: number }) =>
    parseRoutes(routes).some(({ address, mask }) => {
      // a wide route, as of a VPN, may surround a subnet that Docker has given out before
      const isNarrow = mask >= 0xffff0000 || 2 ** 32 - mask <= size;
      return isNarrow && ((first ^ address) & mask & -size) === 0;
    });
  return Object.entries(networks).flatMap(([name, network]) =>
    poolsOf(network)
      .filter(overlaps)
      .map(
        ({ subnet }) =>
          `networks.${name}.ipam: ${subnet} is in use, perhaps by the stack itself. ${SUBNET_ADVICE}`,
      ),
  );
}

/** Creates a network from which no packet reaches another network, or this machine. */
export async function createNetwork(
  engine: Engine,
  name: string,
  network: Network,
  labels: object,
): Promise<void> {
  const pools = poolsOf(network).map(({ subnet, ip_range, gateway, aux_addresses }) => {
    return { Subnet: subnet, IPRange: ip_range, Gateway: gateway, AuxiliaryAddresses: aux_addresses };
  });
  const settings = {
    Name: name,
    Driver: 'bridge',
    Internal: true,
    EnableIPv6: false,
    // an internal network still reaches this machine, and so the ports of the user's stack, at the address of the bridge. So it gets none
    Options: { 'com.docker.network.bridge.inhibit_ipv4': 'true' },
    IPAM: { Driver: 'default', Config: pools },
    Labels: labels,
  };
  await engine.call('POST', '/networks/create', settings).catch((cause: Error) => {
    if (!/overlap|fully subnetted/i.test(cause.message)) throw cause;
    const subnets = pools.map(({ Subnet }) => Subnet).join(' or ');
    const problem = subnets
      ? `the subnet ${subnets} is in use, perhaps by another campaign. ${SUBNET_ADVICE}`
      : 'Docker has no free subnet. Remove networks that you no longer use';
    throw new UserError(`the stack’s network could not be created: ${problem}`, { cause });
  });
}

/** Chooses the client's address in a fixed subnet: the last one that no service asks for. Returns undefined if Docker may choose. */
export function clientAddressIn({ networks, services }: Config, name: string): string | undefined {
  const [pool] = poolsOf(networks[name]!);
  if (!pool) return undefined;
  const fixed = Object.values(services).map((service) => service.networks?.[name]?.ipv4_address);
  const taken = [pool.gateway, ...Object.values(pool.aux_addresses ?? {}), ...fixed];
  let address = pool.first + pool.size - 2;
  while (taken.includes(addressOf(address))) address--;
  return addressOf(address);
}
