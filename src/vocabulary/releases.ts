/** The Debian releases with a dqlite that nodes can run. The oldest release is first. */
export const RELEASES = ['bookworm', 'trixie', 'sid'] as const;
export type Release = (typeof RELEASES)[number];

/** Orders releases from old to new. Unknown ones come last. */
export function releaseRank(release: string | null): number {
  const index = (RELEASES as readonly (string | null)[]).indexOf(release);
  return index < 0 ? RELEASES.length : index;
}

/** Returns the release that the fault `upgrade` moves a node to. Undefined for the newest release, and for unknown names. */
export function nextRelease(release: string): Release | undefined {
  const index = RELEASES.indexOf(release as Release);
  return index < 0 ? undefined : RELEASES[index + 1];
}

export const DEFAULT_RELEASE: Release = 'trixie';
