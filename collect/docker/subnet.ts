import { readFileSync } from 'node:fs';
import { UserError } from '../../src/common/errors.js';

/** By default, nodes get addresses from 172.28.77.0 to the end of 172.28.0.0/16. */
const DEFAULT_RANGE = '172.28.77.0/16';
const RANGE_PATTERN = /^(\d{1,3})\.(\d{1,3})\.(\d{1,3})\.0\/(\d{1,2})$/;

export const NO_FREE_SUBNET_ADVICE =
  'choose another range with --network (such as 198.18.0.0/16), remove unused Docker networks (docker network prune), disconnect the VPN that uses these addresses, or choose --runtime process';

/** Whether a text is a range of addresses that has room for a /24 network. */
export function isAddressRange(text: string): boolean {
  const [, ...numbers] = RANGE_PATTERN.exec(text)?.map(Number) ?? [];
  return numbers.slice(0, 3).every((n) => n < 256) && numbers[3]! >= 8 && numbers[3]! <= 24;
}

/** Finds a /24 network that no route of this host overlaps, and returns its first three octets. */
export function freeSubnet(
  routes = readFileSync('/proc/net/route', 'utf8'),
  /** How many free networks to skip, because other campaigns may have just taken them. */
  skip = 0,
  range = DEFAULT_RANGE,
): string {
  const [a, b, c, bits] = RANGE_PATTERN.exec(range)!.slice(1).map(Number) as [number, number, number, number];
  const taken = parseRoutes(routes);
  const first = a * 2 ** 16 + b * 2 ** 8 + c;
  const size = 2 ** (24 - bits);
  const free: number[] = [];
  for (let prefix = first; prefix < first - (first % size) + size && free.length <= skip; prefix++) {
    // two networks overlap if their addresses agree in all bits that both masks have
    const isTaken = taken.some(({ address, mask }) => (((prefix << 8) ^ address) & mask & 0xffffff00) === 0);
    if (!isTaken) free.push(prefix);
  }
  const subnet = free[skip];
  if (subnet !== undefined) return [subnet >>> 16, (subnet >>> 8) & 255, subnet & 255].join('.');
  throw new UserError(`no free /24 network is left in the range ${range}: ${NO_FREE_SUBNET_ADVICE}`);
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
