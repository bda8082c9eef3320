import type { AnyStack, Connection } from '../../model/stack.js';
import type { LoadConfig } from './config.js';
import { connectUntil } from './connect-until.js';
import type { Reply } from './recorder.js';
import type { Sender } from './sender.js';
import { survivorReader } from './survivors.js';
import { LATE, sleep, within } from './time.js';
import { connectToVerify } from './values.js';
import type { WrittenKeys } from './written-keys.js';

/** The time-out of a final read, so that a node that hangs leaves time to ask another. A connection is replaced after so long without a success. */
export const FINAL_STEP_MS = 3000;
const PAUSE_AFTER_ERROR_MS = 100;
const PAUSE_AFTER_FAILED_LIST_MS = 2000;
const CATCH_UP_MS = 5000;
/** The pauses before missing values are read again, as shares of the time for catching up. */
const CATCH_UP_SHARES = [0.05, 0.15, 0.3, 0.5];
/** A replica is still catching up if at least this share of the missing values has come in that time. */
const MIN_PROGRESS = 0.1;
/** A value that one read has missed must be found so often in a row. If one replica of three lacks it, that happens once in 130 tries. */
const FINDS_IN_A_ROW = 12;
/** Where reads may be stale, each key is read so often, since a read may reach any of the replicas. */
const READS_OF_REPLICAS = 3;

type Answer = Extract<Reply, { found: unknown }>;
type Settings = Pick<
  LoadConfig,
  'final_timeout_ms' | 'final_limit_ms' | 'drain_ms' | 'final_catch_up_ms' | 'connections'
>;

/**
 * Makes the reads that find lost writes, and repeats each as a new operation until it succeeds. It goes on for as long as reads succeed.
 * It connects anew, because the connection of the load may lead to a deposed leader, which still shows the writes that it lost.
 */
export async function makeFinalReads(
  stack: AnyStack,
  config: Settings,
  sender: Pick<Sender, 'send'>,
  written: Pick<WrittenKeys, 'takeUnread' | 'isMissing' | 'lastSent'>,
): Promise<void> {
  const limit = performance.now() + config.final_limit_ms;
  const nextDeadline = () =>
    Math.min(limit, performance.now() + (config.final_timeout_ms || config.drain_ms));
  let deadline = nextDeadline();
  const timeLeft = () => deadline - performance.now();
  const noteProgress = () => {
    if (timeLeft() > 0) deadline = nextDeadline();
  };
  /** Waits for as long as the work makes progress. */
  const untilDeadline = async <T>(work: Promise<T>): Promise<T | typeof LATE> => {
    for (let awaited = -1; deadline > awaited;) {
      awaited = deadline;
      const result = await within(timeLeft(), work);
      if (result !== LATE) return result;
    }
    // a timer may fire a little early, and no read must be sent after the last row
    deadline = 0;
    return LATE;
  };
  let connection: Promise<Connection | Error> | undefined;
  let workedAt = 0;
  let hasAnswered = false;
  const reconnect = async (): Promise<Connection | Error> => {
    [workedAt, hasAnswered] = [Infinity, false];
    const made = await connectUntil(() => connectToVerify(stack), deadline).catch((error: Error) => error);
    workedAt = performance.now();
    if (made instanceof Error) return made;
    const watched: Connection = {
      write: (key, value) => made.write(key, value),
      async read(key) {
        const found = await made.read(key);
        // a pool that connects lazily may only answer after it was replaced, and its successor would need as long
        if (!hasAnswered)
          [connection, workedAt, hasAnswered] = [Promise.resolve(watched), performance.now(), true];
        return found;
      },
    };
    return watched;
  };
  const read = (through: Connection, key: number) =>
    new Promise<Reply>((end) => sender.send(through, { key }, performance.now(), end));

  /** Reads all keys, and returns those that lack their value. */
  const readEach = async (keys: readonly number[]) => {
    const queue = [...keys];
    const missing: number[] = [];
    let next = 0;
    const work = async () => {
      while (next < queue.length) {
        const key = queue[next++]!;
        connection ??= reconnect();
        const current = await connection;
        if (current instanceof Error || timeLeft() <= 0) return;
        const reply = await read(current, key);
        if (reply.error === undefined) {
          workedAt = Math.max(workedAt, performance.now());
          noteProgress();
          if (written.isMissing(key, reply.found)) missing.push(key);
          continue;
        }
        queue.push(key);
        const isInUse = current === (await connection);
        if (isInUse && performance.now() - workedAt >= FINAL_STEP_MS) connection = reconnect();
        await sleep(PAUSE_AFTER_ERROR_MS);
      }
    };
    await untilDeadline(Promise.all(Array.from({ length: config.connections }, work)));
    // only a read can bring the error of `connect` into the dataset
    const last = await connection;
    if (last instanceof Error) await read(refusing(last), queue[next - 1]!);
    return missing;
  };

  const listConnection = survivorReader(stack, written, noteProgress);
  /** Does the same for a queue, with one list for all keys. */
  const readList = async (keys: readonly number[]): Promise<number[]> => {
    const through = listConnection();
    const replies = await untilDeadline(Promise.all(keys.map((key) => read(through, key))));
    if (replies === LATE) return [];
    const failed = keys.filter((_, i) => replies[i]!.error !== undefined);
    if (failed.length === 0)
      return keys.filter((key, i) => written.isMissing(key, (replies[i] as Answer).found));
    if (timeLeft() <= PAUSE_AFTER_FAILED_LIST_MS) return [];
    await sleep(PAUSE_AFTER_FAILED_LIST_MS);
    return readList(failed);
  };

  /** The next read may reach another replica, so one find does not show that all have the value. */
  const readAll = async (keys: readonly number[], times: number) => {
    if (stack.survivors) return readList(keys);
    const missing = new Set<number>();
    for (let finds = 0; finds < times && missing.size < keys.length && timeLeft() > 0; finds++)
      for (const key of await readEach(keys.filter((one) => !missing.has(one)))) missing.add(key);
    return [...missing];
  };

  /** A replica may still be catching up. A write only counts as lost if the last read of its key lacks it. */
  const verify = async (keys: readonly number[]) => {
    const asksReplicas = stack.promises === 'none' && !stack.connectToVerify;
    let missing = await readAll(keys, asksReplicas ? READS_OF_REPLICAS : 1);
    for (let earlier = Infinity; missing.length <= (1 - MIN_PROGRESS) * earlier;) {
      earlier = missing.length;
      for (const share of CATCH_UP_SHARES) {
        const pauseMs = share * (config.final_catch_up_ms ?? CATCH_UP_MS);
        if (missing.length === 0 || pauseMs >= timeLeft()) return;
        await sleep(pauseMs);
        missing = await readAll(missing, FINDS_IN_A_ROW);
      }
    }
  };

  // a write that is acknowledged meanwhile needs a read that comes after it
  for (let keys = written.takeUnread(); keys.length > 0 && timeLeft() > 0; keys = written.takeUnread())
    await verify(keys);
}

function refusing(error: Error): Connection {
  const refuse = () => Promise.reject(error);
  return { read: refuse, write: refuse };
}
