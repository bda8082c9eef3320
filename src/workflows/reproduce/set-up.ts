import { scenariosRunnableBy, withTrialRuntime } from '../../../collect/campaign/create-campaign.js';
import { MECHANICS } from '../../../collect/faults/index.js';
import type { MachineFacts, Runtime } from '../../../collect/model/runtime.js';
import { loadScenario } from '../../../collect/reading/read-scenario.js';
import { whyNoSwap } from '../../../collect/runtimes/parts/swap.js';
import { sharedDiskNote } from '../../../collect/study/study-disks.js';
import { UserError } from '../../common/errors.js';
import { Interrupted } from '../../common/interrupt.js';
import { indent, say } from '../../common/say.js';
import { thisHost } from '../../setup/host.js';
import { setUp } from '../../setup/setup.js';
import { borrowSwap } from '../../setup/swap.js';
import type { FaultKind } from '../../vocabulary/faults.js';
import { DEFAULT_RUNTIME, RUNTIMES, type StartingRuntime } from '../../vocabulary/runtimes.js';
import type { ReproductionPlan } from './plan-types.js';
import type { Selection } from './study.js';

/** How the campaign can run, and what of it. */
export interface Setup extends Selection {
  readonly runtime: StartingRuntime;
  /** Empty if the nodes run on this machine. */
  readonly remoteMachines: readonly MachineFacts[];
  /** A message for the user about what differs from the default, and why. Empty if nothing does. */
  readonly notice: string;
}

/** Sets up the runtime that the user wants, or else the first one that works here. */
export async function setUpRuntime(plan: ReproductionPlan, hosts: string | undefined): Promise<Setup> {
  // only Linux can run nodes as processes
  const fallbacks = thisHost().platform === 'linux' ? (['process'] as const) : [];
  const candidates = plan.runtime ? [plan.runtime] : [DEFAULT_RUNTIME, ...fallbacks];
  const failures: { runtime: StartingRuntime; error: UserError }[] = [];
  for (const runtime of candidates) {
    try {
      await setUp(RUNTIMES[runtime].purpose);
      const options = { hosts, hasOverlay: true };
      const { leftOut, diskNotice, ...possible } = await withTrialRuntime(runtime, options, (instance) =>
        findPossible(plan, instance),
      );
      const notices = [formatNotice(runtime, leftOut, failures[0]?.error), diskNotice];
      return { ...possible, runtime, notice: notices.filter(Boolean).join('\n') };
    } catch (error) {
      if (candidates.length === 1 || !(error instanceof UserError) || error instanceof Interrupted)
        throw error;
      failures.push({ runtime, error });
    }
  }
  const reasons = failures.map(({ runtime, error }) => `With ${RUNTIMES[runtime].label}: ${error.message}`);
  throw new UserError(`this machine cannot run a cluster.\n${reasons.join('\n\n')}`, {
    cause: failures[0]?.error,
  });
}

interface Possible extends Selection, Pick<Setup, 'remoteMachines'> {
  /** The reason for each scenario or fault that cannot run. */
  readonly leftOut: string[];
  /** Set if the nodes cannot get the disks that were wanted. */
  readonly diskNotice: string | undefined;
}

/** Keeps the scenarios, faults and disks that the runtime can provide. */
export async function findPossible(wanted: Selection, runtime: Runtime): Promise<Possible> {
  const remoteMachines = (await runtime.remoteMachines?.()) ?? [];
  const { scenarios, refused: leftOut } = await scenariosRunnableBy(runtime, wanted.scenarios);
  const faults: FaultKind[] = [];
  for (const fault of wanted.faults) {
    const reason = await whyImpossible(fault, runtime);
    if (reason) leftOut.push(`${fault}: ${reason}`);
    else faults.push(fault);
  }
  const whyNoDisks = wanted.hasOwnDisks ? await runtime.whyUnavailable('fuse') : undefined;
  const diskNotice = whyNoDisks && `NOTE: ${sharedDiskNote(whyNoDisks)}`;
  const hasOwnDisks = wanted.hasOwnDisks && !whyNoDisks;
  return { scenarios, faults, hasOwnDisks, remoteMachines, leftOut, diskNotice };
}

async function whyImpossible(fault: FaultKind, runtime: Runtime): Promise<string | undefined> {
  for (const capability of MECHANICS[fault].needs) {
    const reason = await runtime.whyUnavailable(capability);
    if (reason) return reason;
  }
  return undefined;
}

/** @param failure why the default runtime could not be used */
function formatNotice(runtime: StartingRuntime, reasons: readonly string[], failure?: UserError): string {
  const leftOut = reasons.length > 0 ? `Left out:\n${indent(reasons.join('\n'))}\n` : '';
  if (runtime !== 'process') return leftOut.trimEnd();
  const reason = failure
    ? `, because ${DEFAULT_RUNTIME} cannot be used:\n${indent(failure.message)}\n`
    : '.\n';
  return (
    `NOTE: the nodes are ${RUNTIMES[runtime].label}, not ${RUNTIMES[DEFAULT_RUNTIME].label}${reason}${leftOut}` +
    `Do not compare these results with results from containers. The names of the campaign, dataset and figures contain “${runtime}”.`
  );
}

/** The size of the temporary swap file. It holds what the limits push out of two nodes of 1 GB. */
const SWAP_MB = 1024;

interface SwapSetup {
  readonly possible: Selection;
  /** If true, the caller must remove the file. */
  readonly hasAddedSwap?: boolean;
  readonly swapNotice?: string;
}

/** Without swap, a memory limit would kill the node. So this machine gets a swap file. Where there can be none, the limits are left out. */
export async function addSwapIfNeeded(setup: Selection & Pick<Setup, 'remoteMachines'>): Promise<SwapSetup> {
  const { scenarios, faults, remoteMachines } = setup;
  const needsSwap = (kind: FaultKind) => MECHANICS[kind].needs.includes('memory-limit');
  const limitsMemory = (scenario: string) =>
    loadScenario(scenario).faults.some(({ kind }) => needsSwap(kind));
  const leaveOut = (reason: string): SwapSetup => ({
    possible: {
      ...setup,
      scenarios: scenarios.filter((name) => !limitsMemory(name)),
      faults: faults.filter((name) => !needsSwap(name)),
    },
    swapNotice: `NOTE: scenarios with a memory limit are left out, because there is no swap:\n${indent(reason)}`,
  });
  if (!scenarios.some(limitsMemory) && !faults.some(needsSwap)) return { possible: setup };
  if (remoteMachines.length > 0) {
    const reason = whyNoSwap(remoteMachines);
    return reason ? leaveOut(reason) : { possible: setup };
  }
  try {
    return { possible: setup, hasAddedSwap: await borrowSwap(thisHost(), SWAP_MB, say) };
  } catch (error) {
    if (!(error instanceof UserError) || error instanceof Interrupted) throw error;
    return leaveOut(error.message);
  }
}
