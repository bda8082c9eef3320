import type { EndingSignal } from '../../model/cluster.js';
import type { Fault } from './fault.js';

/** Defines a fault that sends a signal to make the node's process exit. Lifting the fault starts the node again. */
export function signalFault(signal: EndingSignal): Fault {
  return {
    needs: ['signals'],
    needsClientWorkload: signal === 'SIGHUP' || signal === 'SIGUSR1',
    requires: signal === 'SIGHUP' ? ['close'] : signal === 'SIGUSR1' ? ['hand-over'] : [],
    liftStartsNode: true,
    async prepare({ cluster }) {
      let sentAtMs: number | undefined;
      return {
        async inject(node) {
          sentAtMs = await cluster.signal(node, signal);
        },
        injectedAtMs: () => sentAtMs,
        async measure(node) {
          const { running, exitCode, endedAtMs } = await cluster.state(node);
          if (running) return [];
          return [
            {
              metric: 'exit_code',
              node: node.name,
              before: null,
              during: exitCode ?? 0,
              threshold: 0,
              endedAtMs,
            },
          ];
        },
        lift: (node) => cluster.start(node),
        // the fault is over when the node runs again
        hasEnded: async (node) => (await cluster.state(node)).running,
      };
    },
  };
}
