import type { Fault } from './parts/fault.js';
import { mountDisks } from './parts/mount-disks.js';

/** Makes the node's file system refuse all writes, as Linux does when a disk fails. */
export default {
  needs: ['volumes'],
  requires: ['data-folder'],
  needsClientWorkload: true,
  liftStartsNode: true,
  async prepare({ cluster }) {
    await mountDisks(cluster);
    let refusals = 0;
    return {
      async inject(node) {
        refusals = 0;
        await cluster.volume(node).turnReadOnly();
      },
      async measure(node) {
        // some kernels, such as 6.12, shut the file system down instead of making it read-only
        const error = await cluster.volume(node).tryWrite();
        if (error === 'EROFS' || error === 'EIO') refusals += 1;
        return [{ metric: 'writes_refused', node: node.name, before: null, during: refusals, threshold: 1 }];
      },
      async lift(node) {
        // kill the node first, because a file system cannot be repaired while it is in use
        if ((await cluster.state(node)).running) await cluster.signal(node, 'SIGKILL');
        await cluster.volume(node).repair();
        await cluster.start(node);
      },
      hasEnded: async (node) => (await cluster.volume(node).tryWrite()) === undefined,
    };
  },
} satisfies Fault;
