import { createInterface } from 'node:readline';
import type { SliceOrder, SliceReport } from '../../model/load.js';
import type { Connection } from '../../model/stack.js';
import type { LoadConfig } from './config.js';
import type { Generator } from './generate.js';
import type { Recorder } from './recorder.js';
import type { Sender } from './sender.js';
import { LATE, sleep, toNs, within } from './time.js';
import { errorText, keyText, valueTexts } from './values.js';

/** The number of writes at a time that store the keys. */
const FILL_WORKERS = 32;
const FILL_ATTEMPTS = 5;
const FILL_PAUSE_MS = 200;
const PROGRESS_EVERY_MS = 1000;

/** Gives each key a value, and announces its progress. These writes are not recorded. */
export async function fill(
  connection: Connection,
  config: LoadConfig,
  announce: (event: object) => void,
): Promise<void> {
  const { keys, value_bytes, timeouts } = config;
  const textOf = valueTexts(config);
  const store = async (key: number, attempt = 1): Promise<void> => {
    try {
      const write = async () => connection.write(keyText(key), textOf(key + 1, value_bytes.max));
      if ((await within(timeouts.operation_ms, write())) === LATE) throw new Error('a write got no answer');
    } catch (error) {
      if (attempt === FILL_ATTEMPTS) throw new Error(`the keys could not be stored: ${errorText(error)}`);
      await sleep(FILL_PAUSE_MS);
      await store(key, attempt + 1);
    }
  };
  let next = 0;
  let stored = 0;
  let announcedAt = performance.now();
  const work = async () => {
    while (next < keys.count) {
      await store(next++);
      stored++;
      if (performance.now() - announcedAt < PROGRESS_EVERY_MS) continue;
      announcedAt = performance.now();
      announce({ event: 'storing', stored, keys: keys.count });
    }
  };
  await Promise.all(Array.from({ length: FILL_WORKERS }, work));
}

interface LoadParts {
  readonly connection: Connection;
  readonly generator: Generator;
  readonly sender: Sender;
  readonly recorder: Recorder;
}

/** Runs each slice that it reads from `orders`, waits for its last answer, and then announces it. */
export async function runSlices(
  parts: LoadParts,
  orders: NodeJS.ReadableStream,
  announce: (event: object) => void,
): Promise<undefined> {
  for await (const line of createInterface({ input: orders }))
    announce({ event: 'slice', ...(await runSlice(parts, JSON.parse(line))) });
}

async function runSlice(
  { connection, generator, sender, recorder }: LoadParts,
  { kind, workers, ms }: SliceOrder,
): Promise<SliceReport> {
  const first_operation = recorder.totals.offered;
  const start = performance.now();
  const counts = { ok: 0, empty_reads: 0 };
  const work = (onEnd: () => void): void => {
    const now = performance.now();
    if (now >= start + ms) {
      onEnd();
      return;
    }
    const operation = kind === 'mixed' ? generator.next() : generator.next(kind === 'write');
    sender.send(connection, operation, now, (reply) => {
      if (reply.error === undefined) {
        counts.ok++;
        if (!operation.write && reply.found === null) counts.empty_reads++;
      }
      setImmediate(work, onEnd);
    });
  };
  await Promise.all(Array.from({ length: workers }, () => new Promise<void>(work)));
  const operations = recorder.totals.offered - first_operation;
  return { start_ns: toNs(start), end_ns: toNs(performance.now()), first_operation, operations, ...counts };
}
