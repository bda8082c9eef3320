/** Says how far a host's clock is ahead of the clock of the machine that runs `collect`, and the maximum error of that measurement. */
export function describeClockOffset(offsetNs: bigint, errorNs: bigint): string {
  return `${formatMs(offsetNs)} ms ahead, ± ${formatMs(errorNs)} ms`;
}

export function parseClockErrorMs(description: string): number | undefined {
  const error = /^-?[\d.]+ ms ahead, (?:±|known to) ([\d.]+) ms$/.exec(description)?.[1];
  return error === undefined ? undefined : Number(error);
}

/** A run is flagged if a host's clock offset was measured with a larger error than this. The offset itself is not limited. */
export const MAX_CLOCK_ERROR_MS = 10;

function formatMs(ns: bigint): string {
  return (Number(ns) / 1e6).toFixed(3);
}
