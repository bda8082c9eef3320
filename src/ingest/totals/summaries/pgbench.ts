import { NOT_MEASURED } from '../run.js';
import { numberAt, partsFrom, type Summary, type SummaryTool } from './summary.js';

export const pgbench: SummaryTool = {
  name: 'pgbench',
  sign: /^(pgbench \(|transaction type: |progress: [\d.]+ s, [\d.]+ tps)/m,
  read: (text) => partsFrom(text, /^transaction type: /gm).map(readRun),
};

function readRun(text: string): Summary {
  // up to PostgreSQL 13, a first line has the rate that includes the time to connect
  const rate = numberAt(text, /^tps = ([\d.]+) \(excluding/m) ?? numberAt(text, /^tps = ([\d.]+) \(/m);
  if (rate === null) return { totals: [] };
  const count = numberAt(text, /^number of transactions actually processed: (\d+)/m);
  const plannedS = numberAt(text, /^duration: (\d+) s/m);
  const seconds = count && rate ? count / rate : plannedS;
  const failed = numberAt(text, /^number of failed transactions: (\d+)/m);
  const skipped = numberAt(text, /^number of transactions skipped: (\d+)/m);
  const isAborted = text.includes('Run was aborted') || (seconds ?? 0) < 0.9 * (plannedS ?? 0);
  const option = (name: string) => new RegExp(`^${name}: (.+)`, 'm').exec(text)?.[1];
  const total = {
    ...NOT_MEASURED,
    kind: /select only/i.test(option('transaction type') ?? '') ? 'read' : NOT_MEASURED.kind,
    seconds,
    throughput_per_s: rate,
    failed_per_s: seconds && (failed ?? skipped) !== null ? ((failed ?? 0) + (skipped ?? 0)) / seconds : null,
    mean_ms: numberAt(text, /^latency average ?[=:] ([\d.]+) ms/m) || null,
    note: isAborted ? 'pgbench gave up early, and the time after that does not count' : null,
  };
  return {
    totals: [total],
    workers: numberAt(text, /^number of clients: (\d+)/m),
    options: {
      script: option('transaction type'),
      scale: option('scaling factor'),
      mode: option('query mode'),
    },
  };
}
