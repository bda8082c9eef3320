import { SIGNS } from '../../src/vocabulary/restarts.js';
import type { Containers } from '../containers/containers.js';
import { agreeOnLeader } from '../databases/cluster-api.js';
import type { Signs } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { StackDescription } from '../model/stack.js';
import type { Watcher } from './watcher.js';

/** Chooses the best signs that a stack has. `leader` and `setUp` come last, because they often answer before a node has caught up. */
export async function stackSigns(
  { canTellReady, hasLeader, load }: StackDescription,
  nodes: readonly Node[],
  containers: Containers,
  watcher: Watcher,
): Promise<Signs> {
  const statesOf = (some: readonly Node[]) =>
    Promise.all(some.map(async (node) => (await containers.inspect(node)).State));
  const hasHealthChecks = (await statesOf(nodes)).every(({ Health }) => Health);
  const whyDown = async (some: readonly Node[], mustBeHealthy: boolean) => {
    const states = await statesOf(some);
    const ended = states.find(({ Running }) => !Running);
    if (ended) return `it has ended with exit code ${ended.ExitCode}`;
    const sick = mustBeHealthy && states.find(({ Health }) => Health!.Status !== 'healthy');
    return sick ? `its health check says ${sick.Health!.Status}` : undefined;
  };
  // a stack with a load of its own has no connection that could be tried
  const whyNotServing = async () =>
    (await whyDown(nodes, hasHealthChecks && load !== undefined)) ??
    (await watcher.whyFails('setUp')) ??
    (await watcher.whyFails('probe'));
  const whyNoLeader = async () =>
    hasLeader && !(await agreeOnLeader(nodes)) ? 'the nodes do not name one leader' : undefined;
  const areServersBack = async () => !(await whyNotServing()) && !(load && (await whyNoLeader()));
  if (canTellReady) {
    const whyNotBack = async (node: Node) =>
      (await whyDown([node], false)) ?? watcher.whyFails('isReady', node.name);
    return { name: SIGNS.isReady, areServersBack, whyNotBack };
  }
  if (hasHealthChecks)
    return { name: SIGNS.health, areServersBack, whyNotBack: (node) => whyDown([node], true) };
  const whyNotBack = async () => (await whyNoLeader()) ?? whyNotServing();
  return { name: SIGNS.cluster, areServersBack, whyNotBack };
}
