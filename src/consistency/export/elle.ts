import type { JepsenEvent } from './events.js';

/** Returns a history for elle-cli, Elle and Knossos: one EDN map on each line. */
export function ednHistory(events: readonly JepsenEvent[]): string {
  return events.map((event) => `${ednEvent(event)}\n`).join('');
}

/** Returns a history as a JSON array, which elle-cli expects in a file that ends in .json. */
export function jsonHistory(events: readonly JepsenEvent[]): string {
  return `[\n${events.map((event) => JSON.stringify(event)).join(',\n')}\n]\n`;
}

function ednEvent({ index, type, f, value, process, time }: JepsenEvent): string {
  const ednText =
    f === 'txn' ? `[${(value as [string, unknown, unknown][]).map(ednMicroOp).join(' ')}]` : ednValue(value);
  return `{:index ${index}, :type :${type}, :f :${f}, :value ${ednText}, :process ${process}, :time ${time}}`;
}

function ednMicroOp([f, key, value]: [string, unknown, unknown]): string {
  return `[:${f} ${ednValue(key)} ${ednValue(value)}]`;
}

function ednValue(value: unknown): string {
  if (value === null) return 'nil';
  if (Array.isArray(value)) return `[${value.map(ednValue).join(' ')}]`;
  return JSON.stringify(value);
}
