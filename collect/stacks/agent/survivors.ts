import type { AnyStack, Connection } from '../../model/stack.js';
import { keyNumber, Mistake, show, textOfRead } from './values.js';
import type { WrittenKeys } from './written-keys.js';

/** Yields the keys that a queue has. @throws Mistake if `survivors` gives anything else */
export async function* survivorsOf(stack: AnyStack): AsyncGenerator<string> {
  const keys: unknown = await stack.survivors!();
  if (typeof keys !== 'object' || keys === null || !(Symbol.iterator in keys || Symbol.asyncIterator in keys))
    throw new Mistake(`survivors(): expected a list of keys, received ${show(keys, 0)}`);
  for await (const key of keys as AsyncIterable<unknown>) {
    if (typeof key !== 'string' && !(key instanceof Uint8Array))
      throw new Mistake(`survivors(): expected each key as a string, received ${show(key, 0)}`);
    yield textOfRead(key)!;
  }
}

/**
 * Returns a function that makes a connection for one round of final reads. Its reads must begin together: all get their answer from one call
 * of `survivors`, which begins after them. A key that an earlier call has listed stays found, even if that call failed later.
 */
export function survivorReader(
  stack: AnyStack,
  written: Pick<WrittenKeys, 'lastSent'>,
  onProgress: () => void,
): () => Connection {
  const found = new Set<string>();
  let hasFailed = false;
  const list = async () => {
    await Promise.resolve();
    for await (const key of survivorsOf(stack)) {
      // a list that keeps failing after the same keys makes no progress
      if (!hasFailed || !found.has(key)) onProgress();
      found.add(key);
    }
  };
  return () => {
    let listing: Promise<void> | undefined;
    return {
      async read(key) {
        listing ??= list();
        await listing.catch((error) => {
          hasFailed = true;
          if (!found.has(key)) throw error;
        });
        return found.has(key) ? String(written.lastSent(keyNumber(key))) : null;
      },
      write: () => Promise.reject(new Error('the final reads do not write')),
    };
  };
}
