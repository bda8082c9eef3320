import type { LoadContext, LoadProgram } from './load.js';
import { nodesHit } from './state.js';

/** How long a run tries to count the rows in the database. */
const COUNT_TIMEOUT_MS = 30_000;
const COUNT_PAUSE_MS = 50;

const leaderOf = ({ cluster, state }: LoadContext) =>
  cluster.nodes.find(({ name }) => name === state().leader) ?? null;

/** The 2022 benchmark. It runs in one of the nodes, begins by itself, and does not record what it wrote. */
export const benchmarkLoad: LoadProgram = {
  startedAtMs: async ({ cluster, surroundings: { clock, clusterApi } }) =>
    (await clusterApi.workloadHasBegun(cluster.nodes[0]!)) ? clock.nowMs() : undefined,

  /** The benchmark's node is about to exit. If that node is the leader, another node must take over first. */
  end(context) {
    const { cluster, surroundings, state } = context;
    const faultyNodes = cluster.nodes.filter(({ name }) => nodesHit(state()).includes(name));
    return surroundings.clusterApi.transferLeadership(cluster, leaderOf(context), faultyNodes);
  },

  /** Counts the rows again until the number stays the same, because writes may still be arriving. */
  async countWrites(context) {
    const { clock, clusterApi } = context.surroundings;
    const deadlineMs = clock.elapsedMs() + COUNT_TIMEOUT_MS;
    let previousRows: number | undefined;
    while (clock.elapsedMs() < deadlineMs) {
      await clock.sleep(COUNT_PAUSE_MS, context.closing);
      const rows = await clusterApi.countRows(leaderOf(context), context.cluster.driver.node);
      if (rows !== undefined && rows === previousRows) return rows;
      previousRows = rows;
    }
    throw new Error(
      'the rows could not be counted after the run: no leader answered, or the number went on changing',
    );
  },
};
