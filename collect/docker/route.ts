import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { networkInterfaces } from 'node:os';

/** Returns why this machine cannot reach a Docker network; undefined if it can. `subnet` is a /24 prefix, such as `172.28.77`. */
export async function whyNoRoute(subnet: string): Promise<string | undefined> {
  // ask the kernel instead of reading the routing table, because a VPN may override all routes
  const source = await sourceAddressFor(`${subnet}.11`);
  if (source.startsWith(`${subnet}.`)) return undefined;
  const devices = Object.entries(networkInterfaces());
  const [device = source] = devices.find(([, all]) => all!.some(({ address }) => address === source)) ?? [];
  return `packets to ${subnet}.11 leave through ${device} instead of Docker's network, probably because of a VPN. Disconnect the VPN (or its exit node), choose another range with --network, or choose --runtime process`;
}

/** Returns the source address that packets to `address` would have. Nothing is sent. */
async function sourceAddressFor(address: string): Promise<string> {
  const socket = createSocket('udp4');
  try {
    socket.connect(9, address);
    await once(socket, 'connect');
    return socket.address().address;
  } finally {
    socket.close();
  }
}
