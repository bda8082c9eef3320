import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { packagePath } from '../../common/paths.js';

const SCRIPT = packagePath('src/tools/testing/hosts-bed.sh');

/** Simulates four hosts on this machine: three for nodes, and one for the client. Fails if the machine already has such hosts. */
export async function startSimulatedHosts() {
  const folder = join(tmpdir(), `hosts-bed-${process.pid}`);
  // the output is not captured: the Docker engines outlive the script and would keep its pipes open, so execa would wait forever
  const runScript = async (action: string, ...host: string[]) => {
    await execa('sh', [SCRIPT, action, folder, ...host], { stdio: ['ignore', 'ignore', 'inherit'] });
  };
  await runScript('up');
  return {
    file: join(folder, 'hosts.yml'),
    /** Returns the path of a host's Docker socket. Hosts are numbered from 1. */
    socket: (host: number) => join(folder, `h${host}`, 'docker.sock'),
    /** Kills a host's Docker engine and all of its containers. */
    kill: (host: number) => runScript('kill', String(host)),
    start: (host: number) => runScript('start', String(host)),
    down: () => runScript('down'),
  };
}
