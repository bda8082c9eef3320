import { BACK_FOR_S } from '../../../src/vocabulary/recovery.js';
import type { Injection, Measurement } from '../../faults/parts/fault.js';
import type { ClusterDescription, StackDescription } from '../../model/stack.js';
import { MAX_INJECT_S } from '../../model/stack.js';
import { pollUntil, systemClock } from '../../observe/clock.js';
import { LATE, within } from '../agent/time.js';
import type { WatcherCalls } from '../agent/watcher-calls.js';

const MAX_CONFIRM_MS = 10_000;
/** A call of `confirm` may start a program, which takes CPU time from the load. */
const CONFIRM_PAUSE_MS = 300;

interface Parts {
  readonly stack: StackDescription;
  readonly fault: ClusterDescription['faults'][number];
  readonly watcher: WatcherCalls;
  /** The names of the leaders so far, which grows. */
  readonly leaders: readonly string[];
  servedMs(): number;
}

/** Calls the functions of a stack's own fault. */
export function ownInjection({ stack, fault, watcher, leaders, servedMs }: Parts): Injection {
  let returned: Promise<unknown>;
  let leadersBefore = 0;
  let isConfirmed = false;
  const flag = (metric: Measurement['metric'], node: string, isSet: boolean): Measurement[] => [
    { metric, node, before: null, during: Number(isSet), threshold: 1 },
  ];
  return {
    // does not wait, because `kubectl delete pod` only returns when the outage is over
    async inject({ name }) {
      leadersBefore = leaders.length;
      returned = watcher.ask('inject', name);
      returned.catch(() => {}); // `awaitReturn` tells the error
    },
    describeInjection: () => `fault “${fault.label}”`,
    async awaitReturn() {
      if ((await within(1000 * MAX_INJECT_S, returned)) === LATE)
        throw new Error(`inject() did not return within ${MAX_INJECT_S} s`);
    },
    async awaitService(signal) {
      // the effect of a fault may come long after its call has returned
      await systemClock.sleep(1000 * (stack.recoversWithinS + BACK_FOR_S), signal);
      const isBack = async () => servedMs() >= 1000 * BACK_FOR_S;
      await pollUntil(isBack, { everyMs: 100, forMs: 1000 * stack.readyWithinS, signal });
    },
    async measure({ name }) {
      const hasMoved = leaders.slice(leadersBefore).some((one) => one !== name);
      if (isConfirmed) return flag('confirmed_by_stack', name, true);
      if (hasMoved || !fault.hasConfirm)
        return stack.hasLeader ? flag('leadership_moved', name, hasMoved) : [];
      const answer = await within(MAX_CONFIRM_MS, watcher.ask('confirm', name));
      isConfirmed = answer === undefined;
      if (isConfirmed) return flag('confirmed_by_stack', name, true);
      await systemClock.sleep(CONFIRM_PAUSE_MS);
      throw new Error(
        answer === LATE ? 'confirm() did not return' : `confirm() returned ${answer}, expected true`,
      );
    },
    lift: ({ name }) => watcher.ask('lift', name),
    hasEnded: async () => true,
  };
}
