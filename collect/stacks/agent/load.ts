import { once } from 'node:events';
import { mkdirSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { AnyStack } from '../../model/stack.js';
import type { LoadConfig } from './config.js';
import { connectUntil } from './connect-until.js';
import { FINAL_STEP_MS, makeFinalReads } from './final-reads.js';
import { Generator, schedule } from './generate.js';
import { runClosedLoop, runOpenLoop, sleepUntil } from './loops.js';
import { Recorder } from './recorder.js';
import { Sender } from './sender.js';
import { fill, runSlices } from './slices.js';
import { readAnchor, sleep, toNs, within } from './time.js';
import { connect } from './values.js';
import { warmUp } from './warm-up.js';

const FLUSH_INTERVAL_MS = 40;
const CONNECT_TIMEOUT_MS = 60_000;
/** Postpones the first operation, so that client.json is written before the load begins. */
const START_DELAY_MS = 20;

export interface LoadSurroundings {
  /** The folder for attempts.csv and client.json. */
  readonly folder: string;
  /** Ends the load early. */
  readonly stop: AbortSignal;
  /** Resolves when the cluster is ready for the final reads. */
  readonly settled: Promise<unknown>;
  /** Has a line of JSON for each slice of a load in slices, which ends with them. Default: the standard input. */
  readonly slices?: NodeJS.ReadableStream;
  /** Is told how many keys are stored, that the load has started, and that it or a slice has ended. */
  readonly announce: (event: object) => void;
  /** Is told, many times a second, for how long all requests have succeeded in time. */
  readonly onServed?: (ms: number) => void;
  readonly redact: (text: string) => string;
}

/** The load of collect/client/ for registers, with the same configuration and files. It leaves all retries to the user's client. */
export async function runLoad(
  stack: AnyStack,
  config: LoadConfig,
  surroundings: LoadSurroundings,
): Promise<void> {
  const { folder, stop, settled, announce, onServed, redact } = surroundings;
  const { arrivals } = config;
  const generator = new Generator(config);
  const stopped = stop.aborted ? Promise.resolve() : once(stop, 'abort').then(() => {});
  const connectDeadline = performance.now() + (config.setup?.timeout_ms ?? CONNECT_TIMEOUT_MS);
  const connection = await Promise.race([stopped, connectUntil(() => connect(stack), connectDeadline)]);
  if (connection)
    await warmUp(connection, config, stop, {
      canRead: !stack.survivors,
      mayHaveErrors: !Reflect.get(stack, 'cluster'),
    });
  if (!connection || stop.aborted) throw new Error('stopped by a signal before the load began');
  if (arrivals.kind === 'slices' && !arrivals.skip_preload && !stack.survivors)
    await fill(connection, config, announce);

  mkdirSync(folder, { recursive: true });
  const recorder = new Recorder(join(folder, 'attempts.csv'), redact);
  const sender = new Sender(recorder, {
    timeoutMs: config.timeouts.operation_ms,
    lateAfterMs: config.late_after_ms,
    onLateWrite: (operation) => generator.update(operation, true),
  });
  let finalSender: Sender | undefined;
  const anchor = readAnchor();
  const start = performance.now() + START_DELAY_MS;
  const report = { format: 1, program: `node ${process.version}`, config, anchor, started_ns: toNs(start) };
  writeReport(folder, report);
  await sleepUntil(start, stop);
  announce({ event: 'started', started_ns: report.started_ns, anchor });
  const flusher = setInterval(() => {
    (finalSender ?? sender).endOverdue();
    recorder.flush();
    onServed?.(sender.servedMs);
  }, FLUSH_INTERVAL_MS);

  let firstDue: number | undefined;
  const begin = (due: number, onEnd?: () => void) => {
    firstDue ??= due;
    const operation = generator.next();
    if (arrivals.kind === 'open' && sender.inFlight >= arrivals.in_flight)
      return recorder.drop(operation, due);
    sender.send(connection, operation, due, ({ error }) => {
      generator.update(operation, error === undefined);
      onEnd?.();
    });
  };
  const period = { start, end: start + config.duration_ms, stop };
  const lag = await (arrivals.kind === 'open'
    ? runOpenLoop(period, schedule(arrivals, config.seed), begin)
    : arrivals.kind === 'closed'
      ? runClosedLoop(period, arrivals.workers, begin)
      : runSlices(
          { connection, generator, sender, recorder },
          surroundings.slices ?? process.stdin,
          announce,
        ));
  const drainDeadline = performance.now() + config.drain_ms;
  while (!sender.isIdle && performance.now() < drainDeadline) await sleep(5);
  sender.endWaiting();

  if (config.final_reads) {
    // a dataset counts the duration from the first operation, and recognizes final reads by being due after it
    await sleepUntil((firstDue ?? start) + config.duration_ms, stop);
    await within(config.final_wait_ms ?? 0, settled);
    finalSender = new Sender(recorder, {
      timeoutMs: stack.survivors ? 0 : Math.max(FINAL_STEP_MS, config.late_after_ms),
      firstClient: sender.unusedClient,
    });
    await makeFinalReads(stack, config, finalSender, generator.written);
    finalSender.close();
  }
  sender.close();
  clearInterval(flusher);
  await recorder.close();
  const [ended_ns, totals, anchor_end] = [toNs(performance.now()), recorder.totals, readAnchor()];
  writeReport(folder, { ...report, ended_ns, totals, anchor_end, dispatch_lag_ns: lag });
  announce({ event: 'ended', ended_ns, totals, anchor: anchor_end });
}

function writeReport(folder: string, report: object): void {
  const path = join(folder, 'client.json');
  writeFileSync(`${path}.tmp`, `${JSON.stringify(report, null, 2)}\n`);
  renameSync(`${path}.tmp`, path);
}
