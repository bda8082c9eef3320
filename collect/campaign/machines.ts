// What a campaign needs to know about machines other than the collector's.

import { UserError } from '../../src/common/errors.js';
import type { Row } from '../../src/dataset/schema.js';
import { parseRelease } from '../../src/vocabulary/databases.js';
import type { HostColumns, RecordedMachine } from '../../src/vocabulary/machines.js';
import { CLIENT } from '../model/node.js';
import type { PlannedRun } from '../model/planned-run.js';
import type { MachineFacts } from '../model/runtime.js';
import { type OfSystem, systemOf } from '../model/system.js';
import type { Resources } from '../observe/resources.js';
import { neededCapabilities } from '../planning/capabilities.js';
import { readHosts } from '../runtimes/hosts/hosts-file.js';
import { OVERLAY_CAPABILITIES } from '../runtimes/hosts.js';
import type { Campaign } from './campaign.js';
import { hostFacts } from './host-facts.js';
import { subjectsOf } from './subjects.js';

type LocalFacts = ReturnType<typeof hostFacts>;
type MachineColumns = Pick<Row<'runs'>, keyof LocalFacts> & { machines?: string };

/** Describes the machines of a run. A host column is null if the nodes' machines differ in it. */
export function machineColumns(
  run: OfSystem & Pick<PlannedRun, 'client'>,
  remoteMachines: readonly MachineFacts[],
): MachineColumns {
  if (remoteMachines.length === 0) return hostFacts();
  const used = usedMachines(systemOf(run).nodes, run.client ? [CLIENT] : [], remoteMachines);
  // these include unused hosts, because a run with more nodes must still count as being of its baseline's machine
  const ofNodes = remoteMachines.filter(({ role }) => role !== 'client');
  const common = <C extends keyof HostColumns>(column: C): HostColumns[C] | null => {
    const [value = null, ...others] = new Set(ofNodes.map(({ columns }) => columns[column]));
    return others.length === 0 ? value : null;
  };
  // a column that only this machine reports stays empty
  const unknown = Object.fromEntries(Object.keys(hostFacts()).map((column) => [column, null]));
  return {
    ...(unknown as Record<keyof LocalFacts, null>),
    host: [...new Set(remoteMachines.map(({ columns }) => columns.host))].join('+'),
    cgroup_version: common('cgroup_version'),
    kernel: common('kernel'),
    host_cpus: common('host_cpus'),
    host_cpu_model: common('host_cpu_model'),
    host_memory_bytes: common('host_memory_bytes'),
    host_swap_bytes: common('host_swap_bytes'),
    machines: JSON.stringify(used),
  };
}

function usedMachines(
  nodes: readonly string[],
  clients: readonly string[],
  machines: readonly MachineFacts[],
): RecordedMachine[] {
  const unplaced = { node: [...nodes], client: [...clients] };
  return machines.flatMap(({ name, role, cpuset, columns }): RecordedMachine[] => {
    if (role === 'docker-vm')
      return [{ name, nodes: [...nodes, ...clients], is_docker_vm: true, cpuset, ...columns }];
    const node = unplaced[role].shift();
    return node ? [{ name, nodes: [node], cpuset, ...columns }] : [];
  });
}

/** The smallest machine decides how many clusters run at a time. Captures are still written to the local disk. */
export function resourcesOf(local: Resources, remoteMachines: readonly MachineFacts[]): Resources {
  if (remoteMachines.length === 0) return local;
  const leastFreeBytes = Math.min(...remoteMachines.map(({ freeMemoryBytes }) => freeMemoryBytes));
  // a leader or the client needs more than an even part, so each host must have room for half of a cluster
  const freeBytes = remoteMachines.length > 1 ? 2 * leastFreeBytes : leastFreeBytes;
  return {
    ...local,
    cpus: Math.min(...remoteMachines.map(({ columns }) => columns.host_cpus ?? 1)),
    freeMemoryBytes: () => freeBytes,
  };
}

/** Whether the nodes on hosts need a network of their own. All runs of a campaign have the same network, so that they can be compared. */
export function needsOverlay({ study, runs }: Pick<Campaign, 'study' | 'runs'>): boolean {
  const capabilities = runs.flatMap((run) => [...neededCapabilities(run)]);
  return (
    study !== undefined ||
    // other databases listen on more ports than the one that faults can block on a host
    runs.some(({ release }) => parseRelease(release).database !== 'dqlite') ||
    capabilities.some(([, capability]) => OVERLAY_CAPABILITIES.includes(capability))
  );
}

/** @throws UserError unless the file has a host for each node, and one for the client */
export function requireEnoughHosts(
  campaign: Pick<Campaign, 'study' | 'systems' | 'runs'>,
  file: string,
): void {
  const { study, runs } = campaign;
  const { hosts } = readHosts(file);
  const nodeHosts = hosts.filter(({ role }) => role === 'node').length;
  const nodeCount = Math.max(...[...runs, ...subjectsOf(campaign)].map((run) => systemOf(run).nodes.length));
  if (nodeHosts < nodeCount)
    throw new UserError(
      `${file}: expected a host for each of ${nodeCount} nodes, found ${nodeHosts}. Add hosts, or lower nodes in the study file`,
    );
  if (nodeHosts === hosts.length && (study || runs.some(({ client }) => client)))
    throw new UserError(`${file}: expected a host for the load generator. Add one with “role: client”`);
}
