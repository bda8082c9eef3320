import type { EndingSignal } from '../../runtimes/parts/runtime.js';
import type { Fault } from './fault.js';

/** Defines a fault that ends the node's process with a signal. The lift starts the node again, once the process has ended. */
export function signalFault(signal: EndingSignal): Fault {
  return {
    needs: ['signals'],
    needsClientNodes: signal === 'SIGHUP' || signal === 'SIGUSR1',
    // only a node of dqlite can close without transferring its role, which is what SIGHUP asks for
    needsDqlite: signal === 'SIGHUP',
    liftStartsNode: true,
    prepare: async ({ cluster }) => ({
      inject: (node) => cluster.signal(node, signal),
      async measure(node) {
        const { running, exitCode } = await cluster.state(node);
        if (running) return [];
        return [{ metric: 'exit_code', node: node.name, before: null, during: exitCode ?? 0, threshold: 0 }];
      },
      lift: (node) => cluster.start(node),
      hasEnded: async (node) => (await cluster.state(node)).running,
    }),
  };
}
