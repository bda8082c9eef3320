import { readIfThere } from '../../../src/common/read-if-there.js';
import type { Cluster, Nodes } from '../../model/cluster.js';

/** Describes the nodes' swap, such as `with swap (file, 1024 MiB)`, without paths. Empty if it is unknown. */
export function describeSwap(
  cluster: Pick<Nodes, 'nodes'> & Pick<Cluster, 'hostCpu'>,
  swapTable = readIfThere('/proc/swaps'),
): string {
  const runsOnOtherHosts = cluster.hostCpu !== undefined;
  if (runsOnOtherHosts || !swapTable) return '';
  const devices = [...swapTable.matchAll(/^(\S+)\s+(file|partition)\s+(\d+)/gm)].map(
    ([, path = '', type, sizeKiB]) => {
      // the kernel lists zram as a partition
      const isZram = type === 'partition' && /\/zram\d+$/.test(path);
      return `${isZram ? 'zram' : type}, ${Math.round(Number(sizeKiB) / 1024)} MiB`;
    },
  );
  return `with swap (${devices.join(' + ') || 'none'})`;
}
