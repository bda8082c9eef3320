import { rethrowBugs } from '../../../src/common/environment-error.js';
import type { EngineInfo } from '../../containers/machine.js';
import { findImage, imageName } from '../../image/build.js';
import { whyNoSwap } from '../parts/swap.js';
import { distanceAdvice, ownNetworkAdvice } from './advice.js';
import { connectHosts, disconnectHosts } from './connect.js';
import type { Host } from './hosts-file.js';
import type { ConnectedHost } from './network.js';
import { Overlay } from './overlay.js';
import { openTunnels, type Tunnel } from './tunnel.js';

export interface HostReport {
  readonly host: Host;
  /** Why the host cannot be used at all. */
  problem: string | undefined;
  readonly facts: Record<string, string>;
}

export interface HostsReport {
  readonly reports: readonly HostReport[];
  /** What would stop a study, or cost it a fault. */
  readonly warnings: readonly string[];
  /** What a study can do without. */
  readonly advice: readonly string[];
}

/** Describes each host, and tries both networks between them. */
export async function checkHosts(file: string, release: string): Promise<HostsReport> {
  const tunnels = await openTunnels(file);
  const hosts = tunnels.map(({ host }) => host);
  const options = { campaign: `check-${process.pid}`, image: imageName('driver', release) };
  const overlay = new Overlay(options.campaign, hosts);
  const connected: ConnectedHost[] = [];
  const check = async (tunnel: Tunnel): Promise<HostReport> => {
    const problem = await tunnel.whyUnusable();
    if (problem) throw new Error(problem);
    const hasImage = (await findImage(tunnel.engine, options.image)) !== undefined;
    const facts = await engineFacts(tunnel, hasImage, release);
    for (const host of hasImage ? await connectHosts([tunnel], overlay, options) : []) {
      connected.push(host);
      Object.assign(facts, await factsFromInside(host, hosts));
    }
    return { host: tunnel.host, problem: undefined, facts };
  };
  try {
    const reports = await Promise.all(
      tunnels.map((tunnel) =>
        check(tunnel).catch((error) => ({
          host: tunnel.host,
          problem: rethrowBugs(error).message,
          facts: {},
        })),
      ),
    );
    connected.sort((a, b) => hosts.indexOf(a.host) - hosts.indexOf(b.host));
    const warnings = await studyWarnings(hosts, connected, overlay);
    const advice = [...(await ownNetworkAdvice(connected)), ...(await distanceAdvice(connected))];
    return { reports, warnings, advice };
  } finally {
    await disconnectHosts(connected);
    for (const tunnel of tunnels) await tunnel.close();
  }
}

async function studyWarnings(
  hosts: readonly Host[],
  connected: readonly ConnectedHost[],
  overlay: Overlay,
): Promise<string[]> {
  const warnings = await overlay.open(connected);
  const machines = await Promise.all(connected.map(({ host, remote }) => remote.facts(host.name, host.role)));
  const swapProblem = whyNoSwap(machines);
  if (swapProblem) warnings.push(`a study would leave out memory limits: ${swapProblem}`);
  if (!hosts.some(({ role }) => role === 'client'))
    warnings.push('a study needs a host with the role client');
  const unchecked = hosts.filter((host) => !connected.some((other) => other.host === host));
  if (unchecked.length > 0)
    warnings.push(
      `network and swap were not checked on ${unchecked.map(({ name }) => name).join(', ')}: see above`,
    );
  return warnings;
}

async function engineFacts(
  { engine }: Tunnel,
  hasImage: boolean,
  release: string,
): Promise<Record<string, string>> {
  const info = await engine.call<EngineInfo>('GET', '/info');
  return {
    engine: info.ServerVersion,
    image: hasImage ? 'there' : `missing: npm run hosts -- prepare FILE --releases ${release}`,
    kernel: info.KernelVersion,
    cores: String(info.NCPU),
    memory: gibibytes(info.MemTotal),
    'control groups': `version ${info.CgroupVersion}`,
  };
}

/** What only a container on the host can see. */
async function factsFromInside(
  { host, remote }: ConnectedHost,
  hosts: readonly Host[],
): Promise<Record<string, string>> {
  const { host_swap_bytes: swapBytes } = (await remote.facts(host.name, host.role)).columns;
  const clock = await remote.measureClock();
  const ms = (ns = 0n) => (Number(ns) / 1e6).toFixed(1);
  const roundTrips: string[] = [];
  for (const { name, address } of hosts.filter((other) => other !== host)) {
    const output = await remote.helper.run(`ping -n -c 3 -i 0.2 -W 1 ${address} || true`);
    const rtt = /= [\d.]+\/([\d.]+)\//.exec(output)?.[1];
    roundTrips.push(rtt ? `${name} ${rtt} ms` : `${name} does not answer`);
  }
  return {
    swap: swapBytes ? gibibytes(swapBytes) : 'none',
    disk: describeDisk(await remote.helper.run('df -P -k /')),
    clock: `${ms(clock.offsets[0]?.offsetNs)} ± ${ms(clock.errorNs())} ms ahead of this machine`,
    'round trips': roundTrips.join(', '),
  };
}

const gibibytes = (bytes: number): string => `${(bytes / 2 ** 30).toFixed(1)} GiB`;

/** Parses the output of `df /`. In a container, / is on the disk that all containers of the host share. */
function describeDisk(output: string): string {
  const [, size, , free] = output.trim().split('\n').at(-1)!.split(/\s+/);
  const gib = (kib: string | undefined) => (Number(kib) / 2 ** 20).toFixed(1);
  return `${gib(free)} GiB free of ${gib(size)} GiB`;
}
