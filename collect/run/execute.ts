import { readdirSync } from 'node:fs';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { MECHANICS } from '../faults/index.js';
import type { Injection } from '../faults/parts/fault.js';
import type { Cluster } from '../model/cluster.js';
import { type Node, nodeNamed } from '../model/node.js';
import { pollUntil } from '../observe/clock.js';
import { isMeasurable } from './fault-steps.js';
import { type LoadContext, type LoadProgram, START_POLL_MS } from './load.js';
import { signsOf } from './signs.js';
import type { Command, Observation, RunState } from './state.js';
import { awaitWhole } from './whole.js';

// the pauses between two queries to the cluster
const FIRST_MEASURE_PAUSE_MS = 20;
const MEASURE_PAUSE_MS = 200;
const MAX_MEASURE_PAUSE_MS = 2000;
/** Each question to the servers of a stack may leave a connection open. */
const SERVERS_PAUSE_MS = 500;
/** This limit applies twice: to the wait until a fault has ended, and to the wait until its node knows the leader. */
const RECOVERY_TIMEOUT_MS = 20_000;

export interface CommandContext extends LoadContext {
  readonly load: LoadProgram;
  /** The prepared injections of the plan's faults, in the same order. A fault and its repetitions share one injection. */
  readonly injections: readonly Injection[];
  readonly outputFolder: string;
}

type Untimed<T = Observation> = T extends Observation ? Omit<T, 'at'> : never;

/** Executes a command of the run's state machine. `await_driver` has no result, because the run loop itself observes the driver's exit. */
export async function execute(command: Command, context: CommandContext): Promise<Untimed | undefined> {
  const { cluster, load, injections, surroundings, state } = context;
  const { clock } = surroundings;
  const node = (name: string) => cluster.nodes.find((one) => one.name === name) ?? nodeNamed(name);
  const targetOf = (fault: number) => node(state().faults[fault]!.target!);
  const leader = () => cluster.nodes.find(({ name }) => name === state().leader) ?? null;
  const doneResult = (hadEffect: boolean, extra: { value?: number; detail?: string } = {}) =>
    ({ type: 'done', command, hadEffect, ...extra }) as const;
  switch (command.do) {
    case 'inject': {
      const injection = injections[command.fault]!;
      await injection.inject(node(command.node), leader());
      return doneResult(true, { detail: injection.describeInjection?.(), value: injection.injectedAtMs?.() });
    }
    case 'await_return':
      await injections[command.fault]!.awaitReturn!();
      return doneResult(true);
    case 'await_service':
      await injections[command.fault]!.awaitService!(context.closing);
      return doneResult(true);
    case 'measure': {
      const { fault } = command;
      await clock.sleep(measurePauseMs(state(), fault, clock.nowMs()), context.closing);
      if (!isMeasurable(state(), fault)) return { type: 'measured', fault, measurements: [] };
      // a measurement can fail while a node is exiting, so its error is recorded and does not fail the run
      return injections[fault]!.measure(targetOf(fault)).then(
        (measurements) => ({ type: 'measured', fault, measurements }),
        (error) => ({ type: 'measured', fault, measurements: [], measureError: rethrowBugs(error).message }),
      );
    }
    case 'lift': {
      const { kind } = context.plan.faults[command.fault]!;
      const target = targetOf(command.fault);
      const isNodeDown = !MECHANICS[kind].liftStartsNode && !(await cluster.state(target)).running;
      // Network faults, slow disks and CPU hogs outlive the node's process, and would disturb later runs. So `lift` is called even if the node is down.
      // The run then records no event for the lift.
      const outlivesNode = MECHANICS[kind].needs.some((need) =>
        ['network', 'fuse', 'cpu-hogs', 'host-hogs'].includes(need),
      );
      if (!isNodeDown) await injections[command.fault]!.lift(target);
      else if (outlivesNode) await injections[command.fault]!.lift(target).catch(rethrowBugs);
      return doneResult(!isNodeDown);
    }
    case 'recover':
      return doneResult(await awaitRecovery(command.fault, targetOf(command.fault), context));
    case 'await_whole':
      await awaitWhole(context, node(command.node));
      return doneResult(true);
    case 'end_load':
      await load.end?.(context);
      return doneResult(true);
    case 'restart': {
      const target = node(command.node);
      const crash = await crashOf(cluster, target);
      const { running } = await cluster.state(target);
      if (!running) await cluster.start(target);
      return doneResult(!running, { detail: crash?.reason, value: crash?.atMs });
    }
    case 'rescue':
      // the run is kept if a rescue fails, because it still shows that the system did not come back
      return cluster.rescue!().then(doneResult, (error) =>
        doneResult(true, { detail: rethrowBugs(error).message }),
      );
    case 'start_final_reads':
      await load.startFinalReads?.(context);
      return doneResult(true);
    case 'await_driver':
      return undefined;
    case 'copy':
      await cluster.driver.copyOutput(context.outputFolder);
      return doneResult(true, { value: readdirSync(context.outputFolder).length });
    case 'count':
      await load.verifyWrites?.(context, context.outputFolder);
      return doneResult(true, { value: await load.countWrites?.(context) });
  }
}

function measurePauseMs({ plan, faults, beganAt }: RunState, fault: number, now: number): number {
  const { measurements, measureError, stage } = faults[fault]!;
  const { kind, injectAtS } = plan.faults[fault]!;
  if (MECHANICS[kind].isMeasuredAtOnce && measurements.length === 0 && measureError === null) return 0;
  // the first measurement comes sooner: the evidence of a crash is the exit code, which is gone once the node is started again
  if (measurements.length === 0) return FIRST_MEASURE_PAUSE_MS;
  if (stage !== 'confirmed') return MEASURE_PAUSE_MS;
  // measurements cost CPU time, and after the confirmation only the last one is kept
  const ageMs = now - beganAt! - 1000 * injectAtS;
  return Math.min(Math.max(Math.round(ageMs / 10), MEASURE_PAUSE_MS), MAX_MEASURE_PAUSE_MS);
}

/** Starts the load, waits until its workload begins, and returns the Unix time in ms of that start. */
export async function awaitWorkloadStart(context: CommandContext): Promise<number> {
  const { load, closing } = context;
  const { clock } = context.surroundings;
  await load.start?.(context);
  let earliestStart = clock.nowMs();
  for (;;) {
    const checkedAt = clock.nowMs();
    const startedAt = await load.startedAtMs(context);
    // the workload began between the last unsuccessful check and now, so the time from the client's clock is clamped to that range
    if (startedAt !== undefined) return Math.min(Math.max(startedAt, earliestStart), clock.nowMs());
    earliestStart = checkedAt;
    await clock.sleep(START_POLL_MS, closing);
  }
}

/** Returns when a node crashed, and why: a failed assertion, or else the exit code. Returns undefined if the node did not crash. */
export async function crashOf(
  cluster: Cluster,
  node: Node,
): Promise<{ reason: string; atMs: number | undefined } | undefined> {
  const { running, exitCode, endedAtMs } = await cluster.state(node);
  if (running || !exitCode) return undefined; // the exit code is also 0 for a node that was to join later, but never started
  const log = await cluster.log(node).catch((error) => rethrowBugs(error).message);
  return { reason: /Assertion .*/.exec(log)?.[0] ?? `it ended with ${exitCode}`, atMs: endedAtMs };
}

/**
 * Waits until a fault has ended and its node knows the leader, or after a fault on all nodes, until the servers answer. Returns false if a
 * wait takes too long, or if the next repetition of the fault begins first.
 */
async function awaitRecovery(fault: number, target: Node, context: CommandContext): Promise<boolean> {
  const { injections, surroundings, closing, state } = context;
  const { clock, clusterApi } = surroundings;
  const injection = injections[fault]!;
  const isInjectedAgain = () =>
    injections.some((one, i) => i > fault && one === injection && state().faults[i]!.target !== null);
  const hasEnded = () => injection.hasEnded(target).catch((error) => void rethrowBugs(error));
  const waitFor = async (check: () => Promise<unknown>, everyMs: number, forMs = RECOVERY_TIMEOUT_MS) =>
    Boolean(
      await pollUntil(() => isInjectedAgain() || check(), { everyMs, forMs, signal: closing, clock }),
    ) && !isInjectedAgain();
  if (context.plan.faults[fault]!.target === 'all') {
    const forMs = Math.max(state().endAt! - clock.nowMs(), RECOVERY_TIMEOUT_MS);
    return waitFor(signsOf(context).areServersBack, SERVERS_PAUSE_MS, forMs);
  }
  if (!(await waitFor(hasEnded, 200))) return false;
  if (context.plan.isLeaderless) return true;
  // of a node in a cluster that its owner runs, only the name is known, so it cannot be asked
  return context.cluster.nodes.includes(target) && waitFor(() => clusterApi.knowsLeader(target), 50);
}
