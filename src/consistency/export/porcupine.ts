import { endOf, mayHaveHappened, type RegisterOperation } from '../history.js';

/** Returns the operations on registers as JSON for the Go program in `porcupine/`, with the fields of Porcupine's `Operation`. */
export function porcupineHistory(history: readonly RegisterOperation[]): string {
  const operations = history.filter(mayHaveHappened).sort((a, b) => a.invoked_ns - b.invoked_ns);
  return `[\n${operations.map((operation) => JSON.stringify(toPorcupine(operation))).join(',\n')}\n]\n`;
}

function toPorcupine(operation: RegisterOperation) {
  const { client, kind, key, invoked_ns } = operation;
  const end = endOf(operation);
  const isUnknown = end === Number.POSITIVE_INFINITY;
  const argument =
    kind === 'cas'
      ? { Expect: toText(operation.argument.expect), Value: toText(operation.argument.swap) }
      : { Value: kind === 'write' ? toText(operation.argument) : null };
  const result =
    kind === 'read' ? { Value: toText(operation.result) } : { Swapped: operation.result === true };
  return {
    ClientId: client,
    Input: { Op: kind, Key: toText(key), ...argument },
    Call: invoked_ns,
    Output: { Unknown: isUnknown, ...(isUnknown ? {} : result) },
    Return: isUnknown ? Number.MAX_SAFE_INTEGER : end,
  };
}

/** Turns numbers and strings alike into strings, because Go needs one type for all values, and Porcupine only tests them for equality. */
function toText(value: string | number | null): string | null {
  return value === null ? null : JSON.stringify(value);
}
