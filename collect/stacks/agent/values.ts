import { randomBytes } from 'node:crypto';
import { inspect } from 'node:util';
import { createRandom } from '../../../src/common/random.js';
import type { AnyStack, Connection } from '../../model/stack.js';
import type { LoadConfig } from './config.js';

// The load numbers its keys and values. A database gets the key 17 as `k17`, and the value 42 as `42`. With `value_bytes`, an underscore
// and random letters follow the value.

export const keyText = (key: number) => `k${key}`;
export const keyNumber = (text: string) => Number(text.slice(1));

/** Returns a function that makes the text of a value, with `padding` additional bytes. These are new on every call, unless they are constant. */
export function valueTexts(
  config: Pick<LoadConfig, 'value_bytes' | 'constant_padding'>,
): (value: number, padding: number) => string {
  const lettersOf = config.constant_padding ? constantLetters(config.value_bytes.max) : randomLetters;
  return (value, padding) => (padding > 0 ? `${value}_${lettersOf(padding - 1)}` : `${value}`);
}

function randomLetters(length: number): string {
  const bytes = randomBytes(length);
  for (let i = 0; i < length; i++) bytes[i] = 97 + (bytes.readUInt8(i) % 26);
  return bytes.toString('latin1');
}

function constantLetters(maxLength: number): (length: number) => string {
  const random = createRandom(1);
  const letters = Array.from({ length: maxLength }, () =>
    String.fromCharCode(97 + Math.floor(26 * random())),
  ).join('');
  return (length) => letters.slice(0, length);
}

/** What a read found: the number of a value, null for none, or a text that no write of the load has made. */
export type Found = number | string | null;

export function parseValue(text: string | null): Found {
  const digits = text && /^([1-9]\d{0,14})(_[a-z]*)?$/.exec(text)?.[1];
  return digits ? Number(digits) : text;
}

/** A mistake in the user's file, which waiting cannot mend. */
export class Mistake extends Error {}

/** Many clients return bytes, or a number for a text of digits, so these count as text too. @throws Mistake for anything else */
export function textOfRead(answer: unknown): string | null {
  if (answer === null || answer === undefined) return null;
  if (['string', 'number', 'bigint'].includes(typeof answer)) return String(answer);
  if (answer instanceof Uint8Array) return Buffer.from(answer).toString();
  throw new Mistake(
    `read(key): expected the value as a string, or null if the key has none, received ${show(answer)}`,
  );
}

export const connect = async (stack: AnyStack): Promise<Connection> =>
  expectFunctions('connect()', await stack.connect!(), stack.survivors ? ['write'] : ['read', 'write']);

export const connectToVerify = async (stack: AnyStack): Promise<Connection> =>
  stack.connectToVerify
    ? expectFunctions('connectToVerify()', await stack.connectToVerify(), ['read'])
    : connect(stack);

function expectFunctions(
  call: string,
  connection: Connection,
  names: readonly (keyof Connection)[],
): Connection {
  if (names.every((name) => typeof connection?.[name] === 'function')) return connection;
  const ofQueue =
    names.length > 1 && typeof connection?.write === 'function'
      ? '. A queue needs no read, but survivors()'
      : '';
  throw new Mistake(
    `${call}: expected an object with the function${names.length > 1 ? 's' : ''} ${names.join(' and ')}, received ${show(connection, 0)}${ofQueue}`,
  );
}

/** Strings stay whole, because a secret that was cut could no longer be found and hidden. */
export const show = (value: unknown, depth = 2) =>
  inspect(value, { depth, breakLength: Infinity, compact: true, maxArrayLength: 5, maxStringLength: null });

/** Describes whatever a client throws. The real reason is often in `cause`, or in the `errors` of an error without a message. */
export function errorText(error: unknown, depth = 0): string {
  if (!(error instanceof Error)) return typeof error === 'string' ? error : show(error);
  const text =
    [error.name === 'Error' ? '' : error.name, error.message].filter(Boolean).join(': ') || 'Error';
  const cause = error.cause ?? (error as AggregateError).errors?.[0];
  return cause && depth < 3 ? `${text} (${errorText(cause, depth + 1)})` : text;
}

/** Makes one line of at most `maxLength` characters. */
export function oneLine(text: string, maxLength: number): string {
  const line = text.slice(0, maxLength).replace(/\p{Cc}+/gu, ' ');
  return text.length > maxLength ? `${line}…` : line;
}
