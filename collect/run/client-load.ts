import { runningNodes } from '../model/cluster.js';
import { pollUntil } from '../observe/clock.js';
import { type LoadContext, type LoadProgram, START_POLL_MS } from './load.js';
import { endsEarly } from './state.js';

const AGREEMENT_POLL_MS = 200;
/** Each question to the servers may leave a connection open. */
const SERVERS_POLL_MS = 1000;
/** How long the final reads wait for the nodes to agree on a leader. Patroni can take more than 30 s to choose one. */
export const AGREEMENT_TIMEOUT_MS = 60_000;
/** Without a leader, nothing shows that a node has caught up. The final reads wait this long for it. */
export const CATCH_UP_MS = 10_000;
/** A dataset takes a read for a final one if it is due after the duration, which it counts from the first request. */
const END_MARGIN_MS = 500;

/** The load of a stack, with the user's driver. The stack is ready before the run begins. */
export const stackLoad: LoadProgram = {
  start: ({ cluster }) => cluster.start(cluster.driver.node),
  startedAtMs: ({ cluster, surroundings }) => surroundings.clusterApi.clientStartMs(cluster),
  async end({ cluster, surroundings, state, closing }) {
    if (!endsEarly(state())) return;
    await surroundings.clock.sleep(END_MARGIN_MS, closing);
    await cluster.signal(cluster.driver.node, 'SIGTERM');
  },
  async startFinalReads(context) {
    await awaitSettling(context);
    const { node } = context.cluster.driver;
    if ((await context.cluster.state(node)).running) await context.cluster.signal(node, 'SIGUSR1');
  },
};

/** The load on a cluster that its owner runs. Only its stack can tell when that has recovered. */
export const attachedLoad: LoadProgram = {
  ...stackLoad,
  async startFinalReads({ cluster, surroundings: { clock }, closing: signal }) {
    // `lift` may return long before its node does, which may then replace the data of its successor
    await clock.sleep(cluster.signs?.returnMs ?? 0, signal);
    const options = { everyMs: SERVERS_POLL_MS, forMs: AGREEMENT_TIMEOUT_MS, signal, clock };
    await pollUntil(cluster.signs!.areServersBack, options);
    await cluster.signal(cluster.driver.node, 'SIGUSR1');
  },
};

/** Waits until the final reads can begin. */
export async function awaitSettling(context: LoadContext): Promise<void> {
  const { plan, surroundings, closing } = context;
  if (!plan.isLeaderless) await awaitAgreement(context);
  else if (plan.faults.length > 0) await surroundings.clock.sleep(CATCH_UP_MS, closing);
}

/** The Go client of a built-in database. It is told and heard like a stack's load, but must first wait for the members. */
export const clientLoad: LoadProgram = {
  ...stackLoad,
  async start({ plan, cluster, surroundings: { clock, clusterApi }, closing }) {
    const voters = plan.roles.filter((role) => role === 'voter').length;
    // start standbys and spares one at a time, because dqlite gives out roles in the order in which nodes join. The voters already run
    for (let count = voters; count <= plan.roles.length; count++) {
      const joined = cluster.nodes.slice(0, count);
      const newestNode = joined.at(-1)!;
      if (count > voters && !(await cluster.state(newestNode)).running) await cluster.start(newestNode);
      while (!(await clusterApi.haveJoined(joined, plan.roles))) await clock.sleep(START_POLL_MS, closing);
      closing.throwIfAborted();
    }
    await cluster.start(cluster.driver.node);
  },
};

/** Waits until all running nodes name one leader, or until that has taken too long. */
async function awaitAgreement({ plan, cluster, surroundings, closing }: LoadContext): Promise<void> {
  const { clock, clusterApi } = surroundings;
  // a spare gets no messages from the leader, so it knows none
  const nodes = cluster.nodes.filter((_, i) => plan.roles[i] !== 'spare');
  const agree = async () =>
    clusterApi.agreeOnLeader(await runningNodes({ nodes, state: (node) => cluster.state(node) }));
  await pollUntil(agree, { everyMs: AGREEMENT_POLL_MS, forMs: AGREEMENT_TIMEOUT_MS, signal: closing, clock });
}
