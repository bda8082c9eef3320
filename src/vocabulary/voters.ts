const DEFAULT_VOTERS = 3;

/** Returns `5 nodes`, or `5 nodes (3 voters)` if some of them do not vote. */
export function formatNodeCount({
  count = 3,
  voters = DEFAULT_VOTERS,
}: {
  count?: number;
  voters?: number;
}): string {
  return `${count} nodes${count > voters ? ` (${voters} voters)` : ''}`;
}
