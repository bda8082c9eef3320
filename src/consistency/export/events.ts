import { groupBy } from '../../common/group.js';
import { type History, isRegisterOperation, type Key, type Operation } from '../history.js';

/** The start or the end of an operation, as in Jepsen's histories. `info` ends an operation of unknown outcome. */
export interface JepsenEvent {
  readonly index: number;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f: Operation['kind'];
  /** Contains only `null`, numbers, strings and arrays, so that both EDN and JSON can express it. */
  readonly value: unknown;
  /** Jepsen's logical thread. It runs one operation at a time, and is never used again after an `info`. */
  readonly process: number;
  readonly time: number;
}

/** Returns the events of the operations on lists, for Elle's model list-append. */
export function listEvents(history: History): JepsenEvent[] {
  return eventsOf(history.filter((operation) => !isRegisterOperation(operation)));
}

/** A register's value before its first write. Knossos ignores a read of nil, so 0 stands in for null. Written values begin at 1. */
const INITIAL_VALUE = 0;

const INITIAL_WRITE = {
  id: 'beginning',
  client: -1,
  kind: 'write',
  argument: INITIAL_VALUE,
  result: null,
  invoked_ns: -2,
  completed_ns: -1,
  outcome: 'ok',
} as const;

/** Returns the events of the operations on each register, for Knossos' model cas-register. Each history begins with a write of 0. */
export function registerEvents(history: History): Map<Key, JepsenEvent[]> {
  const registers = groupBy(history.filter(isRegisterOperation), ({ key }) => key);
  return new Map([...registers].map(([key, ops]) => [key, eventsOf([{ ...INITIAL_WRITE, key }, ...ops])]));
}

/**
 * Returns a start and an end event for each operation that was sent. An unanswered operation gets an end event too, after all
 * others. Without that event, Elle fails on a read that returns what the operation appended.
 */
function eventsOf(operations: History): JepsenEvent[] {
  const sent = operations.filter(({ outcome }) => outcome !== 'dropped');
  const processes = assignProcesses(sent);
  const endTimes = sent.map((operation) => endTime(operation) ?? operation.invoked_ns);
  const afterAllNs = endTimes.reduce((a, b) => Math.max(a, b), 0) + 1;
  const events = sent.flatMap((operation): Omit<JepsenEvent, 'index'>[] => {
    const [f, process] = [operation.kind, processes.get(operation)!];
    const endNs = endTime(operation) ?? afterAllNs;
    return [
      { type: 'invoke', f, value: invokeValue(operation), process, time: operation.invoked_ns },
      { type: endTypeOf(operation), f, value: endValue(operation), process, time: endNs },
    ];
  });
  // if one operation starts exactly when another ends, the start comes first, so that they count as concurrent
  const tieBreak = ({ type }: Omit<JepsenEvent, 'index'>) => Number(type !== 'invoke');
  return events
    .sort((a, b) => a.time - b.time || tieBreak(a) - tieBreak(b))
    .map((event, index) => ({ index, ...event }));
}

function endTime({ outcome, invoked_ns, completed_ns }: Operation): number | undefined {
  return outcome === 'unknown' ? undefined : (completed_ns ?? invoked_ns);
}

/** Assigns concurrent operations to different processes. `client` cannot serve as the process, since its operations may overlap. */
function assignProcesses(operations: History): Map<Operation, number> {
  const processes = new Map<Operation, number>();
  const busyUntilNs: number[] = [];
  for (const operation of [...operations].sort((a, b) => a.invoked_ns - b.invoked_ns)) {
    const freeProcess = busyUntilNs.findIndex((time) => time < operation.invoked_ns);
    const process = freeProcess < 0 ? busyUntilNs.length : freeProcess;
    processes.set(operation, process);
    busyUntilNs[process] = endTime(operation) ?? Number.POSITIVE_INFINITY;
  }
  return processes;
}

function endTypeOf({ kind, outcome, result }: Operation): JepsenEvent['type'] {
  if (outcome === 'unknown') return 'info';
  return outcome === 'fail' || (kind === 'cas' && result === false) ? 'fail' : 'ok';
}

function invokeValue({ kind, argument }: Operation): unknown {
  return kind === 'cas' ? [argument.expect ?? INITIAL_VALUE, argument.swap] : argument;
}

function endValue(operation: Operation): unknown {
  const { kind, outcome, result } = operation;
  if (outcome !== 'ok' || kind === 'write' || kind === 'cas') return invokeValue(operation);
  return kind === 'read' ? (result ?? INITIAL_VALUE) : result;
}
