import type { AnyStack, Writer } from '../../model/stack.js';
import { call } from './calls.js';
import { survivorsOf } from './survivors.js';
import { sleep } from './time.js';
import { connect, Mistake, show, textOfRead } from './values.js';

/** How long a read may be stale, for example on a replica. */
const MAX_STALE_MS = 10_000;

/**
 * Tries `connect`, `read` and `write`. A mistake in them would otherwise be reported as a database that loses writes.
 * @param round makes the keys new, because a write of an earlier trial may still take effect. They differ from the keys of the load
 */
export async function tryDriver(stack: AnyStack, round: number): Promise<void> {
  const connection = await call('connect()', () => connect(stack));
  if (stack.survivors) return tryQueue(stack, connection, round);
  const read = (name: string, key: string) => call(name, async () => textOfRead(await connection.read(key)));
  const expectNothing = async (key: string, advice: string) => {
    const found = await read('read(key) of a new key, which should give null,', key);
    if (found !== null)
      throw new Mistake(`read('${key}'): expected null for a new key, received ${show(found)}${advice}`);
  };
  /** @param stale the values that the key had before */
  const expectValue = async (key: string, value: string, after: string, stale: (string | null)[]) => {
    const deadline = performance.now() + MAX_STALE_MS;
    for (;;) {
      const found = await read('read(key)', key);
      if (found === value) return;
      const isStale = stale.includes(found);
      if (!isStale || performance.now() > deadline)
        throw new Mistake(
          `read('${key}'): expected '${value}' after ${after}, received ${show(found)}${isStale ? ` for ${MAX_STALE_MS / 1000} s` : ''}`,
        );
      await sleep(50);
    }
  };
  const write = async (name: string, key: string, value: string, stale: (string | null)[]) => {
    await call(name, async () => connection.write(key, value));
    await expectValue(key, value, `write('${key}', '${value}')`, stale);
  };

  const [first, second] = [`trial${round}a`, `trial${round}b`];
  await expectNothing(first, '');
  await write('write(key, value)', first, '101', [null]);
  await expectNothing(second, `, after write('${first}', '101'). Each key needs a value of its own`);
  await write('write(key, value)', second, '102', [null]);
  await expectValue(first, '101', `write('${first}', '101') and a write of another key`, [null]);
  await write('write(key, value) of a key that has a value, which it should replace,', first, '103', [
    null,
    '101',
  ]);
}

async function tryQueue(stack: AnyStack, connection: Writer, round: number): Promise<void> {
  const missing = new Set([`trial${round}a`, `trial${round}b`]);
  for (const key of missing) await call('write(key, value)', async () => connection.write(key, '101'));
  const deadline = performance.now() + MAX_STALE_MS;
  const listed = new Set<string>();
  while (missing.size > 0) {
    await call('survivors()', async () => {
      for await (const key of survivorsOf(stack)) if (!missing.delete(key)) listed.add(key);
    });
    if (missing.size > 0 && performance.now() > deadline)
      throw new Mistake(
        `survivors(): expected the key '${[...missing][0]}' after its write, received ${show([...listed])} for ${MAX_STALE_MS / 1000} s. Each message must tell its key`,
      );
    await sleep(50);
  }
}

/** Writes and reads a key of its own through a new connection, to see that the servers serve. */
export async function probe(stack: AnyStack, number: number): Promise<void> {
  if (stack.load) return;
  const connection = await connect(stack);
  await connection.write(`probe${number}`, '101');
  if (!stack.survivors) await connection.read(`probe${number}`);
}
