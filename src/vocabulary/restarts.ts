// What the events of a fault on all nodes say in their column `detail`.

/** Of `recovered`: the servers were asked, apart from the client of the load. */
export const SERVERS_BACK = 'the servers answer';

/** Of `fault_injected`, for a power cut: the age at which the kernel writes data to the disk without a sync. */
export const writeBackWords = (seconds: number): string => `with write-back after ${seconds} s`;

export const writeBackIn = (detail: string): string | undefined =>
  /with write-back after (.*)/.exec(detail)?.[1];

/** Of `fault_injected`, for a rolling restart: what tells that a node is back. */
export const signWords = (sign: string): string => `waiting for ${sign}`;

export const signIn = (detail: string): string | undefined => /waiting for (.*)/.exec(detail)?.[1];

export const SIGNS = {
  isReady: 'isReady()',
  health: 'the health check',
  cluster: 'the cluster to answer',
  members: 'all members to name one leader',
} as const;
