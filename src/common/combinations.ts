/** Returns every way to pick one item from each list. For [1, 2] and [a, b], the order is [1, a], [1, b], [2, a], [2, b]. */
export function combinationsOf<T extends unknown[]>(...lists: { [I in keyof T]: readonly T[I][] }): T[] {
  let combinations: unknown[][] = [[]];
  for (const list of lists)
    combinations = combinations.flatMap((start) => list.map((one) => [...start, one]));
  return combinations as T[];
}
