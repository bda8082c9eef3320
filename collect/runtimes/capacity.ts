import { rethrowBugs } from '../../src/common/environment-error.js';
import type { RuntimeName } from '../../src/vocabulary/runtimes.js';
import type { EngineInfo } from '../containers/machine.js';
import { localEngine } from '../docker/api.js';
import { cpusByCore } from '../observe/cores.js';
import { localResources } from '../observe/resources.js';
import { openTunnels, reportOn, requireUsableHosts } from './hosts/tunnel.js';
import { runsInVm } from './parts/docker-vm.js';

export interface Capacity {
  /** Those of different physical cores come first. For other machines only their number counts, because each chooses its own. */
  readonly cpus: readonly number[];
  /** The most that clusters can get. Undefined if Docker's virtual machine is not running. */
  readonly memoryBytes: number | undefined;
}

/** Finds the CPUs and memory of the machines that will run the nodes. It starts and installs nothing. */
export async function findCapacity({
  hosts,
  runtime,
}: {
  hosts?: string;
  runtime?: RuntimeName;
}): Promise<Capacity> {
  if (hosts) return capacityOf(await enginesOfHosts(hosts));
  if (runtime !== 'process') {
    // the set-up reports an engine that does not respond
    const info = await localEngine().call<EngineInfo>('GET', '/info').catch(rethrowBugs);
    if (!(info instanceof Error) && runsInVm(info)) return capacityOf([info]);
  }
  return {
    cpus: cpusByCore(),
    memoryBytes: process.platform === 'linux' ? localResources.freeMemoryBytes() : undefined,
  };
}

async function enginesOfHosts(file: string): Promise<EngineInfo[]> {
  const tunnels = await openTunnels(file);
  try {
    requireUsableHosts(await Promise.all(tunnels.map(reportOn)));
    return await Promise.all(tunnels.map(({ engine }) => engine.call<EngineInfo>('GET', '/info')));
  } finally {
    for (const tunnel of tunnels) await tunnel.close();
  }
}

function capacityOf(engines: readonly EngineInfo[]): Capacity {
  const cpuCount = Math.min(...engines.map(({ NCPU }) => NCPU));
  return {
    cpus: Array.from({ length: cpuCount }, (_, cpu) => cpu),
    memoryBytes: engines.reduce((sum, { MemTotal }) => sum + MemTotal, 0),
  };
}
