import { UserError } from '../../common/errors.js';
import { readInput } from '../../common/inputs.js';
import type { AttemptRow, Key } from '../history.js';
import { excerpt } from './edn.js';
import { type HistoryEvent, isOfNemesis, readEvents } from './events.js';
import { workloadOf } from './workloads.js';

export interface JepsenOperation {
  readonly call: HistoryEvent;
  readonly end: HistoryEvent | undefined;
  /** `operation` is what `numberOf` returns for the call, and `client` is the process. */
  readonly row: AttemptRow;
}

export interface JepsenHistory {
  readonly workload: 'registers' | 'lists';
  /** In the order of their calls. */
  readonly operations: readonly JepsenOperation[];
  readonly nemesis: readonly HistoryEvent[];
  /** Whether every event has a `:time`. */
  readonly hasTimes: boolean;
  /** When an event happened, in ns since the first call of a client. Without times, this counts events. */
  timeOf(event: HistoryEvent): number;
  /** What tells the events of this file apart: their `:index`, their line, or else their place in the file, from 0. */
  readonly numbering: 'index' | 'line' | 'event';
  numberOf(event: HistoryEvent): number;
  readonly lineCount: number;
  /** The line from which on the file is unfinished. */
  readonly cutLine: number | undefined;
  /** Doubts that the user should know of. */
  readonly notes: readonly string[];
}

/** An operation that ends with `:info`, or never, may have happened or not. */
const OUTCOMES = { ok: 'ok', fail: 'fail', info: 'unknown', invoke: 'unknown' } as const;

/** Reads a Jepsen history of registers or lists. @throws UserError if it is damaged, or has another workload */
export function readJepsenHistory(path: string): JepsenHistory {
  const text = readInput(path);
  const { events, cutLine } = readEvents(text, path);
  const clientEvents = events.filter((event) => !isOfNemesis(event));
  const { name: workload, requestOf } = workloadOf(clientEvents, path);
  const hasTimes = events.every(({ time }) => time !== undefined);
  const times = hasTimes ? risingTimes(events, path) : events.map(({ position }) => position);
  const startTime = times[clientEvents[0]?.position ?? 0]!;
  const timeOf = ({ position }: HistoryEvent) => times[position]! - startTime;
  const isUnique = (name: 'index' | 'line') =>
    new Set(events.flatMap((event) => event[name] ?? [])).size === events.length;
  const numbering = isUnique('index') ? 'index' : isUnique('line') ? 'line' : 'event';
  const numberOf = (event: HistoryEvent) => (numbering === 'event' ? event.position : event[numbering]!);
  const operations = pairEvents(clientEvents, path).map(({ call, end }): JepsenOperation => {
    const outcome = OUTCOMES[(end ?? call).type];
    const { op, key, argument, result } = requestOf(call, outcome === 'ok' ? end : undefined);
    const row = {
      op,
      key,
      argument,
      result,
      operation: numberOf(call),
      attempt: 1,
      client: call.process as number,
      intended_ns: timeOf(call),
      sent_ns: timeOf(call),
      done_ns: end ? timeOf(end) : null,
      outcome,
      error: null,
      node: null,
    };
    return { call, end, row };
  });
  const notes = initialValueNotes(operations);
  const lineCount = text.trimEnd().split('\n').length;
  const nemesis = events.filter(isOfNemesis);
  return { workload, operations, nemesis, hasTimes, timeOf, numbering, numberOf, lineCount, cutLine, notes };
}

/** A thread reads the clock before it adds its event to the history, so times may go back a little. The limit is chosen. */
const MAX_STEP_BACK_NS = 1e9;

/** Jepsen's checkers go by the order of the events. So each time is moved behind that of the event before it, if it is not there. */
function risingTimes(events: readonly HistoryEvent[], path: string): number[] {
  // rising numbers prove that the events are those of one test, in their order, whatever its clocks did
  const isInOrder = events.every(
    ({ index }, i) => index !== undefined && (i === 0 || index > events[i - 1]!.index!),
  );
  let latest = -1;
  return events.map(({ time, line }) => {
    const ns = Number(time! - events[0]!.time!);
    if (!isInOrder && ns < latest - MAX_STEP_BACK_NS)
      throw new UserError(
        `${path}, line ${line}: :time goes back by ${((latest - ns) / 1e9).toFixed(1)} s: expected the events of one test, in the order in which they happened`,
      );
    latest = Math.max(ns, latest + 1);
    return latest;
  });
}

/** Pairs each call with the next event of its process. */
function pairEvents(events: readonly HistoryEvent[], path: string) {
  const pairs: { call: HistoryEvent; end?: HistoryEvent }[] = [];
  const open = new Map<number, (typeof pairs)[number]>();
  for (const event of events) {
    const { process, type, f } = event;
    const error = (text: string) => new UserError(`${path}, line ${event.line}: ${text}`);
    if (typeof process !== 'number' || !Number.isInteger(process) || process < 0)
      throw error(`expected a whole number or :nemesis as :process, and found ${excerpt(process)}`);
    const pair = open.get(process);
    if (type === 'invoke') {
      if (pair)
        throw error(`process ${process} makes a call, but its call of line ${pair.call.line} has not ended`);
      pairs.push({ call: event });
      open.set(process, pairs.at(-1)!);
      continue;
    }
    if (!pair) throw error(`:${type} ends no call: expected an :invoke of process ${process} before it`);
    if (f !== undefined && pair.call.f !== undefined && f !== pair.call.f)
      throw error(`expected the end of the :${pair.call.f} of line ${pair.call.line}, and found :${f}`);
    pair.end = event;
    open.delete(process);
  }
  return pairs;
}

/** A history does not say what its registers held at first. Some tests begin with 0, and would be called invalid without a hint. */
function initialValueNotes(operations: readonly JepsenOperation[]): string[] {
  const firstWrites = new Map<Key | null, number>();
  for (const { row } of operations)
    if (row.op === 'write' && !firstWrites.has(row.key)) firstWrites.set(row.key, row.intended_ns);
  const hasCasFromNil = operations.some(({ row }) => row.op === 'cas' && row.argument!.startsWith('[null,'));
  const early = operations.find(({ row: { op, key, outcome, result, done_ns } }) => {
    const hasFoundValue = outcome === 'ok' && (op === 'cas' || (op === 'read' && result !== 'null'));
    return hasFoundValue && done_ns! < (firstWrites.get(key) ?? Number.POSITIVE_INFINITY);
  });
  if (!early || hasCasFromNil) return [];
  return [
    `line ${early.end!.line} finds a value before any write. Registers are taken to begin with nil. If yours begin with a value, add a write of it at the top of the history`,
  ];
}
