import type { EventName } from '../../src/vocabulary/events.js';
import type { Failure } from '../../src/vocabulary/failures.js';
import type { Measurement } from '../faults/parts/fault.js';
import type { MemberRole } from '../model/node-roles.js';
import type { NodeReturn, PlannedFault } from '../model/planned-run.js';

interface FaultState {
  /** A fault goes through these stages in this order, and may skip some. */
  readonly stage: 'planned' | 'injected' | 'confirmed' | 'lifted' | 'recovered';
  readonly target: string | null;
  readonly measurements: readonly Measurement[];
  /** Why the last measurement failed; null if it succeeded. */
  readonly measureError: string | null;
}

/** The part of a plan that the run's state machine needs. */
export interface RunPlan {
  readonly nodes: readonly string[];
  /** Whether each initial node is a voter, standby or spare. `nodes` is longer than this list if there are newcomers, which join later. */
  readonly roles: readonly MemberRole[];
  /** The name of the node or client that runs the workers. */
  readonly driver: string;
  readonly durationS: number;
  /** If set, the only fault is lifted once it is confirmed, and the workload ends so long after that, if `durationS` allows. */
  readonly afterFaultS?: number | undefined;
  readonly nodeReturn?: NodeReturn | undefined;
  /** Whether the system can be rescued after a fault on all nodes. Default: false. */
  readonly canRescue?: boolean | undefined;
  /** Whether the client waits after the workload until it is told to make its final reads. Default: false. */
  readonly hasFinalReads?: boolean;
  /** Whether the system has no leader, so that none is watched or waited for. Default: false. */
  readonly isLeaderless?: boolean;
  /** The faults in the order of the scenario. Commands refer to a fault by its index in this list. */
  readonly faults: readonly PlannedFault[];
}

/** The state of a run. Times are Unix time in ms. */
export interface RunState {
  /** A run goes through the first three phases in order, and ends in `complete`. It can end in `failed` at any time. */
  readonly phase: 'prepared' | 'workload' | 'ending' | 'complete' | 'failed';
  readonly plan: RunPlan;
  readonly upAt: number;
  /** When the workload began, and when it should end. */
  readonly beganAt: number | null;
  readonly endAt: number | null;
  readonly leader: string | null;
  /** The leader at the start of the workload, or else the first leader that is seen within `LEADER_DETECTION_MS`. */
  readonly firstLeader: string | null;
  readonly faults: readonly FaultState[];
  /** Set once it is known when the plan's `nodeReturn` begins. */
  readonly returning: Returning | null;
  /** The commands that have been started, and have not returned yet. */
  readonly pending: readonly Command[];
  readonly driverEnd: DriverEnd | null;
  /** The to-do list of the phase `ending`, in order. A command is started when it is first in the list, and removed when it returns. */
  readonly remaining: readonly Command[];
  /** The writes that the database held after the run; null unless the load has counted them. */
  readonly rowCount: number | null;
  readonly failure: { readonly kind: Failure; readonly reason: string } | null;
}

export interface Returning {
  readonly fromAt: number;
  /** The last node that was seen to lead. */
  readonly leader: string | null;
  /** The load does not end before this. */
  readonly minEndAt: number;
  /** Whether the wait for a whole cluster is over. */
  readonly isOver: boolean;
}

interface DriverEnd {
  readonly code: number;
  readonly killedForMemory: boolean;
  /** The first error in the driver's log, or else the last line. Empty if the driver ended with 0 after the workload had begun. */
  readonly logExcerpt: string;
}

/** An event from outside, or the result of a command. */
export type Observation = { at: number } & (
  | { type: 'time' }
  | { type: 'began' }
  | { type: 'leader'; node: string | null; isSilent?: boolean }
  | { type: 'driver_ended'; end: DriverEnd }
  | { type: 'clock_checked'; jumpMs: number }
  | { type: 'measured'; fault: number; measurements: readonly Measurement[]; measureError?: string }
  /** A command has returned, perhaps without effect, as after a time-out. `detail` says how a fault was injected or why a node crashed. */
  /** For `inject` and `restart`, `value` is the time at which the fault began or the node died, if that was before `at`. */
  | { type: 'done'; command: Command; hadEffect: boolean; value?: number; detail?: string }
  | { type: 'failed'; command: Command; reason: string }
);

export type Observed<Type> = Extract<Observation, { type: Type }>;

export type Command =
  | { readonly do: 'inject'; readonly fault: number; readonly node: string }
  /** These two follow the injection of a stack's own fault. They wait for its function, and then for the end of the workload. */
  | { readonly do: 'await_return'; readonly fault: number }
  | { readonly do: 'await_service'; readonly fault: number }
  /** Measures the fault after a short pause. */
  | { readonly do: 'measure'; readonly fault: number }
  | { readonly do: 'lift'; readonly fault: number }
  /** Waits until the fault has ended and its node knows the leader. `hadEffect` is false after a time-out. */
  | { readonly do: 'recover'; readonly fault: number }
  /** Waits under load until the cluster is whole again, or until that has taken too long. */
  | { readonly do: 'await_whole'; readonly node: string }
  /** Tells the load that its time is over. */
  | { readonly do: 'end_load' }
  /** Starts a node that a fault has hit, if it is not running, so that there is a quorum. */
  | { readonly do: 'restart'; readonly node: string }
  /** Lets the stack do what an operator would. `hadEffect` is false if the system has come back by itself. */
  | { readonly do: 'rescue' }
  /** Waits until the nodes agree on a leader, and tells the client to verify its writes. After a time-out, it is told so anyway. */
  | { readonly do: 'start_final_reads' }
  | { readonly do: 'await_driver' }
  /** Copies the driver's output files. The observation's `value` is the number of files. */
  | { readonly do: 'copy' }
  /** Lets the load count the writes in the database. The observation's `value` is the count, or missing if the load needs none. */
  | { readonly do: 'count' };

export interface RunEvent {
  readonly at: number;
  readonly event: EventName;
  /** The number of the fault that the event belongs to, from 1; null if it belongs to none. */
  readonly fault_no: number | null;
  readonly node: string | null;
  readonly detail: string | null;
}

/** Returns the state with which a run begins, once its cluster is up. */
export function initState(plan: RunPlan, upAt: number): RunState {
  return {
    phase: 'prepared',
    plan,
    upAt,
    beganAt: null,
    endAt: null,
    leader: null,
    firstLeader: null,
    faults: plan.faults.map(() => ({ stage: 'planned', target: null, measurements: [], measureError: null })),
    returning: null,
    pending: [],
    driverEnd: null,
    remaining: [],
    rowCount: null,
    failure: null,
  };
}

export const isActive = ({ stage }: FaultState) => stage === 'injected' || stage === 'confirmed';

export const hasOwnFault = ({ faults }: Pick<RunPlan, 'faults'>): boolean => faults[0]?.kind === 'own';

export function nodesHit({ plan, faults }: RunState): string[] {
  const nodes = faults.flatMap(({ target }, i) => {
    if (target === null) return [];
    return plan.faults[i]!.target === 'all' ? plan.nodes : [target];
  });
  return [...new Set(nodes)];
}

/** Whether the workload ends before its planned time, because its fault is over. */
export function endsEarly({ plan, beganAt, endAt }: RunState): boolean {
  return beganAt !== null && endAt! < beganAt + plan.durationS * 1000;
}

/** Returns the first whole second of the workload from `at` on. */
export const wholeSecondAfter = (beganAt: number, at: number): number =>
  beganAt + 1000 * Math.ceil((at - beganAt) / 1000);

export function isOver({ phase }: RunState): boolean {
  return phase === 'complete' || phase === 'failed';
}
