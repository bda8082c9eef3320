import { ANY_REQUEST } from '../../../vocabulary/attempts.js';
import { eachPercentile } from '../../../vocabulary/percentiles.js';
import { type Progress, splitAtRestarts, withProgress } from '../../series/progress.js';
import { kindNamed, NOT_MEASURED, scale, type Total } from '../run.js';
import { numberAt, partsFrom, type Summary, type SummaryTool, sumByKind } from './summary.js';

/** These repeat other operations, or are no requests. */
const NO_OPERATION = /^(Intended-|TX-|CLEANUP|VERIFY|READ-MODIFY-WRITE)/;

/** A status line has this while operations are left. */
const ESTIMATE = 'est completion in';

export const ycsb: SummaryTool = {
  name: 'YCSB',
  sign: /^\[OVERALL\], RunTime|^YCSB Client \d|\d sec: \d+ operations;/m,
  read: (text) =>
    partsFrom(text, /^Command line:/gm).flatMap((part) => {
      const [command = ''] = /^Command line:.*/.exec(part) ?? [];
      const beforeSummaries = part.split(/^\[OVERALL\], RunTime/m);
      return partsFrom(part, /^\[OVERALL\], RunTime/gm).flatMap((run, i) =>
        withProgress(readRun(withOneHistogram(run), command), progressIn(beforeSummaries[i] ?? '')),
      );
    }),
};

/** Reads the lines of -s. Their rate includes the failed operations, and is left out until the first operation has ended. */
function progressIn(text: string): Progress[] {
  const lines = text.matchAll(/\b(\d+) sec: (?:0 operations;|\d+ operations; ([\d.,]+) current ops\/sec).*/g);
  const all = [...lines].map(([line, end, current]) => ({
    ...progressOf(line, Number(end), numberIn(current)),
    line,
  }));
  return splitAtRestarts(all).flatMap(markIdle);
}

const numberIn = (digits = '0'): number => Number(digits.replace(',', '.'));

/**
 * YCSB also prints lines while its clients connect and close. They close once no operation is left, or for as long as CLEANUP took. Other
 * zeros at the end are an outage.
 */
function markIdle(run: readonly (Progress & { line: string })[]): Progress[] {
  const isEmpty = ({ throughput_per_s, failed_per_s }: Progress) => !throughput_per_s && !failed_per_s;
  const lastBusy = run.findLastIndex((progress) => !isEmpty(progress));
  const last = run.at(-1);
  if (!last || lastBusy < 0) return [...run];
  const closingFromS = last.endS - (numberAt(last.line, /\[CLEANUP: Count=\d+, Max=(\d+)/) ?? 0) / 1e6;
  // without an operationcount, no line has an estimate
  const hasCount = run.some(({ line }) => line.includes(ESTIMATE));
  return run.map((progress, i) => {
    const isDone = hasCount && !progress.line.includes(ESTIMATE);
    const isClosing = i > lastBusy && (isDone || (run[i - 1]?.endS ?? 0) >= closingFromS);
    return { ...progress, isIdle: isClosing || progress.line.includes(' sec: 0 operations;') };
  });
}

function progressOf(line: string, endS: number, rate: number): Progress {
  const operations = [
    ...line.matchAll(/\[([\w-]+): Count=([1-9]\d*), Max=(\d+), Min=\d+, Avg=(\d+(?:[.,]\d+)?)/g),
  ]
    .map(([, name = '', count, max, mean]) => ({
      name,
      count: Number(count),
      maxUs: Number(max),
      meanUs: numberIn(mean),
    }))
    .filter(({ name }) => !NO_OPERATION.test(name));
  if (operations.length === 0) return uncountedProgress(line, endS, rate);
  const succeeded = operations.filter(({ name }) => !name.includes('-'));
  const countOf = (some: typeof operations) => some.reduce((sum, { count }) => sum + count, 0);
  const throughput_per_s = rate * (countOf(succeeded) / countOf(operations));
  const waitedUs = succeeded.reduce((sum, { count, meanUs }) => sum + count * meanUs, 0);
  return {
    endS,
    throughput_per_s,
    failed_per_s: rate - throughput_per_s,
    mean_ms: waitedUs / countOf(succeeded) / 1000,
    max_ms: Math.max(0, ...succeeded.map(({ maxUs }) => maxUs)) / 1000,
  };
}

/** Without HdrHistogram, a line names the operations that ended in its interval, but does not count them. */
function uncountedProgress(line: string, endS: number, rate: number): Progress {
  const names = [...line.matchAll(/\[([\w-]+) AverageLatency/g)]
    .map(([, name = '']) => name)
    .filter((name) => !NO_OPERATION.test(name));
  const failed = names.filter((name) => name.includes('-'));
  if (failed.length > 0 && failed.length === names.length)
    return { endS, throughput_per_s: 0, failed_per_s: rate };
  return {
    endS,
    throughput_per_s: rate,
    failed_per_s: rate === 0 && line.includes('Count=') ? 0 : null,
    includesFailures: failed.length > 0,
  };
}

/** With hdrhistogram+histogram or hdrhistogram+raw, each operation is reported twice, as in `HdrREAD` and `BucketREAD`. */
const withOneHistogram = (text: string): string =>
  text.replace(/^\[(Bucket|Raw)[A-Z].*\n?/gm, '').replace(/^\[Hdr/gm, '[');

function finalException(text: string): string | undefined {
  const afterProgress = text.slice(text.lastIndexOf(' operations;') + 1);
  return /^(\S.*)\r?\n\s+at \S+\(/m.exec(afterProgress)?.[1];
}

function readRun(text: string, command: string): Summary {
  const seconds = scale(numberAt(text, /^\[OVERALL\], RunTime\(ms\), (.+)\n/m), 0.001);
  const overall = numberAt(text, /^\[OVERALL\], Throughput\(ops\/sec\), (.+)/m);
  if (seconds === null || overall === null)
    return { totals: [], exception: finalException(text), isUnreadable: text.includes('[OVERALL]') };
  if (seconds === 0) return { totals: [] };
  const names = [...text.matchAll(/^\[([\w-]+)\], Operations, /gm)]
    .map(([, name = '']) => name)
    .filter((name) => !NO_OPERATION.test(name));
  const operations = [...new Set(names.map((name) => name.replace(/-.*/, '')))].sort();
  const rate = /(?:-target |\btarget=)([1-9]\d*)/.exec(command)?.[1];
  // at a target rate, latency counts from when a request was due
  const latencyPrefix = rate && text.includes('[Intended-') ? 'Intended-' : '';
  const totals = sumByKind(names.map((name) => totalOf(name, text, seconds, latencyPrefix)));
  const counted = totals.reduce((sum, one) => sum + (one.throughput_per_s ?? 0) + (one.failed_per_s ?? 0), 0);
  const note = 'its file lacks some operations';
  if (counted < 0.99 * overall) for (const one of totals) Object.assign(one, { failed_per_s: null, note });
  const readModifyWrites = (numberAt(text, /^\[READ-MODIFY-WRITE\], Operations, (.+)/m) ?? 0) / seconds;
  for (const total of totals) {
    if (readModifyWrites > 0)
      total.note ??= 'a read-modify-write counts as a read and a write, but once in YCSB’s own rate';
    if (total.kind === ANY_REQUEST && counted > 1.01 * overall)
      total.note ??= 'YCSB’s own rate leaves out some of these operations';
    if (rate && !latencyPrefix && !command.includes('interval=intended'))
      total.note ??= 'latency leaves out the time behind schedule, unless measurement.interval was intended';
  }
  const ofAll = {
    ...NOT_MEASURED,
    seconds,
    throughput_per_s: overall,
    note: 'the throughput includes any failed requests',
  };
  return {
    // YCSB also prints a throughput of 0 if it could not connect
    totals: totals.length === 0 && overall > 0 ? [ofAll] : totals,
    printedRate: overall,
    // each thread cleans up once
    workers:
      numberAt(command, /(?:-threads |threadcount=)(\d+)/) ??
      numberAt(text, /^\[CLEANUP\], Operations, (\d+)/m),
    options: {
      workload: /-P (?:\S*\/)?(workload[^\s/]*)(?!\S)/.exec(command)?.[1],
      rate,
      operations: operations.join('+').toLowerCase(),
    },
    isLoadPhase: command ? / -load\b/.test(command) : operations.join() === 'INSERT',
  };
}

/** `READ` has the successes, and a name such as `READ-FAILED` the others. The overall throughput has both, so it is not used. */
function totalOf(name: string, text: string, seconds: number, latencyPrefix: string): Total {
  const [operation = '', failure] = name.split('-');
  const value = (label: string, prefix = '') =>
    numberAt(text, new RegExp(`^\\[${prefix}${name}\\], ${label}, (.+)`, 'm'));
  const rate = (value('Operations') ?? 0) / seconds;
  const total = { ...NOT_MEASURED, kind: kindNamed(operation) ?? ANY_REQUEST, seconds };
  if (failure || rate === 0) return { ...total, throughput_per_s: 0, failed_per_s: rate };
  const latency = (label: string) =>
    scale(value(`${label}Latency\\(us\\)`, latencyPrefix), 0.001) ??
    value(`${label}Latency\\(ms\\)`, latencyPrefix);
  // older versions count failures among the operations, and only their return codes show them
  const hasFailuresApart = new RegExp(`^\\[${name}-(?!MODIFY)`, 'm').test(text);
  const returns = [
    ...text.matchAll(new RegExp(`^\\[${name}\\], Return=(?!(?:0|OK|BATCHED_OK),).*, (\\d+)`, 'gm')),
  ];
  const failed = hasFailuresApart ? 0 : returns.reduce((sum, [, count]) => sum + Number(count), 0) / seconds;
  return {
    ...total,
    throughput_per_s: Math.max(0, rate - failed),
    failed_per_s: failed,
    note: failed > 0 ? 'latency includes the failed requests' : null,
    mean_ms: latency('Average'),
    ...eachPercentile(({ percent }) => latency(`${percent}(?:th)?Percentile`)),
  };
}
