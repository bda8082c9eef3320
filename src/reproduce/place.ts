import { runnableScenarios } from '../../collect/collect.js';
import { UserError } from '../common/errors.js';
import { Interrupted } from '../common/interrupt.js';
import { indent } from '../common/say.js';
import { setUp, setUpSwap } from '../setup/setup.js';
import { DEFAULT_RUNTIME, RUNTIMES, type RuntimeName } from '../vocabulary/runtimes.js';

/** How the campaign can run on this machine. */
export interface Setup {
  runtime: RuntimeName;
  scenarios: string[];
  /** A message for the user about what differs from the default, and why. Empty if nothing does. */
  notice: string;
}

/** The runtimes to try, in this order, if the user names none. */
const PREFERRED_RUNTIMES: readonly RuntimeName[] = [DEFAULT_RUNTIME, 'process'];

/** Sets up the runtime that the user wants, or else the first one that works here. */
export async function setUpRuntime(names: readonly string[], requested?: RuntimeName): Promise<Setup> {
  const failures: { runtime: RuntimeName; error: UserError }[] = [];
  for (const runtime of requested ? [requested] : PREFERRED_RUNTIMES) {
    try {
      await setUp(RUNTIMES[runtime].purpose);
      return await selectScenarios(names, runtime, failures[0]?.error);
    } catch (error) {
      if (requested || !(error instanceof UserError) || error instanceof Interrupted) throw error;
      failures.push({ runtime, error });
    }
  }
  const reasons = failures.map(
    ({ runtime, error }) => `${runtime} (${RUNTIMES[runtime].about}): ${error.message}`,
  );
  throw new UserError(`this machine cannot run a cluster.\n${reasons.join('\n\n')}`, {
    cause: failures[0]?.error,
  });
}

/** Keeps the scenarios that the runtime can run. `failure` says why the default runtime could not be used. */
async function selectScenarios(
  names: readonly string[],
  runtime: RuntimeName,
  failure?: UserError,
): Promise<Setup> {
  if (runtime === DEFAULT_RUNTIME) return { runtime, scenarios: [...names], notice: '' };
  const { scenarios, refused } = await runnableScenarios(names, runtime);
  const reason = failure
    ? `, because ${DEFAULT_RUNTIME} cannot be used:\n${indent(failure.message)}\n`
    : '.\n';
  const leftOut = refused.length > 0 ? `Scenarios left out:\n${indent(refused.join('\n'))}\n` : '';
  return {
    runtime,
    scenarios,
    notice:
      `NOTE: the nodes are ${RUNTIMES[runtime].label}, not ${RUNTIMES[DEFAULT_RUNTIME].label}${reason}${leftOut}` +
      `Do not compare these results with results from containers. The names of the campaign, dataset and figures contain “${runtime}”.`,
  };
}

/** This is more than the nodes use. */
const SWAP_MB = 512;

/**
 * Calls `work`, with temporary swap if a scenario limits memory: without swap, the limit would kill the node. If swap cannot be set up,
 * leaves out those scenarios.
 */
export async function withSwap<T>(setup: Setup, work: (setup: Setup) => Promise<T>): Promise<T> {
  const scenarios = setup.scenarios.filter((name) => !name.includes('memory'));
  if (scenarios.length === setup.scenarios.length) return work(setup);
  let hasAddedSwap = false;
  try {
    hasAddedSwap = await setUpSwap(SWAP_MB);
  } catch (error) {
    if (!(error instanceof UserError) || error instanceof Interrupted) throw error;
    const notice = `${setup.notice && `${setup.notice}\n`}NOTE: scenarios with a memory limit are left out, because there is no swap:\n${indent(error.message)}`;
    return work({ ...setup, scenarios, notice });
  }
  return work(setup).finally(() => (hasAddedSwap ? setUpSwap(null) : undefined));
}
