import { signWords } from '../../src/vocabulary/restarts.js';
import { runningNodes } from '../model/cluster.js';
import type { Node } from '../model/node.js';
import type { Fault } from './parts/fault.js';

/**
 * Stops and starts each node, the leader last, and the next only when this one is back. Each measurement takes the next step, so the
 * restart goes no further once the fault is lifted.
 */
export default {
  needs: ['signals'],
  needsClientWorkload: true,
  liftStartsNode: true,
  async prepare({ cluster, signs }) {
    // SIGTERM ends the project's own dqlite nodes at once. On SIGUSR1, they do what go-dqlite's programs do on SIGTERM
    const stop = (node: Node) => cluster.signal(node, cluster.signs ? 'SIGTERM' : 'SIGUSR1');
    let order: readonly Node[] = [];
    let restarted = 0;
    let stage: 'stopping' | 'starting' | 'over' = 'over';
    let lastStep: Promise<unknown> = Promise.resolve();
    const step = async () => {
      const node = order[restarted]!;
      if (stage === 'stopping' && !(await cluster.state(node)).running) {
        await cluster.start(node);
        stage = 'starting';
      } else if (stage === 'starting') {
        const reason = await signs.whyNotBack(node);
        if (reason) throw new Error(`${node.name} has not come back from its restart: ${reason}`);
        restarted += 1;
        stage = restarted < order.length ? 'stopping' : 'over';
        if (stage === 'stopping') await stop(order[restarted]!);
      }
    };
    return {
      async inject(_, leader) {
        order = (await runningNodes(cluster)).toSorted((a, b) => Number(a === leader) - Number(b === leader));
        [restarted, stage] = [0, 'stopping'];
        await stop(order[0]!);
      },
      describeInjection: () => signWords(signs.name),
      async measure({ name: node }) {
        lastStep = step();
        await lastStep;
        return [
          { metric: 'nodes_restarted', node, before: null, during: restarted, threshold: order.length },
        ];
      },
      async lift() {
        await lastStep.catch(() => {}); // `measure` has told the error
        if (stage === 'stopping') await cluster.start(order[restarted]!);
        stage = 'over';
      },
      hasEnded: async () => stage === 'over',
    };
  },
} satisfies Fault;
