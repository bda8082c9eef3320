import type { NodeSettings } from './node-settings.js';

/** Some faults need each node to have its own file system. This is its default size, in MiB. */
export const DEFAULT_VOLUME_MB = 512;

export function nodeNames({ count = 3 }: NodeSettings = {}): string[] {
  return Array.from({ length: count }, (_, i) => `raft${i + 1}`);
}

/** Returns the nodes of the initial cluster. The last nodes, the newcomers, join later. */
export function initialNodes<T>(nodes: readonly T[], { newcomers = 0 }: NodeSettings = {}): readonly T[] {
  return nodes.slice(0, nodes.length - newcomers);
}

/** Returns whether each initial node is a voter, a standby or a spare, in the order of their names. */
export function initialRolesOf(settings: NodeSettings = {}): MemberRole[] {
  const voters = voterCountOf(settings);
  return initialNodes(nodeNames(settings), settings).map((_, i) => {
    if (i < voters) return 'voter';
    return i < voters + (settings.standbys ?? 3) ? 'standby' : 'spare';
  });
}

export function voterCountOf({ count = 3, voters = 3, newcomers = 0 }: NodeSettings = {}): number {
  return Math.min(count - newcomers, voters);
}

/** A voter has a copy of the log, and votes. A standby has a copy but no vote, and can become a voter. A spare has neither. */
export type MemberRole = (typeof MEMBER_ROLES)[number];

/** The index of a role is dqlite's number for the role, so 0 is `voter`. */
export const MEMBER_ROLES = ['voter', 'standby', 'spare'] as const;
