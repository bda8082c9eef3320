import { type Progress, withProgress } from '../../series/progress.js';
import { NOT_MEASURED } from '../run.js';
import { numberAt, numberOf, partsFrom, type Summary, type SummaryTool } from './summary.js';

export const pgbench: SummaryTool = {
  name: 'pgbench',
  sign: /^(pgbench \(|transaction type: |progress: [\d.]+ s, [\d.]+ tps)/m,
  read: (text) => {
    const beforeSummaries = text.split(/^transaction type: /m);
    return partsFrom(text, /^transaction type: /gm).flatMap((part, i) =>
      withProgress(readRun(part), progressIn(beforeSummaries[i] ?? '')),
    );
  },
};

/** Reads the lines of --progress. Their failed and skipped transactions are counts. */
function progressIn(text: string): Progress[] {
  const lines = [...text.matchAll(/^progress: ([\d.]+) s, ([\d.]+) tps.*/gm)];
  return lines.map(({ 0: line, 1: end, 2: rate, index }, i) => {
    const [abort] = /client \d+ aborted.*/i.exec(text.slice(index, lines[i + 1]?.index)) ?? [];
    const [failed, skipped] = [numberAt(line, /(\d+) failed/), numberAt(line, /(\d+) skipped/)];
    return {
      endS: Number(end),
      throughput_per_s: Number(rate),
      failures: (failed ?? skipped) === null ? null : (failed ?? 0) + (skipped ?? 0),
      mean_ms: numberAt(line, /lat ([\d.]+) ms/),
      stop: abort && `pgbench stopped: ${abort}`,
    };
  });
}

function readRun(text: string): Summary {
  const option = (name: string) => new RegExp(`^${name}: (.+)`, 'm').exec(text)?.[1];
  const count = (name: string) => numberOf(option(`number of ${name}`));
  const run = {
    workers: count('clients'),
    options: {
      script: option('transaction type'),
      scale: option('scaling factor'),
      mode: option('query mode'),
    },
    lacksRate: option('rate limit schedule lag') !== undefined,
  };
  const processed = count('transactions actually processed');
  if (processed === 0) return { ...run, totals: [], failure: 'pgbench completed no transaction' };
  // up to PostgreSQL 13, a first line has the rate that includes the time to connect
  const firstRate = numberAt(text, /^tps = ([\d.]+) \(/m);
  const rate = numberAt(text, /^tps = ([\d.]+) \(excluding/m) ?? firstRate;
  if (firstRate === null && /^tps\b/m.test(text)) return { totals: [], isUnreadable: true };
  if (!rate || !firstRate) return { ...run, totals: [], hasBanner: /^pgbench \(/m.test(text) };
  const [failed, skipped] = [count('failed transactions'), count('transactions skipped')];
  const unserved = (failed ?? 0) + (skipped ?? 0);
  const plannedS = numberOf(option('duration'));
  const planned = numberAt(text, /^number of transactions actually processed: \d+\/(\d+)/m);
  const connectS = (numberAt(text, /^initial connection time = ([\d.]+) ms/m) ?? 0) / 1000;
  const isAborted = text.includes('Run was aborted');
  // pgbench does not reconnect, so it ends with its server, and its rate is that of the time before
  const minS = (isAborted ? 0.99 : 0.9) * (plannedS ?? 0);
  if (processed && (processed / firstRate + connectS < minS || processed + unserved < (planned ?? 0)))
    return {
      ...run,
      totals: [],
      failure: `pgbench aborted after ${Math.round(processed / firstRate)} s, so its rate leaves out the outage`,
    };
  const seconds = processed ? processed / rate : plannedS;
  const total = {
    ...NOT_MEASURED,
    kind: /select only/i.test(run.options.script ?? '') ? 'read' : NOT_MEASURED.kind,
    seconds,
    throughput_per_s: rate,
    failed_per_s: seconds && (failed ?? skipped) !== null ? unserved / seconds : null,
    mean_ms: numberAt(text, /^latency average ?[=:] ([\d.]+) ms/m) || null,
    note: isAborted ? 'some clients of pgbench aborted' : null,
  };
  return { ...run, totals: [total] };
}
