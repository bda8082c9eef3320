import { readdirSync } from 'node:fs';
import { rethrowBugs } from '../environment-error.js';
import { MECHANICS } from '../faults/index.js';
import type { Injection } from '../faults/parts/fault.js';
import { pollUntil } from '../observe/clock.js';
import { type Cluster, type Node, runningNodes } from '../runtimes/parts/runtime.js';
import { isMeasurable } from './fault-steps.js';
import { type Command, nodesHit, type Observation, type RunPlan, type RunState } from './state.js';
import type { Surroundings } from './surroundings.js';

// the pauses between two queries to the cluster
const START_POLL_MS = 15;
const FIRST_MEASURE_PAUSE_MS = 20;
const MEASURE_PAUSE_MS = 200;
const COUNT_PAUSE_MS = 50;
const AGREEMENT_POLL_MS = 200;
/** How long the final reads wait for the nodes to agree on a leader. Patroni can take more than 30 s to choose one. */
export const AGREEMENT_TIMEOUT_MS = 60_000;
/** This limit applies twice: to the wait until a fault has ended, and to the wait until its node knows the leader. */
const RECOVERY_TIMEOUT_MS = 20_000;

export interface CommandContext {
  readonly plan: RunPlan;
  readonly cluster: Cluster;
  /** The prepared injections of the plan's faults, in the same order. A fault and its repetitions share one injection. */
  readonly injections: readonly Injection[];
  readonly surroundings: Surroundings;
  readonly outputFolder: string;
  state(): RunState;
  readonly closing: AbortSignal;
}

type Untimed<T = Observation> = T extends Observation ? Omit<T, 'at'> : never;

/** Executes a command of the run's state machine. `await_driver` has no result, because the run loop itself observes the driver's exit. */
export async function execute(command: Command, context: CommandContext): Promise<Untimed | undefined> {
  const { cluster, injections, surroundings, state } = context;
  const { clock, clusterApi } = surroundings;
  const node = (name: string) => cluster.nodes.find((one) => one.name === name)!;
  const targetOf = (fault: number) => node(state().faults[fault]!.target!);
  const leader = () => cluster.nodes.find(({ name }) => name === state().leader) ?? null;
  const doneResult = (hadEffect: boolean, extra: { value?: number; detail?: string } = {}) =>
    ({ type: 'done', command, hadEffect, ...extra }) as const;
  switch (command.do) {
    case 'inject': {
      const injection = injections[command.fault]!;
      await injection.inject(node(command.node), leader());
      return doneResult(true, { detail: injection.describeInjection?.() });
    }
    case 'measure': {
      const { fault } = command;
      // the first measurement comes sooner: the evidence of a crash is the exit code, which is gone once the node is started again
      const isFirst = state().faults[fault]!.measurements.length === 0;
      await clock.sleep(isFirst ? FIRST_MEASURE_PAUSE_MS : MEASURE_PAUSE_MS, context.closing);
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
      // Network faults and CPU hogs outlive the node's process, and Docker can apply a limit again when the node restarts. These faults
      // would disturb later runs, so `lift` is called even if the node is down. The run then records no event for the lift.
      const lastingCapabilities = ['network', 'cpu-hogs', 'cpu-limit', 'memory-limit'];
      const outlivesNode = MECHANICS[kind].needs.some((one) => lastingCapabilities.includes(one));
      if (!isNodeDown) await injections[command.fault]!.lift(target);
      else if (outlivesNode) await injections[command.fault]!.lift(target).catch(rethrowBugs);
      return doneResult(!isNodeDown);
    }
    case 'recover':
      return doneResult(await awaitRecovery(command.fault, targetOf(command.fault), context));
    case 'transfer_leadership':
      return doneResult(await clusterApi.transferLeadership(cluster, leader(), nodesHit(state()).map(node)));
    case 'restart': {
      const target = node(command.node);
      const detail = await crashReasonOf(cluster, target);
      const { running } = await cluster.state(target);
      if (!running) await cluster.start(target);
      return doneResult(!running, { detail });
    }
    case 'start_final_reads': {
      const hasAgreed = await awaitAgreement(context);
      if ((await cluster.state(cluster.driver)).running) await cluster.signal(cluster.driver, 'SIGUSR1');
      return doneResult(hasAgreed);
    }
    case 'await_driver':
      return undefined;
    case 'copy':
      await cluster.copyDriverOutput(context.outputFolder);
      return doneResult(true, { value: readdirSync(context.outputFolder).length });
    case 'count': {
      await clock.sleep(COUNT_PAUSE_MS, context.closing);
      const rows = await clusterApi.countRows(leader(), cluster.driver);
      return doneResult(rows !== undefined, { value: rows });
    }
  }
}

/**
 * Waits until the workload begins, and returns the Unix time in ms of its start. If the cluster has a client, this function first starts
 * the standbys and spares, and then the client.
 */
export async function awaitWorkloadStart(context: CommandContext): Promise<number> {
  const { plan, cluster, closing } = context;
  const { clock, clusterApi } = context.surroundings;
  if (cluster.startClient) {
    const voters = plan.roles.filter((role) => role === 'voter').length;
    // start standbys and spares one at a time, because dqlite gives out roles in the order in which nodes join. The voters already run
    for (let count = voters; count <= plan.roles.length; count++) {
      const joined = cluster.nodes.slice(0, count);
      const newestNode = joined.at(-1)!;
      if (count > voters && !(await cluster.state(newestNode)).running) await cluster.start(newestNode);
      while (!(await clusterApi.haveJoined(joined, plan.roles))) await clock.sleep(START_POLL_MS, closing);
      closing.throwIfAborted();
    }
    await cluster.startClient();
  }
  const readStartTime = async () => {
    if (cluster.startClient) return clusterApi.clientStartMs(cluster);
    return (await clusterApi.workloadHasBegun(cluster.nodes[0]!)) ? clock.nowMs() : undefined;
  };
  let earliestStart = clock.nowMs();
  for (;;) {
    const checkedAt = clock.nowMs();
    const startedAt = await readStartTime();
    // the workload began between the last unsuccessful check and now, so the time from the client's clock is clamped to that range
    if (startedAt !== undefined) return Math.min(Math.max(startedAt, earliestStart), clock.nowMs());
    earliestStart = checkedAt;
    await clock.sleep(START_POLL_MS, closing);
  }
}

/** Returns why a node crashed: a failed assertion, or else the exit code. Returns undefined if the node did not crash. */
export async function crashReasonOf(cluster: Cluster, node: Node): Promise<string | undefined> {
  const { running, exitCode } = await cluster.state(node);
  if (running || !exitCode) return undefined; // the exit code is also 0 for a node that was to join later, but never started
  const log = await cluster.log(node).catch((error) => rethrowBugs(error).message);
  return /Assertion .*/.exec(log)?.[0] ?? `it ended with ${exitCode}`;
}

/**
 * Waits until a fault has ended and its node knows the leader. Returns false if a wait takes too long, or if the next repetition of the
 * fault begins first.
 */
async function awaitRecovery(fault: number, target: Node, context: CommandContext): Promise<boolean> {
  const { injections, surroundings, closing, state } = context;
  const { clock, clusterApi } = surroundings;
  const pollOptions = { forMs: RECOVERY_TIMEOUT_MS, signal: closing, clock };
  const injection = injections[fault]!;
  const isInjectedAgain = () =>
    injections.some((one, i) => i > fault && one === injection && state().faults[i]!.target !== null);
  const hasEnded = () => injection.hasEnded(target).catch((error) => void rethrowBugs(error));
  const waitFor = async (check: () => Promise<unknown>, everyMs: number) =>
    Boolean(await pollUntil(() => isInjectedAgain() || check(), { everyMs, ...pollOptions })) &&
    !isInjectedAgain();
  return (await waitFor(hasEnded, 200)) && waitFor(() => clusterApi.knowsLeader(target), 50);
}

/** Waits until all running nodes name one leader. Returns false if that takes too long. */
async function awaitAgreement({ plan, cluster, surroundings, closing }: CommandContext): Promise<boolean> {
  const { clock, clusterApi } = surroundings;
  // a spare gets no messages from the leader, so it knows none
  const nodes = cluster.nodes.filter((_, i) => plan.roles[i] !== 'spare');
  const agree = async () =>
    clusterApi.agreeOnLeader(await runningNodes({ nodes, state: (node) => cluster.state(node) }));
  const pollOptions = { everyMs: AGREEMENT_POLL_MS, forMs: AGREEMENT_TIMEOUT_MS, signal: closing, clock };
  return (await pollUntil(agree, pollOptions)) ?? false;
}
