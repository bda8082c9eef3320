import { runningNodes } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import { MAX_RETURN_S, STEADY_S } from '../model/planned-run.js';
import { pollUntil } from '../observe/clock.js';
import type { LoadContext } from './load.js';
import { signsOf } from './signs.js';

const AGREEMENT_POLL_MS = 200;
/** Each question to the servers may leave a connection open. */
const SERVERS_POLL_MS = 1000;
/** Without a leader, nothing shows that a node has caught up. A run waits this long for it. */
export const CATCH_UP_MS = 10_000;

/** Waits until all running nodes name one leader, or until that has taken too long. Patroni can take more than 30 s to choose one. */
export async function awaitSettling(context: LoadContext): Promise<void> {
  const { plan, cluster, surroundings, closing } = context;
  if (plan.isLeaderless) {
    if (plan.faults.length > 0) await surroundings.clock.sleep(CATCH_UP_MS, closing);
    return;
  }
  // a spare gets no messages from the leader, so it knows none
  const nodes = cluster.nodes.filter((_, i) => plan.roles[i] !== 'spare');
  const agree = async () =>
    surroundings.clusterApi.agreeOnLeader(
      await runningNodes({ nodes, state: (node) => cluster.state(node) }),
    );
  await poll(context, agree, AGREEMENT_POLL_MS, 1000 * MAX_RETURN_S);
}

export async function awaitServers(context: LoadContext): Promise<void> {
  await poll(context, signsOf(context).areServersBack, SERVERS_POLL_MS, 1000 * MAX_RETURN_S);
}

/** Waits until a node is back from its fault, and the servers have then answered for `STEADY_S` in a row, or until that has taken too long. */
export async function awaitWhole(context: LoadContext, node: Node): Promise<void> {
  const { clock } = context.surroundings;
  const { whyNotBack, areServersBack, returnMs } = signsOf(context);
  // the `lift` of a stack may return long before its node does, which may then replace the data of its successor
  await clock.sleep(returnMs ?? 0, context.closing);
  const deadline = clock.elapsedMs() + 1000 * MAX_RETURN_S;
  const timeLeft = () => Math.max(0, deadline - clock.elapsedMs());
  if (returnMs === undefined) await awaitSettling(context);
  await poll(context, async () => !(await whyNotBack(node)), SERVERS_POLL_MS, timeLeft());
  let steadySince = clock.elapsedMs();
  const isSteady = async () => {
    if (!(await areServersBack())) steadySince = clock.elapsedMs();
    return clock.elapsedMs() - steadySince >= 1000 * STEADY_S;
  };
  await poll(context, isSteady, SERVERS_POLL_MS, timeLeft() + 1000 * STEADY_S);
}

function poll(context: LoadContext, check: () => Promise<boolean>, everyMs: number, forMs: number) {
  return pollUntil(check, { everyMs, forMs, signal: context.closing, clock: context.surroundings.clock });
}
