import { type LoadProgram, START_POLL_MS } from './load.js';
import { endsEarly } from './state.js';
import { awaitServers, awaitSettling } from './whole.js';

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
  async startFinalReads(context) {
    await awaitServers(context);
    await context.cluster.signal(context.cluster.driver.node, 'SIGUSR1');
  },
};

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
