import { execa } from 'execa';
import { UserError } from '../../../src/common/errors.js';
import { DISK_PROBE, FUSE_PROBE } from '../../disks/docker-disks.js';
import type { Engine } from '../../docker/api.js';
import type { Capability } from '../../model/runtime.js';
import { lastLines } from './compose-cluster.js';

/**
 * Tries a capability in a container, and returns why the engine's machine lacks it.
 * @param provideImage makes sure that the engine has the network tools, and returns the name of their image
 */
export async function whyProbeFails(
  engine: Engine,
  capability: Capability,
  provideImage: () => Promise<string>,
): Promise<string | undefined> {
  const probe = PROBES[capability];
  if (!probe) return undefined;
  let image: string;
  try {
    image = await provideImage();
  } catch (error) {
    if (error instanceof UserError) return `this could not be tested: ${error.message}`;
    throw error;
  }
  const run = ['run', '--rm', '--network', 'none', ...(probe.options ?? ['--cap-add', 'NET_ADMIN'])];
  const args = [...engine.cliOptions, ...run, image, 'sh', '-c', probe.command];
  const { failed, all } = await execa('docker', args, { reject: false, all: true });
  return failed ? `${probe.failure}: ${lastLines(all)}` : undefined;
}

const LOOP_PROBE = { ...DISK_PROBE, failure: 'containers of this Docker engine cannot make loop devices' };

/** Each `command` succeeds only if the host has the capability. */
const PROBES: Partial<Record<Capability, { command: string; failure: string; options?: string[] }>> = {
  network: { command: 'iptables -w -L -n && tc qdisc show', failure: 'this kernel refuses iptables' },
  delay: {
    command: 'tc qdisc add dev lo root netem delay 1ms 2>/dev/null || nfq-delay try',
    failure: 'this kernel has neither netem nor packet queues (NFQUEUE)',
  },
  'packet-queue': { command: 'nfq-delay try', failure: 'this kernel has no packet queues (NFQUEUE)' },
  rate: {
    command: 'tc qdisc add dev lo root tbf rate 1mbit burst 32kbit latency 50ms',
    failure: 'this kernel cannot limit bandwidth (tbf)',
  },
  tracing: {
    command: 'strace -f -o /dev/null true',
    failure: 'processes cannot be traced here',
    options: ['--cap-add', 'SYS_PTRACE'],
  },
  volumes: LOOP_PROBE,
  power: LOOP_PROBE,
  fuse: {
    ...FUSE_PROBE,
    failure:
      'containers of this Docker engine cannot put a loop device on FUSE (if /dev/fuse is missing, run modprobe fuse as root)',
  },
};
