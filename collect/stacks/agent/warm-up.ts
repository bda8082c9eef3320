import { groupBy } from '../../../src/common/group.js';
import type { Connection } from '../../model/stack.js';
import type { LoadConfig } from './config.js';
import { LATE, sleep, within } from './time.js';
import { errorText, textOfRead } from './values.js';

const DEFAULTS = { healthy_ms: 1000, timeout_ms: 20_000 };
const PAUSE_MS = 50;

/**
 * Writes and reads until all has succeeded in time for a second, so that no fault hits a system that is not serving. Nothing is recorded,
 * and the keys differ from those of the load. A stop ends it early.
 * @param mayHaveErrors whether it is enough, once the time is up, that most requests have succeeded and none was late
 * @throws the most common error, if no such second comes
 */
export async function warmUp(
  connection: Connection,
  config: LoadConfig,
  stop: AbortSignal,
  { canRead, mayHaveErrors }: { canRead: boolean; mayHaveErrors: boolean },
): Promise<void> {
  const { healthy_ms, timeout_ms } = config.warm_up ?? DEFAULTS;
  const tooLate = `not answered within ${config.late_after_ms / 1000} s`;
  const errors: string[] = [];
  let requests = 0;
  let healthySince = performance.now();
  const deadline = healthySince + timeout_ms;
  const send = async (request: () => Promise<unknown>): Promise<void> => {
    requests++;
    try {
      if ((await within(config.late_after_ms, request())) !== LATE) return;
      errors.push(tooLate);
    } catch (error) {
      errors.push(errorText(error));
    }
  };
  for (let hasServed = healthy_ms === 0; !stop.aborted;) {
    if (hasServed && performance.now() - healthySince >= healthy_ms) return;
    const errorsBefore = errors.length;
    // a write that hangs may lock its key
    const key = `warmup${errorsBefore}`;
    await send(async () => connection.write(key, String(requests)));
    if (canRead) await send(async () => textOfRead(await connection.read(key)));
    hasServed = errors.length === errorsBefore;
    if (!hasServed && performance.now() > deadline) {
      // the results tell of steady errors. Late answers may come from a busy machine, so such a run is not measured
      if (mayHaveErrors && errors.length < requests / 2 && !errors.includes(tooLate)) return;
      throw neverHealthy(errors, requests, timeout_ms);
    }
    await sleep(PAUSE_MS);
    if (!hasServed) healthySince = performance.now();
  }
}

function neverHealthy(errors: readonly string[], requests: number, timeoutMs: number): Error {
  const [commonest] = [...groupBy(errors, (text) => text).values()].sort((a, b) => b.length - a.length);
  return new Error(
    `no fault was injected, because service was not healthy for one second in ${timeoutMs / 1000} s: ${errors.length} of ${requests} requests failed, most often with "${commonest![0]}". Check connect(), make setUp() throw until the stack serves, or use a quieter machine. If it is always that slow, give failover a longer --late-after`,
  );
}
