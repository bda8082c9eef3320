import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { copyOut } from '../docker/containers.js';
import type { DriverProcess } from '../model/cluster.js';
import { addressOf, CLIENT_NODE, type Node } from '../model/node.js';
import { convertDriverTimes } from '../observe/host-clock.js';
import type { Containers } from './containers.js';

/** Where a client writes its files, in its container. */
export const CLIENT_OUTPUT = '/results';

/** The settings of a container whose load reads slices. Its input ends when the collector's does. */
export const WITH_INPUT = { OpenStdin: true, StdinOnce: true };

/**
 * Returns the driver in the container of `node`: the client, or the node that runs the 2022 benchmark.
 * @param breakdown rejects when the run cannot go on, as when a host is lost
 */
export function containerDriver(
  containers: Containers,
  node: Node,
  breakdown?: Promise<never>,
): DriverProcess {
  const isClient = node === CLIENT_NODE;
  const ownExit = containers.exitOf(node, isClient ? 'next-exit' : 'not-running');
  const exit = breakdown ? Promise.race([ownExit, breakdown]) : ownExit;
  exit.catch(() => {}); // avoids an unhandled rejection if the run has already failed
  return {
    node,
    exit,
    attach() {
      // with `detached`, Ctrl-C reaches only this program. If the container is gone, `exit` tells
      const options = { detached: true, reject: false, buffer: false, stderr: 'ignore' } as const;
      const { machine, id } = containers.of(node);
      return execa('docker', [...machine.engine.cliOptions, 'attach', '--sig-proxy=false', id], options);
    },
    async copyOutput(folder) {
      const { machine, id } = containers.of(node);
      const output = isClient ? CLIENT_OUTPUT : `/tmp/dqlite-benchmark/${addressOf(node)}/results`;
      await copyOut(machine.engine, id, output, folder);
      if (!machine.remote) return;
      const filesWithTimes = isClient ? ['client.json'] : await readdir(folder);
      for (const name of filesWithTimes) await convertDriverTimes(join(folder, name), machine.remote.clock);
    },
  };
}
