import { LATE, sleep, within } from './time.js';

/** A node is asked at most this often, because a question through a user's client can cost 1 ms of CPU time. */
const MIN_INTERVAL_MS = 100;
/** A question cannot be cancelled. If it hangs, the next one is asked after this time, which doubles with each one that hangs too. */
const PATIENCE_MS = { first: 1000, max: 8000 };

/** Returns a function that asks one node for the leader. Its callers share a question, so that few pile up at a node that hangs. */
export function leaderQuestions(node: string, ask: () => Promise<string | undefined>) {
  let open: Promise<string | undefined> | undefined;
  let askedAt = -Infinity;
  let patienceMs = PATIENCE_MS.first;
  const askAnew = () => {
    const delayMs = Math.max(0, askedAt + MIN_INTERVAL_MS - performance.now());
    askedAt = performance.now() + delayMs;
    const question = (delayMs > 0 ? sleep(delayMs).then(ask) : ask()).finally(() => {
      patienceMs = PATIENCE_MS.first;
      if (open === question) open = undefined;
    });
    return question;
  };
  return async (timeoutMs: number): Promise<string | undefined> => {
    if (open && performance.now() - askedAt > patienceMs) {
      open = undefined;
      patienceMs = Math.min(2 * patienceMs, PATIENCE_MS.max);
    }
    open ??= askAnew();
    // the node gets its full time, even if the question has to wait for its turn
    const answer = await within(timeoutMs + Math.max(0, askedAt - performance.now()), open);
    if (answer !== LATE) return answer;
    throw Object.assign(new Error(`leader('${node}') did not return within ${timeoutMs} ms`), {
      code: 'ETIMEDOUT',
    });
  };
}
