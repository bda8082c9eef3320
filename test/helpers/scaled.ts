/** vitest.config.ts sets this environment variable to `full` for the long tests. */
export const SIZE_ENV = 'DQLITE_RELIABILITY_TEST_SIZE';

/** Chooses the input of a `.scaled.test.ts` file: the small one in CI, and the full one among the long tests. */
export function scaled<T>({ small, full }: { small: T; full: T }): T {
  return process.env[SIZE_ENV] === 'full' ? full : small;
}

/** The seeds of a property test, from 0. */
export function seeds(counts: { small: number; full: number }): number[] {
  return Array.from({ length: scaled(counts) }, (_, seed) => seed);
}
