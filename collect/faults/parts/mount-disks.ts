import type { Nodes } from '../../model/cluster.js';

/** The first use of a disk starts a container that mounts it, which must not delay an injection. */
export async function mountDisks(cluster: Nodes): Promise<void> {
  for (const node of cluster.nodes) await cluster.volume(node).bytesLeft();
}
