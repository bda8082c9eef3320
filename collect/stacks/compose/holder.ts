import type { Engine } from '../../docker/api.js';
import { createContainer } from '../../docker/containers.js';
import type { Config } from './config.js';
import { clientAddressIn } from './networks.js';

/** Answers every DNS query with “no such name”. Every image of Debian has Perl. */
const NO_SUCH_NAME = String.raw`
  use Socket;
  socket(S, PF_INET, SOCK_DGRAM, 0) && bind(S, sockaddr_in(53, inet_aton($ARGV[0]))) or die $!;
  while (1) {
    $peer = recv(S, $query, 4096, 0);
    send(S, substr($query, 0, 2) . "\x81\x83" . substr($query, 4), 0, $peer) if $peer;
  }`;

export const LOOPBACK = '127.0.0.1';

/**
 * A holder is a container that only keeps a network namespace. It is also the name server for all names that Docker does not know.
 * Without one, Docker would ask this machine's, and with a dead one, Docker 20.10 lets each look-up wait for its time-out.
 */
export const holderCommand = (listensOn: string) => ['perl', '-e', NO_SUCH_NAME, listensOn];

interface Options {
  readonly project: string;
  readonly image: string;
  readonly label: string;
  readonly labels: object;
  readonly sysctls: Record<string, string>;
}

export const networkName = (project: string, network: string) => `${project}_${network}`;

/** Starts the client's holder on all networks of the copy, and returns its id. */
export async function startClientHolder(engine: Engine, config: Config, options: Options): Promise<string> {
  const { project, image, label, labels, sysctls } = options;
  const [first, ...others] = Object.keys(config.networks).map((network) => {
    const address = clientAddressIn(config, network);
    return {
      name: networkName(project, network),
      endpoint: address ? { IPAMConfig: { IPv4Address: address } } : {},
    };
  });
  const id = await createContainer(engine, label, {
    Image: image,
    Entrypoint: holderCommand('0.0.0.0'),
    User: '0',
    Labels: labels,
    HostConfig: {
      NetworkMode: first!.name,
      Dns: [LOOPBACK],
      DnsSearch: ['.'],
      // the holder must not carry packets between networks that the user keeps apart
      Sysctls: { 'net.ipv4.ip_forward': '0', ...sysctls },
    },
    NetworkingConfig: { EndpointsConfig: { [first!.name]: first!.endpoint } },
  });
  for (const { name, endpoint } of others)
    await engine.call('POST', `/networks/${name}/connect`, { Container: id, EndpointConfig: endpoint });
  await engine.call('POST', `/containers/${id}/start`);
  return id;
}
