import { UserError } from '../../common/errors.js';
import { type Edn, type Entry, excerpt, fieldsOf, nameOf, readEntries } from './edn.js';

const TYPES = ['invoke', 'ok', 'fail', 'info'] as const;

/** An entry of a Jepsen history: the call of an operation, or its end. */
export interface HistoryEvent {
  readonly line: number;
  /** Its place among the events of the file, from 0. */
  readonly position: number;
  readonly index: number | undefined;
  readonly type: (typeof TYPES)[number];
  readonly process: Edn | undefined;
  /** The name of the operation. Transactions may have none. */
  readonly f: string | undefined;
  readonly value: Edn;
  readonly error: Edn | undefined;
  /** In ns. */
  readonly time: bigint | undefined;
}

/** A line of history.txt, or of the log of an old Jepsen: the process, the type, the operation and its value, then perhaps an error. */
const LOG_LINE = /^(?:.* jepsen\.util(?: -|:) )?(\d+|:nemesis)\s+:(invoke|ok|fail|info)\s+(:\S+)\s+([^\t]+)/;

/** Whether a text begins as a Jepsen history does, in EDN, in JSON or as lines of a log. */
export function looksLikeHistory(start: string): boolean {
  const hasCall = /[{,\s](:type\s+:|"type"\s*:\s*")invoke\b/.test(start) && /[:"]process\b/.test(start);
  return (hasCall && beginsWithEntry(start)) || start.split('\n').some((line) => LOG_LINE.test(line));
}

function beginsWithEntry(text: string): boolean {
  return /^(?:\s|;.*\n)*[[({#]/.test(text);
}

/** Reads the events of a history. `cutLine` is the line from which on the file is unfinished, if it is. */
export function readEvents(text: string, path: string) {
  const lines = text.split('\n');
  const events: HistoryEvent[] = [];
  const isLog = !beginsWithEntry(text);
  // nothing but the line break shows that the last line of a log is whole
  const cutLogLine = isLog && LOG_LINE.test(lines.at(-1)!) ? lines.length : undefined;
  const entries = isLog ? lines.slice(0, -1).map(logLineAsEdn) : lines;
  const openLine = readEntries(entries, path, (entry) => events.push(eventOf(entry, events.length, path)));
  // an entry that is never closed takes in all that follow it
  if (
    openLine &&
    (entries
      .slice(openLine - 1)
      .join(' ')
      .match(/[:"]process\b/g)?.length ?? 0) > 1
  )
    throw new UserError(
      `${path}, line ${openLine}: a bracket or a quotation mark is never closed. Mend the line, or copy the file again`,
    );
  if (events.length === 0)
    throw new UserError(
      `${path} has no operations: expected a Jepsen history, with entries such as {:type :invoke, :process 0, :f :write, :value 1}`,
    );
  return { events, cutLine: openLine ?? cutLogLine };
}

function logLineAsEdn(line: string): string {
  const [, process, type, f, value] = LOG_LINE.exec(line) ?? [];
  if (process === undefined) return '';
  // a log has free text in place of the other values
  const hasValue = process !== ':nemesis' && (type === 'invoke' || type === 'ok');
  return `{:process ${process} :type :${type} :f ${f} :value ${hasValue ? value : 'nil'}}`;
}

function eventOf({ value, line }: Entry, position: number, path: string): HistoryEvent {
  const fields = fieldsOf(value);
  const typeName = nameOf(fields?.get('type'));
  const type = TYPES.find((name) => name === typeName);
  if (!fields || !type)
    throw new UserError(
      `${path}, line ${line}: expected an event of a Jepsen history, a map whose :type is :invoke, :ok, :fail or :info, and found ${excerpt(value)}`,
    );
  const [index, time = null] = [fields.get('index'), fields.get('time')];
  if (time !== null && typeof time !== 'bigint' && !Number.isInteger(time))
    throw new UserError(
      `${path}, line ${line}: expected whole nanoseconds as :time, and found ${excerpt(time)}`,
    );
  const f = fields.get('f') ?? null;
  return {
    line,
    position,
    index: Number.isSafeInteger(index) ? (index as number) : undefined,
    type,
    process: fields.get('process'),
    f: f === null ? undefined : (nameOf(f) ?? excerpt(f)),
    value: fields.get('value') ?? null,
    error: fields.get('error') ?? undefined,
    // Jepsen's records have the time -1 if they have none
    time: time === null || (time === -1 && index === -1) ? undefined : BigInt(time as number | bigint),
  };
}

export function isOfNemesis({ process }: HistoryEvent): boolean {
  return nameOf(process)?.includes('nemesis') ?? false;
}
