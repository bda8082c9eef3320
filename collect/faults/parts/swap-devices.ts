/** Describes the swap in a text of /proc/swaps, such as `with swap (file, 1024 MiB)`, without paths. Empty if it is unknown. */
export function describeSwap(swapTable: string | undefined): string {
  if (!swapTable) return '';
  const devices = [...swapTable.matchAll(/^(\S+)\s+(file|partition)\s+(\d+)/gm)].map(
    ([, path = '', type, sizeKiB]) => {
      // the kernel lists zram as a partition
      const isZram = type === 'partition' && /\/zram\d+$/.test(path);
      return `${isZram ? 'zram' : type}, ${Math.round(Number(sizeKiB) / 1024)} MiB`;
    },
  );
  return `with swap (${devices.join(' + ') || 'none'})`;
}
