const DEFAULT_VOTERS = 3;

type NodeCounts = Partial<Record<'count' | 'voters' | 'newcomers', number>>;

/** Returns `5 nodes`, or `5 nodes (3 voters)` if some of them do not vote at the start. */
export function formatNodeCount({ count = 3, voters = DEFAULT_VOTERS, newcomers = 0 }: NodeCounts): string {
  const votersAtStart = Math.min(voters, count - newcomers);
  return `${count} nodes${count > votersAtStart ? ` (${votersAtStart} voters)` : ''}`;
}
