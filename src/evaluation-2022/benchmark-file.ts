import { isUtf8 } from 'node:buffer';
import { subtle } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { UserError } from '../common/errors.js';
import { decodeText } from '../common/read-text.js';

/** The content of an output file of the 2022 benchmark. Its successful operations come first, then those that ended in an error. */
export interface BenchmarkOutput {
  /** When each operation was started: whole seconds of Unix time, and the ns after that. */
  seconds: Uint32Array;
  nanoseconds: Uint32Array;
  /** How long each operation took, in ns; 0 if it ended in an error. */
  latencies: Float64Array;
  /** The message of each failed operation. A message may have several lines. */
  errors: string[];
  /** The sum of `lines_kept` (operations), `lines_layout` (the header, blank lines and the line “errors”) and `lines_cut`. */
  lines: number;
  lines_kept: number;
  lines_layout: number;
  /** 1 if the file ends in the middle of a line, otherwise 0. */
  lines_cut: number;
  /** False if the end of the file is cut off. */
  isComplete: boolean;
  bytes: number;
  /** Another thread computes it, while the next file is parsed. */
  sha256: Promise<string>;
}

const [NEWLINE, RETURN, SPACE, POINT, ZERO] = [10, 13, 32, 46, 48];
/** The largest file that Node can read at once. */
const MAX_FILE_BYTES = 2 ** 31 - 1;
/** The largest file that is sure to fit into one JavaScript string. */
const MAX_TEXT_BYTES = 2 ** 28;
const MIN_LINE_BYTES = '1651335639619009100 \n'.length;
/** Start times must be between 2001 and 2096, so that their seconds have ten digits and fit into 32 bits. */
const [MIN_START_S, MAX_START_S] = [1e9, 4e9];
const ERROR_LINE = /^[1-3]\d{18} /;
const CONTROL_CHARACTER = /[^\P{Cc}\t]/u;

const COUNT = '(0|[1-9]\\d{0,15})';
const MS = '((?:0|[1-9]\\d{0,12})\\.\\d{6})';
/** The minimum that the benchmark prints if there were no latencies: the largest int64. */
export const NO_MINIMUM = 9_223_372_036_854_775_807n;
/** The pattern of each header line, with an example for error messages. */
const HEADER = [
  [new RegExp(`^n ${COUNT}$`), 'n 2'],
  [new RegExp(`^n_err ${COUNT}$`), 'n_err 1'],
  [new RegExp(`^avg \\[ms\\] ${MS}$`), 'avg [ms] 4.163800'],
  [new RegExp(`^max \\[ms\\] ${MS}$`), 'max [ms] 5.004400'],
  [new RegExp(`^min \\[ms\\] ${MS}$`), 'min [ms] 3.323200'],
  [/^measurements \[timestamp in ns\] \[ms\]()$/, 'measurements [timestamp in ns] [ms]'],
] as const;

/** Parses a file, even if it was compressed or an editor changed its encoding or whitespace. A file above 256 MiB must be unchanged. */
export function readBenchmarkFile(path: string): BenchmarkOutput {
  if (statSync(path).size > MAX_FILE_BYTES)
    throw new UserError(
      `${path} is larger than 2 GiB, the limit for one worker’s file: run the benchmark for a shorter time`,
    );
  const bytes = readFileSync(path);
  if (bytes.length > MAX_TEXT_BYTES) return parseBenchmarkFile(path, bytes);
  // To save time, the bytes are first parsed as they are, and normalized only if that fails. Compressed files skip the first step,
  // because a small one without a line break would be accepted as a file that was cut off.
  const isGzip = bytes[0] === 0x1f;
  try {
    if (!isGzip && !bytes.includes(RETURN)) return parseBenchmarkFile(path, bytes);
  } catch {} // if normalizing does not help, the second attempt throws
  return parseBenchmarkFile(path, normalizeFile(bytes, path));
}

/** Undoes what editors, gzip or Git on Windows may have done to a file: compression, encoding, line endings and trailing whitespace. */
function normalizeFile(bytes: Buffer, path: string): Buffer {
  const text = decodeText(bytes, path);
  // keeps a space right after a timestamp, because that is how the benchmark prints an error with an empty message
  return Buffer.from(text.replace(/(?<!^\d{19})[ \t]+$/gm, '').replace(/\n\s*$/, '\n'));
}

/** Accepts only the benchmark's exact format, so that the file can be restored from the dataset byte for byte. The end may be cut off. */
export function parseBenchmarkFile(path: string, bytes: Buffer): BenchmarkOutput {
  const end = bytes.lastIndexOf(NEWLINE) + 1;
  /** The byte offset of the next line, and the number of lines before it. */
  let [offset, line] = [0, 0];
  const textTo = (newline: number) => bytes.toString('utf8', offset, newline);
  const refuse = (expected: string, received: string): never => {
    throw new UserError(
      `${path}, line ${line + 1}: expected ${expected}, received ${JSON.stringify(received.slice(0, 120))}`,
    );
  };

  const header: bigint[] = [];
  for (const [pattern, example] of HEADER) {
    if (offset === end) break;
    const newline = bytes.indexOf(NEWLINE, offset);
    const match = pattern.exec(textTo(newline)) ?? refuse(`a line such as "${example}"`, textTo(newline));
    header.push(BigInt(match[1]!.replace('.', '')));
    offset = newline + 1;
    line++;
  }
  const { seconds, nanoseconds, latencies, successes, nextOffset } = parseSuccesses(bytes, offset, end);
  offset = nextOffset;
  line += successes;
  const hasAllSuccesses = offset < end;
  if (hasAllSuccesses && bytes[offset] !== NEWLINE)
    refuse('"<start, ns since 1970> <ms with six decimals>"', textTo(bytes.indexOf(NEWLINE, offset)));

  // Next come a blank line, a heading, the errors as `<start> <message>`, and a blank line. A message may have several lines.
  const errors: string[] = [];
  let isComplete = false;
  const rest = textTo(end).split('\n').slice(0, -1);
  const isValidUtf8 = isUtf8(bytes.subarray(offset, end));
  for (const [i, text] of rest.entries()) {
    if (!isValidUtf8 && text.includes('\ufffd')) refuse('text in UTF-8', text);
    if (CONTROL_CHARACTER.test(text)) refuse('printable text', text);
    if (isComplete) refuse('the end of the file', text);
    if (i === 1 && text !== 'errors') refuse('the line "errors"', text);
    if (i > 1 && text === '') isComplete = true;
    else if (i > 1 && ERROR_LINE.test(text)) {
      seconds[successes + errors.length] = Number(text.slice(0, 10));
      nanoseconds[successes + errors.length] = Number(text.slice(10, 19));
      errors.push(text.slice(20));
    } else if (i > 1 && errors.length > 0) errors[errors.length - 1] += `\n${text}`;
    else if (i > 1) refuse('"<start, ns since 1970> <message>"', text);
    line++;
  }
  if (isComplete && end < bytes.length) refuse('the end of the file', bytes.toString('utf8', end));

  checkHeader(path, header, [
    ['n', BigInt(successes), hasAllSuccesses],
    ['n_err', BigInt(errors.length), isComplete],
    ...(hasAllSuccesses ? latencyChecks(latencies.subarray(0, successes)) : []),
  ]);
  // some editors remove the blank line at the end of a file, so this adds it again
  const isTrimmed =
    !isComplete && rest.length > 1 && end === bytes.length && header[1] === BigInt(errors.length);
  if (isTrimmed) return parseBenchmarkFile(path, Buffer.concat([bytes, Buffer.from('\n')]));

  const rowCount = successes + errors.length;
  const lines_cut = end < bytes.length ? 1 : 0;
  const lines_kept = successes + Math.max(0, rest.length - 2 - Number(isComplete));
  return {
    seconds: seconds.subarray(0, rowCount),
    nanoseconds: nanoseconds.subarray(0, rowCount),
    latencies: latencies.subarray(0, rowCount),
    errors,
    isComplete,
    lines: line + lines_cut,
    lines_kept,
    lines_layout: line - lines_kept,
    lines_cut,
    bytes: bytes.length,
    sha256: subtle
      .digest('SHA-256', bytes as Buffer<ArrayBuffer>)
      .then((digest) => Buffer.from(digest).toString('hex')),
  };
}

/**
 * Parses lines of the form `<start> <ms>`, up to the first line of another form. It works on bytes, because nearly all lines have this
 * form, and a string or an object for each would be too slow. The arrays have room for the failed operations, too.
 */
function parseSuccesses(bytes: Buffer, from: number, end: number) {
  const maxRows = Math.ceil(bytes.length / MIN_LINE_BYTES);
  const seconds = new Uint32Array(maxRows);
  const nanoseconds = new Uint32Array(maxRows);
  const latencies = new Float64Array(maxRows);
  let offset = from;
  let row = 0;
  for (; offset < end && bytes[offset] !== NEWLINE; row++) {
    let point = offset + 21;
    while (bytes[point]! >= ZERO) point++;
    const second = parseDigits(bytes, offset, offset + 10);
    const nanosecond = parseDigits(bytes, offset + 10, offset + 19);
    const latency = parseDigits(bytes, offset + 20, point) * 1e6 + parseDigits(bytes, point + 1, point + 7);
    const isWellFormed =
      second >= MIN_START_S &&
      second < MAX_START_S &&
      nanosecond >= 0 &&
      latency <= Number.MAX_SAFE_INTEGER &&
      bytes[offset + 19] === SPACE &&
      bytes[point] === POINT &&
      bytes[point + 7] === NEWLINE &&
      (bytes[offset + 20] !== ZERO || point === offset + 21);
    if (!isWellFormed) break;
    seconds[row] = second;
    nanoseconds[row] = nanosecond;
    latencies[row] = latency;
    offset = point + 8;
  }
  return { seconds, nanoseconds, latencies, successes: row, nextOffset: offset };
}

/** A number of the header, recomputed from the operations. If some of them are cut off, it is only a lower bound. */
type HeaderCheck = readonly [label: string, value: bigint, isExact: boolean];

function checkHeader(path: string, header: readonly bigint[], checks: readonly HeaderCheck[]): void {
  for (const [i, [label, actual, isExact]] of checks.entries()) {
    const claim = header[i];
    if (claim === undefined || (isExact ? actual === claim : actual <= claim)) continue;
    throw new UserError(
      `${path}, line ${i + 1}: the header says ${label} is ${claim}, but the lines give ${actual}. The file was changed: copy it again from where it was made`,
    );
  }
}

function latencyChecks(latencies: Float64Array): HeaderCheck[] {
  let [sum, max, min] = [0, 0, Infinity];
  for (const latency of latencies) {
    sum += latency;
    max = Math.max(max, latency);
    min = Math.min(min, latency);
  }
  const { length } = latencies;
  return [
    ['avg (in ns)', length > 0 ? BigInt(sum) / BigInt(length) : 0n, true],
    ['max (in ns)', BigInt(max), true],
    ['min (in ns)', length > 0 ? BigInt(min) : NO_MINIMUM, true],
  ];
}

/** Reads a decimal number from bytes[begin..end), or returns NaN. */
function parseDigits(bytes: Uint8Array, begin: number, end: number): number {
  let value = 0;
  for (let offset = begin; offset < end; offset++) {
    const digit = bytes[offset]! - ZERO;
    if (!(digit >= 0 && digit <= 9)) return Number.NaN;
    value = value * 10 + digit;
  }
  return value;
}
