import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { packagePath } from '../../../src/common/paths.js';
import { thisHost } from '../../../src/setup/host.js';
import { type Cleanup, temporaryFolder } from '../data/made-up-runs.js';

/** A command that starts Node as on a Mac. It keeps this machine's network, so it can reach test hosts. */
export const NODE_ON_MAC = [
  process.execPath,
  '--import',
  packagePath('test/helpers/machines/like-a-mac.mjs'),
];

/** These mounts exist only for the command. As with Colima, no engine answers at the default socket. */
const MOVE_SOCKET = `
  mount --bind "$1" "$2"
  [ ! -e /var/run/docker.sock ] || mount --bind /dev/null /var/run/docker.sock
  ip link set lo up
  shift 2
  exec "$@"`;

/** Like {@link NODE_ON_MAC}, but without a network. Only the current Docker context leads to the engine. Needs root. */
export async function nodeOnMacWithDocker(context: Cleanup, engineSocket: string): Promise<string[]> {
  const folder = temporaryFolder(context);
  const socket = join(folder, 'docker.sock');
  writeFileSync(socket, '');
  const variables = [
    '-u',
    'DOCKER_HOST',
    '-u',
    'DOCKER_CONTEXT',
    `DOCKER_CONFIG=${folder}`,
    `PATH=${thisHost().path}`,
  ];
  await execa('env', [
    ...variables,
    'docker',
    'context',
    'create',
    'vm',
    '--docker',
    `host=unix://${socket}`,
  ]);
  await execa('env', [...variables, 'docker', 'context', 'use', 'vm']);
  const isolation = ['unshare', '--net', '--mount', 'sh', '-ec', MOVE_SOCKET, 'sh', engineSocket, socket];
  return ['env', ...variables, ...isolation, ...NODE_ON_MAC];
}
