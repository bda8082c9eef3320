import { confirmsFault, describeEvidence } from '../../src/vocabulary/evidence.js';
import type { Failure } from '../../src/vocabulary/failures.js';
import { FAULTS } from '../../src/vocabulary/faults.js';
import { SERVERS_BACK } from '../../src/vocabulary/restarts.js';
import { faultDueAt, LEADER_TIMEOUT_MS, NEXT_LEADER_TIMEOUT_MS } from './due.js';
import { withReturnAt } from './return-steps.js';
import {
  type Command,
  hasOwnFault,
  isActive,
  nodesHit,
  type Observed,
  type RunEvent,
  type RunState,
  wholeSecondAfter,
} from './state.js';
import {
  andThen,
  eventAt,
  fail,
  goTo,
  isPending,
  issue,
  type Transition,
  withEvents,
} from './transitions.js';

export function onFaultTime(state: RunState, fault: number, at: number): Transition {
  const due = faultDueAt(state, fault);
  if (due === null || at < due) return goTo(state);
  return state.faults[fault]!.stage === 'planned'
    ? inject(state, fault, at)
    : issue(state, { do: 'lift', fault });
}

function inject(state: RunState, fault: number, at: number): Transition {
  const { plan, beganAt } = state;
  const { kind, target, injectAtS, liftAtS } = plan.faults[fault]!;
  const choice = chooseTarget(state, fault);
  const giveUp = (failure: Failure, reason: string) =>
    fail(state, failure, `${kind} could not be injected: ${reason}`);
  if (choice === 'nobody')
    return giveUp('wrong_target', `no node was left for the target ${target}: add nodes to the scenario`);
  if (choice === 'wait') {
    const timeoutMs = nodesHit(state).length > 0 ? NEXT_LEADER_TIMEOUT_MS : LEADER_TIMEOUT_MS;
    const deadlineMs = Math.min(injectAtS * 1000 + timeoutMs, (liftAtS ?? Number.POSITIVE_INFINITY) * 1000);
    if (at < beganAt! + deadlineMs) return goTo(state);
    return giveUp('no_leader', 'no leader was seen in time: see the logs of the nodes in logs/');
  }
  const { node } = choice;
  if (node === plan.driver && FAULTS[kind].unavailable)
    return giveUp('wrong_target', `the leader had changed to ${node}, which runs the benchmark`);
  if (followsOpenStep(state, fault, node)) return goTo(state);
  return issue(updateFault(state, fault, { target: node }), { do: 'inject', fault, node });
}

/** The next level of a fault waits for the lift of the last, which could otherwise come later and remove the new level. */
function followsOpenStep({ plan, faults }: RunState, fault: number, node: string): boolean {
  const next = plan.faults[fault];
  return plan.faults.some(({ kind, liftAtS }, i) => {
    const step = faults[i];
    const isOpen = step?.target === node && (step.stage === 'planned' || isActive(step));
    return isOpen && kind === next?.kind && liftAtS !== null && liftAtS <= next.injectAtS;
  });
}

/** Chooses the node that a fault hits now (see src/vocabulary/targets.ts); `wait` if it is not known yet, `nobody` if there is none. */
function chooseTarget(state: RunState, fault: number): { node: string } | 'wait' | 'nobody' {
  const { plan, leader, faults } = state;
  const { target, node: namedNode } = plan.faults[fault]!;
  if (target === 'node') return { node: namedNode! };
  if (target === 'same') {
    const previousNode = faults[fault - 1]?.target;
    return previousNode ? { node: previousNode } : 'wait';
  }
  if (target === 'all' && plan.isLeaderless) return { node: plan.nodes[0]! };
  if (!leader) return 'wait';
  // a fault that hits all nodes is recorded with the leader as its target
  if (target === 'leader' || target === 'all') return { node: leader };
  const hitNodes = nodesHit(state);
  const voters = plan.nodes.filter((_, i) => plan.roles[i] === 'voter');
  // a former leader must not be chosen as a follower while it is still killed, frozen or cut off
  const isLostLeader = (node: string) =>
    faults.some((one, i) => {
      const { kind } = plan.faults[i]!;
      // a fault with the target `same` inherits its role from the fault before it
      const role = plan.faults.findLast((planned, j) => j <= i && planned.target !== 'same')?.target;
      return one.target === node && isActive(one) && role === 'leader' && FAULTS[kind].unavailable;
    });
  const followers = voters.filter((node) => node !== leader && node !== plan.driver && !isLostLeader(node));
  const notYetHit = (nodes: readonly string[]) => nodes.filter((node) => !hitNodes.includes(node));
  const [node] = {
    follower: followers,
    'another-follower': notYetHit(followers),
    another: notYetHit([...followers, leader]),
    newcomer: notYetHit(plan.nodes.slice(plan.roles.length)),
  }[target];
  return node === undefined ? 'nobody' : { node };
}

/** A fault is not measured during its lift, because its effect may already have ended. */
export function isMeasurable(state: RunState, fault: number): boolean {
  const isBeingLifted = isPending(state, { do: 'lift', fault });
  return state.phase === 'workload' && isActive(state.faults[fault]!) && !isBeingLifted;
}

export function onMeasured(state: RunState, observation: Observed<'measured'>): Transition {
  const { fault, measurements, measureError, at } = observation;
  if (!isMeasurable(state, fault)) return goTo(state);
  const { stage, target, measurements: previous } = state.faults[fault]!;
  const latest = measurements.length > 0 ? measurements : previous;
  const after = updateFault(state, fault, { measurements: latest, measureError: measureError ?? null });
  const evidence = latest.find(confirmsFault);
  if (stage === 'confirmed' || !evidence) return issue(after, { do: 'measure', fault });
  const description = describeEvidence(evidence);
  const events = [eventAt(at, 'fault_confirmed', target, description, fault)];
  if (evidence.metric === 'exit_code')
    events.push(eventAt(evidence.endedAtMs ?? at, 'node_exited', target, description, fault));
  const confirmed = updateFault(after, fault, { stage: 'confirmed' });
  const { plan, beganAt, endAt } = state;
  if (plan.afterFaultS === undefined || hasOwnFault(plan))
    return withEvents(issue(confirmed, { do: 'measure', fault }), events);
  const earlyEndAt = beganAt! + 1000 * Math.ceil((at - beganAt!) / 1000 + plan.afterFaultS);
  return withEvents(
    issue({ ...confirmed, endAt: Math.min(endAt!, earlyEndAt) }, { do: 'lift', fault }),
    events,
  );
}

/** While all nodes are down, each second that the runtime takes would count as the system's. */
const MAX_LATE_START_S = 10;

/** Tells why a run is void if the nodes of a fault on all of them were started much too late. */
export function lateStartOf(
  { plan, beganAt }: RunState,
  { command, at }: Observed<'done'>,
): string | undefined {
  if (command.do !== 'lift') return undefined;
  const { kind, liftAtS } = plan.faults[command.fault]!;
  if (!FAULTS[kind].hitsAll || liftAtS === null || liftAtS >= plan.durationS) return undefined;
  const lateS = (at - beganAt!) / 1000 - liftAtS;
  if (lateS <= MAX_LATE_START_S) return undefined;
  return `the nodes were started ${Math.round(lateS)} s later than planned, which would count as their outage: if this repeats, use a quieter machine, or give their health checks a short timeout`;
}

type FaultCommand = Extract<Command, { fault: number }>;

export function onFaultDone(
  state: RunState,
  command: FaultCommand,
  hadEffect: boolean,
  at: number,
): Transition {
  const { fault } = command;
  if (command.do === 'inject') {
    const measuring = issue(updateFault(state, fault, { stage: 'injected' }), { do: 'measure', fault });
    if (!hasOwnFault(state.plan)) return measuring;
    return andThen(measuring, (next) => issue(next, { do: 'await_return', fault }));
  }
  if (command.do === 'await_return') return issue(state, { do: 'await_service', fault });
  if (command.do === 'await_service') {
    const faultEndAt = Math.min(state.endAt!, wholeSecondAfter(state.beganAt!, at));
    return goTo(state.plan.nodeReturn ? withReturnAt(state, faultEndAt) : { ...state, endAt: faultEndAt });
  }
  if (command.do === 'recover' && hadEffect) return goTo(updateFault(state, fault, { stage: 'recovered' }));
  const lifted = updateFault(state, fault, { stage: 'lifted' });
  // wait for the node to recover only after a lift that had an effect
  return command.do === 'lift' && hadEffect ? issue(lifted, { do: 'recover', fault }) : goTo(lifted);
}

export function commandEvents(state: RunState, observation: Observed<'done'>): RunEvent[] {
  const { command, hadEffect, at, detail, value } = observation;
  if (!hadEffect) return [];
  if (command.do === 'restart') {
    const crash = detail ? [eventAt(value ?? at, 'node_exited', command.node, detail)] : [];
    return [...crash, eventAt(at, 'node_started', command.node)];
  }
  if (command.do === 'rescue') return [eventAt(at, 'rescued', null, detail)];
  if (!('fault' in command)) return [];
  const { fault } = command;
  const { target } = state.faults[fault]!;
  const { kind } = state.plan.faults[fault]!;
  if (command.do === 'inject')
    return [eventAt(value ?? at, 'fault_injected', target, detail ? `${kind} ${detail}` : kind, fault)];
  if (command.do === 'await_return') return [eventAt(at, 'inject_returned', target, null, fault)];
  if (command.do === 'await_service') return [];
  const signOfNode = state.plan.isLeaderless ? 'the fault has ended' : 'knows the leader';
  const sign = FAULTS[kind].hitsAll ? SERVERS_BACK : signOfNode;
  if (command.do === 'recover') return [eventAt(at, 'recovered', target, sign, fault)];
  const when = at < state.endAt! ? 'as planned' : 'end of the workload';
  return [eventAt(at, 'fault_lifted', target, when, fault)];
}

function updateFault(state: RunState, fault: number, changes: Partial<RunState['faults'][number]>): RunState {
  return { ...state, faults: state.faults.map((one, i) => (i === fault ? { ...one, ...changes } : one)) };
}
