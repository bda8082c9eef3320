import { readIfThere } from '../../../src/common/read-if-there.js';
import type { Nodes } from '../../model/cluster.js';
import type { Node } from '../../model/node.js';

/** Reads a file in /proc on the machine of each node. A fault does so beforehand, because a reading would delay its injection. */
export async function readOnEachMachine(
  cluster: Nodes,
  path: string,
): Promise<(node: Node) => string | undefined> {
  const { readKernelFile = async () => readIfThere(path) } = cluster;
  const texts = new Map<string, string | undefined>();
  for (const node of cluster.nodes) texts.set(node.name, await readKernelFile(node, path));
  return ({ name }) => texts.get(name);
}
