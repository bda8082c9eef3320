import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { rethrowBugs } from '../../src/common/environment-error.js';
import { describeClockOffset } from '../../src/vocabulary/clock-offset.js';
import type { Failure } from '../../src/vocabulary/failures.js';
import { CAPTURE } from '../capture/format.js';
import { readLogs, StartError, writeLogs } from '../capture/logs.js';
import { toCsv } from '../capture/write.js';
import { balanceTrial } from '../databases/balance-trial.js';
import { MECHANICS } from '../faults/index.js';
import type { Injection } from '../faults/parts/fault.js';
import type { Cluster } from '../model/cluster.js';
import type { Load } from '../model/load.js';
import { CLIENT } from '../model/node.js';
import { initialRolesOf, nodeNames } from '../model/node-roles.js';
import type { PlannedRun } from '../model/planned-run.js';
import { systemOf } from '../model/system.js';
import { pollUntil } from '../observe/clock.js';
import { Sampler } from '../observe/sampler.js';
import { clusterUseOf } from '../planning/cluster-use.js';
import { disksOf } from '../planning/disks.js';
import { benchmarkLoad } from './benchmark-load.js';
import { attachedLoad, clientLoad, stackLoad } from './client-load.js';
import { START_TIMEOUT_MS } from './due.js';
import { crashOf } from './execute.js';
import { type Findings, findingsOf } from './findings.js';
import type { KeptClusters } from './kept-clusters.js';
import type { LoadProgram } from './load.js';
import { measureOtherCpu } from './other-cpu.js';
import { ownLoad } from './own-load.js';
import { RunLoop, type RunLoopOptions } from './run-loop.js';
import { signsOf } from './signs.js';
import { initState, type RunEvent, type RunPlan } from './state.js';
import { realSurroundings, type Surroundings } from './surroundings.js';
import { eventAt } from './transitions.js';

export interface RunOptions {
  surroundings?: Surroundings;
  load?: Load | null;
  onStage?: RunLoopOptions['onStage'];
  /** Called when the cluster is up. The load waits for it. */
  whenUp?(): Promise<unknown>;
  /** The samplers of the runs that are made side by side. This run adds its own. */
  samplers?: Set<Sampler>;
}

/** Makes one run and writes its capture, even if the run fails. Throws only if `signal` is aborted, or on a bug. */
export async function makeRun(
  planned: PlannedRun,
  clusters: Pick<KeptClusters, 'up'>,
  folder: string,
  signal: AbortSignal,
  { surroundings = realSurroundings, load = null, onStage, whenUp, samplers }: RunOptions = {},
): Promise<Findings> {
  await mkdir(join(folder, CAPTURE.results), { recursive: true });
  await mkdir(join(folder, CAPTURE.logs), { recursive: true });
  const { stack } = planned;
  if (stack?.load)
    await writeFile(join(folder, CAPTURE.load), `${JSON.stringify(stack.load, ['columns', 'values'])}\n`);
  const plan = runPlanOf(planned, load);
  let cluster: Cluster;
  try {
    cluster = await clusters.up(
      { ...planned, ...disksOf(planned), driver: plan.driver, load, signal },
      clusterUseOf(planned),
    );
  } catch (error) {
    if (signal.aborted) throw error;
    await writeTables(folder, [], [], []);
    if (!(error instanceof StartError)) return runtimeFailure(error, plan, planned);
    await writeLogs(join(folder, CAPTURE.logs), error.logs);
    return runtimeFailure(error, plan, planned, 'workload_not_started');
  }
  const events: RunEvent[] = [];
  const sampler = new Sampler(cluster);
  samplers?.add(sampler);
  let findings: Findings;
  let isReusable = false;
  try {
    await whenUp?.();
    const outputFolder = join(folder, CAPTURE.results);
    const loopOptions = { plan, cluster, load: loadProgramOf(planned), surroundings, signal, outputFolder };
    findings = await runExperiment(planned, { ...loopOptions, onStage }, sampler, events, samplers);
    await writeLogs(join(folder, CAPTURE.logs), await readLogs(cluster));
    const hasCrashed = events.some(({ event, fault_no }) => event === 'node_exited' && fault_no === null);
    isReusable = findings.status === 'complete' && clusterUseOf(planned) !== 'exclusive' && !hasCrashed;
  } finally {
    sampler.end();
    await cluster.down(isReusable).catch((error) => {
      // a failed removal is ignored, because the measurements are still valid. The next campaign of this name removes the leftovers
      if (!signal.aborted) rethrowBugs(error);
    });
  }
  await writeTables(folder, events, findings.evidence, sampler.samples);
  return findings;
}

function runPlanOf(
  { nodeSettings, stack, driverRole, durationS, afterFaultS, nodeReturn, faults }: PlannedRun,
  load: Load | null,
): RunPlan {
  const nodes = stack?.nodes ?? nodeNames(nodeSettings);
  return {
    nodes,
    roles: stack ? nodes.map(() => 'voter') : initialRolesOf(nodeSettings),
    driver: { leader: nodes[0]!, follower: nodes[1]!, client: CLIENT }[driverRole],
    durationS,
    afterFaultS,
    nodeReturn,
    canRescue: stack?.canRescue,
    faults,
    hasFinalReads: load?.settings.final_reads ?? false,
    isLeaderless: stack?.hasLeader === false,
  };
}

function loadProgramOf({ stack, driverRole }: PlannedRun): LoadProgram {
  if (stack?.cluster) return attachedLoad;
  if (stack) return stack.load ? ownLoad : stackLoad;
  return driverRole === 'client' ? clientLoad : benchmarkLoad;
}

async function runExperiment(
  planned: PlannedRun,
  loopOptions: Omit<RunLoopOptions, 'injections' | 'record' | 'onPhaseChange'>,
  sampler: Sampler,
  events: RunEvent[],
  samplers: ReadonlySet<Sampler> | undefined,
): Promise<Findings> {
  const { plan, cluster, signal, surroundings } = loopOptions;
  const { clock, membership } = surroundings;
  const injections: Injection[] = [];
  const clockOffsetMs = () => clock.nowMs() - clock.elapsedMs(); // wall clock minus monotonic clock: constant unless the clock is set
  const initialOffsetMs = clockOffsetMs();
  const otherCpu = measureOtherCpu(surroundings, cluster, sampler, injections, samplers);
  let stopLeaderWatch = () => {};
  try {
    const storeLeader = await arrangePatroni(planned, loopOptions);
    for (const [i, { kind, severity, target }] of plan.faults.entries()) {
      const previous = plan.faults[i - 1];
      const isRepetition = target === 'same' && previous?.kind === kind && previous.severity === severity;
      const context = {
        cluster,
        membership,
        signs: signsOf(loopOptions),
        release: planned.release,
        severity: severity ?? 0,
      };
      // a fault that is repeated on the same node is prepared only once
      injections.push(isRepetition ? injections[i - 1]! : await MECHANICS[kind].prepare(context));
    }
    const onBug = (error: unknown) => loop.abort(error);
    const loop: RunLoop = new RunLoop({
      ...loopOptions,
      injections,
      record(event) {
        const namesCpus = event.event === 'workload_started' && cluster.cpus;
        events.push(namesCpus ? { ...event, detail: `CPUs ${cluster.cpus}` } : event);
      },
      onPhaseChange: ({ phase }) => {
        if (phase === 'workload') {
          otherCpu.read();
          // if a measurement fails here, the run goes on, but may have no evidence of the fault
          for (const injection of new Set(injections))
            injection.onWorkloadStart?.().catch(rethrowBugs).catch(onBug);
        }
        if (phase === 'ending') {
          otherCpu.read();
          const jumpMs = clockOffsetMs() - initialOffsetMs;
          loop.observe({ type: 'clock_checked', jumpMs, at: clock.nowMs() });
        }
      },
    });
    const watchLeader =
      cluster.watchLeader ?? surroundings.watchLeader.bind(null, plan.isLeaderless ? [] : cluster.nodes);
    stopLeaderWatch = watchLeader(
      (leader, isSilent) =>
        loop.observe({ type: 'leader', node: leader?.name ?? null, isSilent, at: clock.nowMs() }),
      onBug,
    );
    sampler.begin(onBug);
    const endState = await loop.run();
    const now = clock.nowMs();
    // record how far the clocks of other hosts were off. The times in a capture are corrected for their offsets
    for (const { node, offsetNs, errorNs } of cluster.clocks?.() ?? [])
      events.push(eventAt(now, 'clock_measured', node, describeClockOffset(offsetNs, errorNs)));
    if (endState.phase === 'complete') events.push(...(await unplannedExits(cluster, now)));
    // if a host was lost, that is reported as the cause of the failure, even if another error came first
    const reason = endState.phase === 'failed' && cluster.whyHostLost?.();
    const state = reason ? { ...endState, failure: { kind: 'engine_failed' as const, reason } } : endState;
    return findingsOf(state, planned.driverRole, await otherCpu.shareOfOtherPrograms(), storeLeader);
  } catch (error) {
    if (signal.aborted) throw error;
    return runtimeFailure(error, plan, planned);
  } finally {
    stopLeaderWatch();
    for (const injection of new Set(injections)) await injection.cleanUp?.().catch(rethrowBugs);
  }
}

/** Returns the column `store_leader`. If the cluster does not form, the start of the load fails the run. */
async function arrangePatroni(
  planned: PlannedRun,
  {
    plan,
    cluster,
    signal,
    surroundings: { clock, clusterApi },
  }: Pick<RunLoopOptions, 'plan' | 'cluster' | 'signal' | 'surroundings'>,
): Promise<string | null> {
  if (plan.faults.length === 0 || !systemOf(planned).can('patroni')) return null;
  const pollOptions = { everyMs: 200, forMs: START_TIMEOUT_MS, clock, signal };
  const isReady = await pollUntil(() => clusterApi.haveJoined(cluster.nodes, plan.roles), pollOptions);
  return isReady ? balanceTrial(cluster.nodes, planned.trial, clock, signal) : null;
}

/** The stored value `engine_failed` is named after the Docker engine, but stands for every failure of a runtime or a host. */
function runtimeFailure(
  error: unknown,
  plan: RunPlan,
  { driverRole }: PlannedRun,
  kind: Failure = 'engine_failed',
): Findings {
  const failure = { kind, reason: rethrowBugs(error).message };
  return findingsOf({ ...initState(plan, 0), phase: 'failed', failure }, driverRole, null);
}

/** Returns an event for each node that crashed by itself. The run has already restarted the nodes that a fault brought down. */
async function unplannedExits(cluster: Cluster, at: number): Promise<RunEvent[]> {
  const others = cluster.nodes.filter((node) => node !== cluster.driver.node);
  const events: RunEvent[] = [];
  for (const node of others) {
    const crash = await crashOf(cluster, node);
    if (crash) events.push(eventAt(crash.atMs ?? at, 'node_exited', node.name, crash.reason));
  }
  return events;
}

async function writeTables(
  folder: string,
  events: readonly RunEvent[],
  evidence: Findings['evidence'],
  samples: readonly object[],
): Promise<void> {
  const rows = events
    // rounded up like in `nowNs`, so that a request with a later timestamp started after the event
    .map(({ at, ...event }) => ({ ...event, time_ns: BigInt(at + 1) * 1_000_000n }))
    .sort((a, b) => Number(a.time_ns - b.time_ns));
  await writeFile(join(folder, CAPTURE.events), toCsv('events', rows));
  await writeFile(join(folder, CAPTURE.evidence), toCsv('evidence', evidence));
  await writeFile(join(folder, CAPTURE.samples), toCsv('samples', samples));
}
