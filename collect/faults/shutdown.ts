import type { Fault } from './parts/fault.js';
import { backgroundHandOver } from './parts/hand-over.js';
import { signalFault } from './parts/signal.js';

const bySignal = signalFault('SIGUSR1');

/** The node hands over its leadership, and then shuts down cleanly. The project's own nodes do both on SIGUSR1. */
export default {
  ...bySignal,
  async prepare(context) {
    const { cluster } = context;
    const injection = await bySignal.prepare(context);
    if (!cluster.handOver) return injection;
    const handOver = backgroundHandOver();
    return {
      ...injection,
      inject: async (node, leader) =>
        handOver.begin(async () => {
          if (node === leader) await cluster.handOver!(node);
          await cluster.signal(node, 'SIGTERM');
        }),
      async measure(node) {
        handOver.check();
        return injection.measure(node);
      },
      // after a handover that failed, the node has not been stopped
      lift: async (node) => (await handOver.hasSucceeded()) && injection.lift(node),
    };
  },
} satisfies Fault;
