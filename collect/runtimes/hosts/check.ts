import { rethrowBugs } from '../../../src/common/environment-error.js';
import type { EngineInfo } from '../../containers/machine.js';
import { findImage, imageName } from '../../image/build.js';
import { openHelper } from './helper.js';
import { measureOffset, preciseUnixNs } from './host-clock.js';
import { openTunnels, type Tunnel } from './tunnel.js';

type DetailedEngineInfo = EngineInfo & { ServerVersion: string; KernelVersion: string };

/** Returns facts about each host, such as its kernel and its memory, or the reason why the host cannot be used. */
export async function checkHosts(file: string, release: string) {
  const tunnels = await openTunnels(file);
  const results = await Promise.allSettled(tunnels.map((one) => factsOf(one, tunnels, release)));
  for (const one of tunnels) await one.close();
  return results.map((result, i) => ({
    host: tunnels[i]!.host,
    problem: result.status === 'rejected' ? rethrowBugs(result.reason).message : undefined,
    facts: (result.status === 'fulfilled' ? result.value : {}) as Record<string, string>,
  }));
}

async function factsOf(tunnel: Tunnel, tunnels: readonly Tunnel[], release: string) {
  const problem = await tunnel.whyUnusable();
  if (problem) throw new Error(problem);
  const info = await tunnel.engine.call<DetailedEngineInfo>('GET', '/info');
  const hasImage = (await findImage(tunnel.engine, imageName('network-tools', release))) !== undefined;
  return {
    engine: info.ServerVersion,
    image: hasImage ? 'there' : `missing: npm run hosts -- prepare FILE --releases ${release}`,
    kernel: info.KernelVersion,
    cores: String(info.NCPU),
    memory: `${(info.MemTotal / 2 ** 30).toFixed(1)} GiB`,
    'control groups': `version ${info.CgroupVersion}`,
    ...(hasImage && (await checkFromInside(tunnel, tunnels, release))),
  };
}

/** Checks what only a container on the host can see: its disk, its clock, and the other hosts. */
async function checkFromInside(tunnel: Tunnel, tunnels: readonly Tunnel[], release: string) {
  const helper = await openHelper(tunnel, { campaign: `check-${process.pid}`, release, hasFirewall: false });
  try {
    const { offsetNs, errorNs } = await measureOffset(helper.now, preciseUnixNs, 30);
    const ms = (ns: bigint) => (Number(ns) / 1e6).toFixed(1);
    const roundTrips: string[] = [];
    for (const { host } of tunnels.filter((one) => one !== tunnel)) {
      const output = await helper.run(`ping -n -c 3 -i 0.2 -W 1 ${host.address} || true`);
      const rtt = /= [\d.]+\/([\d.]+)\//.exec(output)?.[1];
      roundTrips.push(rtt ? `${host.name} ${rtt} ms` : `${host.name} does not answer`);
    }
    return {
      disk: describeDisk(await helper.run('df -P -k /')),
      clock: `${ms(offsetNs)} ± ${ms(errorNs)} ms ahead of this machine`,
      'round trips': roundTrips.join(', '),
    };
  } finally {
    await helper.close();
  }
}

/** Parses the output of `df /`. In a container, / is on the disk that all containers of the host share. */
function describeDisk(output: string): string {
  const [, size, , free] = output.trim().split('\n').at(-1)!.split(/\s+/);
  const gib = (kib: string | undefined) => (Number(kib) / 2 ** 20).toFixed(1);
  return `${gib(free)} GiB free of ${gib(size)} GiB`;
}
