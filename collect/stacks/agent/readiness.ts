import type { AnyStack } from '../../model/stack.js';
import { call, LONG_PATIENCE_MS, NotReady } from './calls.js';
import type { Leaders } from './leaders.js';
import { sleep } from './time.js';
import { tryDriver } from './trial.js';
import { Mistake, show } from './values.js';

const PAUSE_MS = 250;
/** The pauses between trials grow up to this, because each trial leaves a connection open. */
const MAX_TRIAL_PAUSE_MS = 4000;

/**
 * Resolves when `setUp` has succeeded, all nodes name one leader, and the driver works. Until then, it tells `onWaiting` each new reason.
 * @returns a warning about the driver, if there is one
 * @throws Mistake for what cannot get better
 */
export async function becomeReady(
  stack: AnyStack,
  leaders: Leaders,
  onWaiting: (reason: string) => void,
): Promise<string | undefined> {
  const repeat = async <T>(step: (round: number) => Promise<T>, maxPauseMs = PAUSE_MS) => {
    let last = { reason: '', since: 0 };
    for (let round = 1; ; round++) {
      try {
        return await step(round);
      } catch (error) {
        if (!(error instanceof NotReady)) throw error;
        if (error.message !== last.reason) {
          last = { reason: error.message, since: performance.now() };
          onWaiting(last.reason);
        }
        if (performance.now() - last.since >= error.patienceMs) throw new Mistake(last.reason);
      }
      await sleep(Math.min(round * PAUSE_MS, maxPauseMs));
    }
  };
  if (stack.setUp) {
    onWaiting('setUp() has not returned');
    // a call that was given up may be merely slow, so its success counts too
    let succeed: () => void;
    const succeeded = new Promise<void>((resolve) => {
      succeed = resolve;
    });
    let hasSucceeded = false;
    const setUp = async () => {
      if (!hasSucceeded) await stack.setUp!();
      hasSucceeded = true;
      succeed();
    };
    await repeat(() => call('setUp()', () => Promise.race([succeeded, setUp()])));
  }
  if (stack.leader) {
    onWaiting('leader(node) has not returned');
    await repeat(() => leaders.expectOne());
  }
  if (stack.primary) {
    onWaiting('primary() has not returned');
    await repeat(() => expectPrimary(stack));
  }
  if (stack.load) return undefined;
  onWaiting('the trial of connect, read and write has not ended');
  return repeat((round) => tryDriver(stack, round), MAX_TRIAL_PAUSE_MS);
}

async function expectPrimary(stack: AnyStack): Promise<void> {
  const answer: unknown = await call('primary()', async () => stack.primary!());
  if (typeof answer === 'string' && /^\s*[^\s;]+\s*$/.test(answer)) return;
  throw new NotReady(
    `primary(): expected the name of one node, received ${show(answer, 0)}`,
    (answer ?? '') === '' ? Infinity : LONG_PATIENCE_MS,
  );
}
