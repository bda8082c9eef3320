/** Enough to shrink a few hundred operations. */
const MAX_TRIES = 2000;

/** Removes ever smaller chunks of items, as long as `predicate` stays true for the remaining items (Zeller's ddmin). */
export function shrink<T>(items: readonly T[], predicate: (subset: readonly T[]) => boolean): readonly T[] {
  let remaining = items;
  let tries = 0;
  let chunkSize = Math.ceil(remaining.length / 2);
  while (chunkSize > 0 && tries < MAX_TRIES) {
    let hasShrunk = false;
    for (let from = 0; from < remaining.length && tries < MAX_TRIES;) {
      const subset = [...remaining.slice(0, from), ...remaining.slice(from + chunkSize)];
      tries++;
      if (subset.length > 0 && predicate(subset)) {
        remaining = subset;
        hasShrunk = true;
      } else from += chunkSize;
    }
    if (chunkSize === 1 && !hasShrunk) break;
    chunkSize = Math.ceil(chunkSize / 2);
  }
  return remaining;
}
