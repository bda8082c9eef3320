import type { Connection } from '../../model/stack.js';
import { LATE, sleep, within } from './time.js';
import { errorText } from './values.js';

/** After this time, `connect` is called again without waiting for the last call. */
const MAX_CONNECT_MS = 10_000;
const PAUSE_MS = 250;

/** Calls `connect` until it succeeds. @param deadline a time of `performance.now` @throws the last reason, at the deadline */
export async function connectUntil(
  connect: () => Promise<Connection>,
  deadline: number,
): Promise<Connection> {
  let reason = 'it did not return';
  const calls: Promise<Connection>[] = [];
  while (performance.now() < deadline) {
    const call = connect();
    calls.push(call);
    try {
      // an earlier call that is merely slow may still succeed
      const first = Promise.race([call, Promise.any(calls).catch(() => call)]);
      const connection = await within(Math.min(MAX_CONNECT_MS, deadline - performance.now()), first);
      if (connection !== LATE) return connection;
    } catch (error) {
      reason = errorText(error);
      await sleep(PAUSE_MS);
    }
  }
  throw new Error(`connect() did not succeed in time: ${reason}`);
}
