import { EXPECTED_MODEL } from '../../../src/vocabulary/models.js';
import type { AnyStack, Writer } from '../../model/stack.js';
import { call } from './calls.js';
import { survivorsOf } from './survivors.js';
import { sleep } from './time.js';
import { connect, Mistake, show, textOfRead } from './values.js';

/** How long a read may be stale, for example on a replica. */
const MAX_STALE_MS = 10_000;
/** A call that blocks the process for longer may have waited for its server, as `execFileSync` does. */
const MAX_INSTANT_MS = 1;

const INSTANT_WRITE =
  'write(key, value) returned without waiting for a server. If an `await` or `return` is missing in it, add that: otherwise writes count as done before they are, so throughput is far too high and outages are missed';
const STALE_READ =
  "read(key) missed a write that had returned. Check that write(key, value) does not lack an `await`, which makes throughput far too high. If the system allows stale reads, set promises: 'none'";

/**
 * Tries `connect`, `read` and `write`. A mistake in them would otherwise be reported as a database that loses writes.
 * @param round makes the keys new, because a write of an earlier trial may still take effect. They differ from the keys of the load
 * @returns a warning if writes may not be awaited. That is no mistake, because a client may be meant to send without waiting
 */
export async function tryDriver(stack: AnyStack, round: number): Promise<string | undefined> {
  const connection = await call('connect()', () => connect(stack));
  if (stack.survivors) return tryQueue(stack, connection, round);
  let hasInstantWrite = false;
  let hasStaleRead = false;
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
      hasStaleRead = true;
      await sleep(50);
    }
  };
  const write = async (name: string, key: string, value: string, stale: (string | null)[]) => {
    if (await call(name, () => writesInstantly(connection, key, value))) hasInstantWrite = true;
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
  if (hasInstantWrite) return INSTANT_WRITE;
  const allowsStaleReads = (stack.promises ?? EXPECTED_MODEL) !== EXPECTED_MODEL;
  return hasStaleRead && !allowsStaleReads ? STALE_READ : undefined;
}

/** Writes, and tells whether that has ended before any answer of a server could have come in. */
async function writesInstantly(connection: Writer, key: string, value: string): Promise<boolean> {
  let hasWaited = false;
  // after an `await`, the next tick comes once no promise can go on, and before any input
  await Promise.resolve();
  process.nextTick(() => {
    hasWaited = true;
  });
  const start = performance.now();
  await connection.write(key, value);
  return !hasWaited && performance.now() - start < MAX_INSTANT_MS;
}

async function tryQueue(stack: AnyStack, connection: Writer, round: number): Promise<string | undefined> {
  const missing = new Set([`trial${round}a`, `trial${round}b`]);
  let hasInstantWrite = false;
  for (const key of missing)
    if (await call('write(key, value)', () => writesInstantly(connection, key, '101')))
      hasInstantWrite = true;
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
  return hasInstantWrite ? INSTANT_WRITE : undefined;
}

/** Writes and reads a key of its own through a new connection, to see that the servers serve. */
export async function probe(stack: AnyStack, number: number): Promise<void> {
  if (stack.load) return;
  const connection = await connect(stack);
  await connection.write(`probe${number}`, '101');
  if (!stack.survivors) await connection.read(`probe${number}`);
}
