import type { Failure } from '../../src/vocabulary/failures.js';
import type { Cluster } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { StudyConfiguration } from './configurations.js';
import { findLeader, type Roles } from './members.js';

/** What became of a cluster during its runs. Empty if it is as it began. */
export interface EndState {
  readonly failure?: { readonly kind: Failure; readonly reason: string } | undefined;
  /** Set if the system replaced its leader under a fault, which is a result. */
  readonly newLeader?: Node | undefined;
}

interface MeasuredCluster {
  readonly cluster: Cluster;
  readonly roles: Roles;
  readonly configurations: readonly StudyConfiguration[];
}

export async function endStateOf(
  { cluster, roles, configurations }: MeasuredCluster,
  liftFaults: () => Promise<unknown>,
): Promise<EndState> {
  const crashed = configurations.flatMap(
    ({ fault }) => (fault?.kind === 'crash' && roles[fault.role]?.name) || [],
  );
  for (const node of cluster.nodes.filter(({ name }) => !crashed.includes(name))) {
    const { running, killedForMemory, exitCode } = await cluster.state(node);
    if (killedForMemory) return failed('killed_for_memory', `${node.name} ran out of memory, and was killed`);
    if (!running) return failed('wrong_target', `${node.name} ended by itself, with exit code ${exitCode}`);
  }
  if (!roles.leader) return {};
  const hasFault = configurations.some(({ fault }) => fault);
  let leader = await findLeader(cluster);
  if (!leader && hasFault) {
    // a leader may be too slow to say that it leads. It was asked first, because a lift can cause an election
    await liftFaults();
    leader = await findLeader(cluster);
  }
  if (leader?.name === roles.leader.name) return {};
  if (leader && hasFault) return { newLeader: leader };
  return failed(
    'wrong_target',
    `${roles.leader.name} led at the start, and ${leader?.name ?? 'no node'} at the end`,
  );
}

const failed = (kind: Failure, reason: string): EndState => ({ failure: { kind, reason } });
