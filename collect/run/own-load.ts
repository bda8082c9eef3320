import { rethrowBugs } from '../../src/common/environment-error.js';
import type { LoadProgram } from './load.js';
import { awaitSettling } from './whole.js';

/** A service of a stack, such as pgbench. It knows nothing of the run but its variables. */
export const ownLoad: LoadProgram = {
  start: ({ cluster }) => cluster.start(cluster.driver.node),

  startedAtMs: async ({ cluster, surroundings }) =>
    (await cluster.driver.own!.hasBegun()) ? surroundings.clock.nowMs() : undefined,

  /** Returns at once, because requests may hang until the faults are lifted. If the load cannot be stopped, the run's time-out tells. */
  async end({ cluster, surroundings, closing }) {
    const { patienceMs, stop } = cluster.driver.own!;
    surroundings.clock
      .sleep(patienceMs, closing)
      .then(stop, () => {}) // the run is over
      .catch(rethrowBugs);
  },

  async verifyWrites(context, folder) {
    const { verify } = context.cluster.driver.own!;
    if (!verify) return;
    await awaitSettling(context);
    await verify(folder);
  },
};
