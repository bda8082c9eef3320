import { adaptCommands } from './adapt-commands.js';

/** A mistake that the user can correct. The command line prints only the message, without a stack trace. */
export class UserError extends Error {
  override name = 'UserError';

  constructor(message: string, options?: ErrorOptions) {
    super(adaptCommands(message), options);
  }
}

/** Returns the name in `knownNames` with the smallest edit distance to `word`, or undefined if none is similar. */
export function closestName(
  word: string,
  knownNames: readonly string[],
  maxDistance = Math.max(2, Math.floor(word.length / 2)),
): string | undefined {
  const [best = ''] = sortBySimilarity(word, knownNames);
  const isNear = editDistance(word, best) <= maxDistance;
  return isNear && best ? best : undefined;
}

/** An error lists all known names up to this number. Beyond it, nobody would read the list, so only the most similar ones are listed. */
const MAX_LISTED_NAMES = 60;
const SIMILAR_NAMES = 5;

export function unknownName(
  kind: string,
  name: string,
  knownNames: readonly string[],
  suggestion = closestName(name, knownNames),
): UserError {
  const hint = suggestion ? ` (did you mean ${suggestion}?)` : '';
  const names =
    knownNames.length <= MAX_LISTED_NAMES
      ? `There are: ${knownNames.join(', ')}`
      : `The most similar of ${knownNames.length} names: ${sortBySimilarity(name, knownNames).slice(0, SIMILAR_NAMES).join(', ')}`;
  return new UserError(`unknown ${kind}: ${name}${hint}\n${names}`);
}

function sortBySimilarity(word: string, knownNames: readonly string[]): string[] {
  const distances = new Map(knownNames.map((one) => [one, editDistance(word, one)]));
  return knownNames.toSorted((a, b) => distances.get(a)! - distances.get(b)!);
}

function editDistance(first: string, second: string): number {
  const [a, b] = [first.toLowerCase(), second.toLowerCase()];
  let row = Array.from({ length: b.length + 1 }, (_, i) => i);
  for (let i = 1; i <= a.length; i++) {
    const next = [i];
    for (let j = 1; j <= b.length; j++) {
      const substitution = row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      next.push(Math.min(row[j]! + 1, next[j - 1]! + 1, substitution));
    }
    row = next;
  }
  return row[b.length]!;
}
