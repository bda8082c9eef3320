import type { AnyStack } from '../../model/stack.js';
import { FINAL_STEP_MS, makeFinalReads } from './final-reads.js';
import type { Sender } from './sender.js';
import { LATE, within } from './time.js';
import { errorText, textOfRead } from './values.js';

/** The run gives its last steps 180 s, and the wait for a leader may take a third of that. */
const SETTINGS = { final_timeout_ms: 30_000, final_limit_ms: 90_000, drain_ms: 0, connections: 8 };

/** A final read, as a row of a table of requests. */
export interface FinalRead {
  readonly sent_ms: number;
  readonly latency_ms: number;
  readonly key: string;
  readonly value: string | null;
  readonly error: string | null;
}

/** Makes the final reads for a stack's own load, whose keys and values are any texts. */
export async function readOwnKeys(stack: AnyStack, keys: readonly string[]): Promise<FinalRead[]> {
  const reads: FinalRead[] = [];
  const send: Sender['send'] = async (connection, { key: index }, _, onEnd) => {
    const [key, sent_ms, start] = [keys[index]!, Date.now(), performance.now()];
    let answer: Pick<FinalRead, 'value' | 'error'>;
    try {
      const found = await within(FINAL_STEP_MS, connection.read(key));
      answer =
        found === LATE ? { value: null, error: 'timed out' } : { value: textOfRead(found), error: null };
    } catch (error) {
      answer = { value: null, error: errorText(error) };
    }
    const done = performance.now();
    reads.push({ sent_ms, latency_ms: Math.ceil(done - start) + 1, key, ...answer });
    onEnd(answer.error === null ? { done, found: answer.value } : { done, error: answer.error });
  };
  const unread = [...keys.keys()];
  await makeFinalReads(
    stack,
    SETTINGS,
    { send },
    {
      takeUnread: () => unread.splice(0),
      isMissing: (_, found) => found === null,
      lastSent: () => 0,
    },
  );
  return reads;
}
