import { readFileSync } from 'node:fs';
import { UserError } from '../../src/common/errors.js';

/**
 * By default, nodes get addresses from 172.28.77.0 on. Docker can give all of 172.28.0.0/16 to another network, and that of a stack has no
 * route that would show it. So a range follows that Docker never gives out by itself: the one that RFC 2544 reserves for benchmarks.
 */
const DEFAULT_RANGES = ['172.28.77.0/16', '198.18.0.0/16'];
/** More than one is tried, because other campaigns may have just taken the first. */
const SUBNETS_PER_RANGE = 5;
const RANGE_PATTERN = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.0\/(\d{1,2})$/;

export const NO_FREE_SUBNET_ADVICE =
  'choose another range with --network (such as 198.19.0.0/16), remove unused Docker networks (docker network prune), disconnect the VPN that uses these addresses, or choose --runtime process';

/** Whether a text is a range of addresses that has room for a /24 network. */
export function isAddressRange(text: string): boolean {
  const [, ...numbers] = RANGE_PATTERN.exec(text)?.map(Number) ?? [];
  return numbers.slice(0, 3).every((n) => n < 256) && numbers[3]! >= 8 && numbers[3]! <= 24;
}

/** Finds /24 networks that no route of this host overlaps, and returns the first three octets of each, in the order in which to try them. */
export function freeSubnets(range?: string, routes = readFileSync('/proc/net/route', 'utf8')): string[] {
  const ranges = range ? [range] : DEFAULT_RANGES;
  const subnets = ranges.flatMap((one) => freeSubnetsIn(one, routes));
  if (subnets.length > 0) return subnets;
  throw new UserError(`no free /24 network is left in ${ranges.join(' or ')}: ${NO_FREE_SUBNET_ADVICE}`);
}

function freeSubnetsIn(range: string, routes: string): string[] {
  const [a, b, c, bits] = RANGE_PATTERN.exec(range)!.slice(1).map(Number) as [number, number, number, number];
  const taken = parseRoutes(routes);
  const first = a * 2 ** 16 + b * 2 ** 8 + c;
  const size = 2 ** (24 - bits);
  const end = first - (first % size) + size;
  const free: number[] = [];
  for (let prefix = first; prefix < end && free.length < SUBNETS_PER_RANGE; prefix++) {
    // two networks overlap if their addresses agree in all bits that both masks have
    const isTaken = taken.some(({ address, mask }) => (((prefix << 8) ^ address) & mask & 0xffffff00) === 0);
    if (!isTaken) free.push(prefix);
  }
  return free.map((prefix) => [prefix >>> 16, (prefix >>> 8) & 255, prefix & 255].join('.'));
}

/** Parses /proc/net/route. Leaves out the default route, and the two /1 routes with which some VPNs replace it. */
export function parseRoutes(table: string) {
  const rows = table.trim().split('\n').slice(1);
  const parseLittleEndian = (hex: string) => Buffer.from(hex, 'hex').readUInt32LE();
  return rows
    .map((row) => row.trim().split(/\s+/))
    .map((fields) => ({ address: parseLittleEndian(fields[1]!), mask: parseLittleEndian(fields[7]!) }))
    .filter(({ mask }) => mask > 0x80000000); // the mask of a /1 route
}
