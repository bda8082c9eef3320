import type { Stack } from '../stack.js';
import { call, LONG_PATIENCE_MS, NotReady } from './calls.js';
import type { NodeFinder } from './node-names.js';
import { sleep } from './time.js';
import { tryDriver } from './trial.js';
import { Mistake, show } from './values.js';

const PAUSE_MS = 250;
/** The pauses between trials grow up to this, because each trial leaves a connection open. */
const MAX_TRIAL_PAUSE_MS = 4000;

/**
 * Resolves when `setUp` has succeeded, all nodes name one leader, and the driver works. Until then, it tells `onWaiting` each new reason.
 * @throws Mistake for what cannot get better
 */
export async function becomeReady(
  stack: Stack,
  findNode: NodeFinder,
  onWaiting: (reason: string) => void,
): Promise<void> {
  const repeat = async (step: (round: number) => Promise<unknown>, maxPauseMs = PAUSE_MS) => {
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
    await repeat(() => expectOneLeader(stack, findNode));
  }
  if (stack.load) return;
  onWaiting('the trial of connect, read and write has not ended');
  await repeat((round) => tryDriver(stack, round), MAX_TRIAL_PAUSE_MS);
}

async function expectOneLeader(stack: Stack, findNode: NodeFinder): Promise<void> {
  const { nodes } = stack;
  const answers: unknown[] = [];
  // one after another, so that the same problem always gives the same reason
  for (const node of nodes) answers.push(await call(`leader('${node}')`, async () => stack.leader!(node)));
  const leaders = await Promise.all(answers.map(findNode));
  const stranger = answers.findIndex((answer, i) => (answer ?? '') !== '' && !leaders[i]);
  if (stranger >= 0)
    throw new NotReady(
      `leader('${nodes[stranger]}'): expected the name or address of one of the nodes ${nodes.join(', ')}, received ${show(answers[stranger])}`,
      LONG_PATIENCE_MS,
    );
  if (leaders[0] && new Set(leaders).size === 1) return;
  const received = nodes.map((node, i) => `${show(answers[i])} from ${node}`).join(', ');
  throw new NotReady(`leader(node): expected all nodes to name the same leader, received ${received}`);
}
