import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { packagePath } from '../../../src/common/paths.js';
import { thisHost } from '../../../src/setup/host.js';

const SCRIPT = packagePath('test/helpers/machines/hosts-bed.sh');

export type SimulatedHosts = Awaited<ReturnType<typeof startSimulatedHosts>>;

/** Simulates hosts on this machine. They are numbered from 1, and the last one is for the client. Needs root. */
export async function startSimulatedHosts(count = 4) {
  // the name is short, because the path of a socket has at most 104 characters
  const folder = join(tmpdir(), `hosts-${randomUUID().slice(0, 8)}`);
  const env = { PATH: thisHost().path };
  // the output is not captured: the Docker engines outlive the script and would keep its pipes open, so execa would wait forever
  const runScript = async (action: string, ...args: string[]) => {
    await execa('sh', [SCRIPT, action, folder, ...args], { env, stdio: ['ignore', 'ignore', 'inherit'] });
  };
  try {
    await runScript('up', String(count));
  } catch (error) {
    await Promise.allSettled([runScript('down')]);
    throw error;
  }
  const [, subnet] = readFileSync(join(folder, 'bed'), 'utf8').split(' ');
  return {
    file: join(folder, 'hosts.yml'),
    hosts: Array.from({ length: count }, (_, index) => index + 1),
    /** This machine's address in the hosts' network. The hosts file does not list it. */
    bridgeAddress: `${subnet}.1`,
    address: (host: number) => `${subnet}.1${host}`,
    /** Returns the path of a host's Docker socket. */
    socket: (host: number) => join(folder, `h${host}`, 'docker.sock'),
    /** Runs a command in a host's network, and returns its output. */
    async run(host: number, command: readonly string[]): Promise<string> {
      const { stdout } = await execa('sh', [SCRIPT, 'run', folder, String(host), ...command], { env });
      return stdout;
    },
    /** Kills a host's Docker engine and all of its containers. */
    kill: (host: number) => runScript('kill', String(host)),
    start: (host: number) => runScript('start', String(host)),
    down: () => runScript('down'),
  };
}
