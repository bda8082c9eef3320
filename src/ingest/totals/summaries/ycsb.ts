import { ANY_REQUEST } from '../../../vocabulary/attempts.js';
import { scale } from '../numbers.js';
import { kindNamed, NOT_MEASURED, type Total } from '../run.js';
import { numberAt, partsFrom, type Summary, type SummaryTool, sumByKind } from './summary.js';

/** These repeat other operations, or are no requests. */
const NO_OPERATION = /^(Intended-|TX-|CLEANUP|VERIFY|READ-MODIFY-WRITE)/;

export const ycsb: SummaryTool = {
  name: 'YCSB',
  sign: /^\[OVERALL\], RunTime|^YCSB Client \d|\d sec: \d+ operations;/m,
  read: (text) =>
    partsFrom(text, /^Command line:/gm).flatMap((part) => {
      const [command = ''] = /^Command line:.*/.exec(part) ?? [];
      return partsFrom(part, /^\[OVERALL\], RunTime/gm).map((run) => readRun(run, command));
    }),
};

function readRun(text: string, command: string): Summary {
  const seconds = scale(numberAt(text, /^\[OVERALL\], RunTime\(ms\), (.+)\n/m), 0.001);
  const overall = numberAt(text, /^\[OVERALL\], Throughput\(ops\/sec\), (.+)/m);
  if (!seconds || overall === null) return { totals: [] };
  const names = [...text.matchAll(/^\[([\w-]+)\], Operations, /gm)]
    .map(([, name = '']) => name)
    .filter((name) => !NO_OPERATION.test(name));
  const operations = [...new Set(names.map((name) => name.replace(/-.*/, '')))].sort();
  const totals = sumByKind(names.map((name) => totalOf(name, text, seconds)));
  const counted = totals.reduce((sum, one) => sum + (one.throughput_per_s ?? 0) + (one.failed_per_s ?? 0), 0);
  const note = 'its file lacks some operations';
  if (counted < 0.99 * overall) for (const one of totals) Object.assign(one, { failed_per_s: null, note });
  const ofAll = {
    ...NOT_MEASURED,
    seconds,
    throughput_per_s: overall,
    note: 'the throughput includes any failed requests',
  };
  return {
    // YCSB also prints a throughput of 0 if it could not connect
    totals: totals.length === 0 && overall > 0 ? [ofAll] : totals,
    // each thread cleans up once
    workers:
      numberAt(command, /(?:-threads |threadcount=)(\d+)/) ??
      numberAt(text, /^\[CLEANUP\], Operations, (\d+)/m),
    options: {
      workload: /-P (?:\S*\/)?(workload[^\s/]*)(?!\S)/.exec(command)?.[1],
      rate: /(?:-target |\btarget=)([1-9]\d*)/.exec(command)?.[1],
      operations: operations.join('+').toLowerCase(),
    },
    isLoadPhase: command ? / -load\b/.test(command) : operations.join() === 'INSERT',
  };
}

/** `READ` has the successes, and a name such as `READ-FAILED` the others. The overall throughput has both, so it is not used. */
function totalOf(name: string, text: string, seconds: number): Total {
  const [operation = '', failure] = name.split('-');
  const value = (label: string) => numberAt(text, new RegExp(`^\\[${name}\\], ${label}, (.+)`, 'm'));
  const rate = (value('Operations') ?? 0) / seconds;
  const total = { ...NOT_MEASURED, kind: kindNamed(operation) ?? ANY_REQUEST, seconds };
  if (failure || rate === 0) return { ...total, throughput_per_s: 0, failed_per_s: rate };
  const latency = (label: string) =>
    scale(value(`${label}Latency\\(us\\)`), 0.001) ?? value(`${label}Latency\\(ms\\)`);
  return {
    ...total,
    throughput_per_s: rate,
    failed_per_s: 0,
    mean_ms: latency('Average'),
    p50_ms: latency('50thPercentile'),
    p99_ms: latency('99thPercentile'),
  };
}
