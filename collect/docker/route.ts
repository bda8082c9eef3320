import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { networkInterfaces } from 'node:os';
import { requireSystemError } from '../../src/common/environment-error.js';

const VPN_ADVICE =
  'probably because of a VPN. Disconnect the VPN (or its exit node), choose another range with --network, or choose --runtime process';

/** Returns why this machine cannot reach a Docker network; undefined if it can. `subnet` is a /24 prefix, such as `172.28.77`. */
export async function whyNoRoute(subnet: string): Promise<string | undefined> {
  const socket = createSocket('udp4');
  try {
    // Connecting a UDP socket sends nothing, but makes the kernel choose a route. The routing table would not do: a VPN may override it
    socket.connect(9, `${subnet}.11`);
    await once(socket, 'connect');
    const source = socket.address().address;
    if (source.startsWith(`${subnet}.`)) return undefined;
    const devices = Object.entries(networkInterfaces());
    const device = devices.find(([, all]) => all!.some(({ address }) => address === source))?.[0];
    return `packets to ${subnet}.11 leave through ${device ?? source} instead of Docker's network, ${VPN_ADVICE}`;
  } catch (error) {
    return `packets to ${subnet}.11 have no route (${requireSystemError(error).code}), ${VPN_ADVICE}`;
  } finally {
    socket.close();
  }
}
