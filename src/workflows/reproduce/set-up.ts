import { runnableScenarios } from '../../../collect/collect.js';
import { UserError } from '../../common/errors.js';
import { Interrupted } from '../../common/interrupt.js';
import { indent, say } from '../../common/say.js';
import { thisHost } from '../../setup/host.js';
import { setUp } from '../../setup/setup.js';
import { borrowSwap } from '../../setup/swap.js';
import { DEFAULT_RUNTIME, RUNTIMES, type StartingRuntime } from '../../vocabulary/runtimes.js';

/** How the campaign can run on this machine. */
interface Setup {
  runtime: StartingRuntime;
  scenarios: string[];
  /** A message for the user about what differs from the default, and why. Empty if nothing does. */
  notice: string;
}

/** The runtimes to try, in this order, if the user names none. */
const PREFERRED_RUNTIMES: readonly StartingRuntime[] = [DEFAULT_RUNTIME, 'process'];

/** Sets up the runtime that the user wants, or else the first one that works here. */
export async function setUpRuntime(names: readonly string[], requested?: StartingRuntime): Promise<Setup> {
  const failures: { runtime: StartingRuntime; error: UserError }[] = [];
  for (const runtime of requested ? [requested] : PREFERRED_RUNTIMES) {
    try {
      await setUp(RUNTIMES[runtime].purpose);
      return await selectScenarios(names, runtime, failures[0]?.error);
    } catch (error) {
      if (requested || !(error instanceof UserError) || error instanceof Interrupted) throw error;
      failures.push({ runtime, error });
    }
  }
  const reasons = failures.map(({ runtime, error }) => `With ${RUNTIMES[runtime].label}: ${error.message}`);
  throw new UserError(`this machine cannot run a cluster.\n${reasons.join('\n\n')}`, {
    cause: failures[0]?.error,
  });
}

/** Keeps the scenarios that the runtime can run. `failure` says why the default runtime could not be used. */
async function selectScenarios(names: readonly string[], runtime: StartingRuntime, failure?: UserError) {
  const { scenarios, refused } = await runnableScenarios(names, runtime);
  const leftOut = refused.length > 0 ? `Scenarios left out:\n${indent(refused.join('\n'))}\n` : '';
  if (runtime === DEFAULT_RUNTIME) return { runtime, scenarios, notice: leftOut.trimEnd() };
  const reason = failure
    ? `, because ${DEFAULT_RUNTIME} cannot be used:\n${indent(failure.message)}\n`
    : '.\n';
  return {
    runtime,
    scenarios,
    notice:
      `NOTE: the nodes are ${RUNTIMES[runtime].label}, not ${RUNTIMES[DEFAULT_RUNTIME].label}${reason}${leftOut}` +
      `Do not compare these results with results from containers. The names of the campaign, dataset and figures contain “${runtime}”.`,
  };
}

/** The size of the temporary swap file. It holds what the limits push out of two nodes of 1 GB. */
const SWAP_MB = 1024;

/**
 * Creates a swap file if a scenario limits memory, because without swap the limit would kill the node. If that fails, leaves out those
 * scenarios, and returns a notice that says so. If `hasAddedSwap` is true, the caller must remove the file.
 */
export async function addSwapIfNeeded(scenarios: readonly string[]) {
  const needsSwap = (name: string) => name.includes('memory');
  try {
    return {
      scenarios,
      hasAddedSwap: scenarios.some(needsSwap) && (await borrowSwap(thisHost(), SWAP_MB, say)),
    };
  } catch (error) {
    if (!(error instanceof UserError) || error instanceof Interrupted) throw error;
    const swapNotice = `NOTE: scenarios with a memory limit are left out, because there is no swap:\n${indent(error.message)}`;
    return { scenarios: scenarios.filter((name) => !needsSwap(name)), swapNotice };
  }
}
