import type { Fault } from './parts/fault.js';
import { mountDisks } from './parts/mount-disks.js';

/** Fills the node's file system. Each measurement fills it again, because the node may have freed space. */
export default {
  needs: ['volumes'],
  requires: ['data-folder'],
  needsClientWorkload: true,
  liftStartsNode: true,
  async prepare({ cluster }) {
    await mountDisks(cluster);
    let refusals = 0;
    let freeBytesBefore = 0;
    let pendingFill: Promise<void> | undefined;
    return {
      async inject(node) {
        const volume = cluster.volume(node);
        refusals = 0;
        freeBytesBefore = await volume.bytesLeft();
        await volume.fill();
      },
      async measure(node) {
        const volume = cluster.volume(node);
        pendingFill = volume.fill();
        await pendingFill;
        if ((await volume.tryWrite()) === 'ENOSPC') refusals += 1;
        return [{ metric: 'writes_refused', node: node.name, before: null, during: refusals, threshold: 1 }];
      },
      async lift(node) {
        // wait for a measurement that is still running, because it would fill the disk again
        await Promise.allSettled([pendingFill]);
        await cluster.volume(node).free();
        if (!(await cluster.state(node)).running) await cluster.start(node);
      },
      // expect only half of the space that was free before the fault, because the node has written more data since
      hasEnded: async (node) => (await cluster.volume(node).bytesLeft()) > freeBytesBefore / 2,
    };
  },
} satisfies Fault;
