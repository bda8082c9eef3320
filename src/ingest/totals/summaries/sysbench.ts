import { eachPercentile } from '../../../vocabulary/percentiles.js';
import { type Progress, withProgress } from '../../series/progress.js';
import { NOT_MEASURED, scale } from '../run.js';
import { numberAt, partsFrom, type Summary, type SummaryTool, sumByKind } from './summary.js';

export const sysbench: SummaryTool = {
  name: 'sysbench',
  sign: /^Running the test with following options:|^SQL statistics:|^\[ *\d+s ?\] th(rea)?ds: /m,
  read: (text) =>
    partsFrom(text, /^Number of threads: /gm).flatMap((part) => {
      const reports = partsFrom(part, /^SQL statistics:/gm).map((report) => readRun(report, part));
      const checkpoints = part.match(/Checkpoint report:/g)?.length ?? 0;
      if (checkpoints > 0) return withProgress(joinCheckpoints(reports, checkpoints), progressIn(part));
      const beforeReports = part.split(/^SQL statistics:/m);
      return reports.flatMap((report, i) => withProgress(report, progressIn(beforeReports[i] ?? '')));
    }),
};

/** Reads the lines of --report-interval, as versions 1.0 and 0.5 print them. */
function progressIn(text: string): Progress[] {
  const lines = [...text.matchAll(/^\[ *([\d.]+)s ?\] th(?:rea)?ds: \d+,? [te]ps: ([\d.]+)[, ].*/gm)];
  return lines.map(({ 0: line, 1: end, 2: rate, index }, i) => {
    const [fatal] = /FATAL: .*/.exec(text.slice(index, lines[i + 1]?.index)) ?? [];
    const percentile = (percent: number) =>
      numberAt(line, new RegExp(`lat \\(ms,${percent}(?:\\.0+)?%\\): ([\\d.]+)`)) ??
      numberAt(line, new RegExp(`([\\d.]+)ms \\(${percent}%\\)`));
    return {
      endS: Number(end),
      throughput_per_s: Number(rate),
      failed_per_s: numberAt(line, /(?:err\/s|errors):? ([\d.]+)/),
      p50_ms: percentile(50),
      p95_ms: percentile(95),
      p99_ms: percentile(99),
      stop: fatal && `sysbench stopped after ${Number(end)} s with ${fatal}`,
    };
  });
}

/** Each report of --report-checkpoints covers the time since the one before it, but its total time counts from the start. */
function joinCheckpoints(reports: readonly Summary[], checkpoints: number): Summary {
  const totals = reports.flatMap((report) => report.totals);
  const seconds = totals.at(-1)?.seconds;
  if (!seconds || totals.length <= checkpoints) return { ...reports[0], totals: [] };
  const weighted = totals.map((total, i) => {
    const weight = ((total.seconds ?? 0) - (totals[i - 1]?.seconds ?? 0)) / seconds;
    const kind = totals[0]?.kind ?? total.kind;
    return {
      ...total,
      kind,
      seconds,
      throughput_per_s: scale(total.throughput_per_s, weight),
      failed_per_s: scale(total.failed_per_s, weight),
    };
  });
  return { ...reports[0], totals: sumByKind(weighted) };
}

/** A request is a transaction, because the latencies are those of transactions. */
function readRun(text: string, options: string): Summary {
  const seconds = numberAt(text, /^ +(?:total time|time elapsed): +([\d.]+)s/m);
  const events = numberAt(text, /^ +total number of events: +(\d+)\n/m);
  if (!seconds || events === null) {
    const isUnreadable = /^(SQL|General) statistics:/m.test(text);
    return { totals: [], hasBanner: /^Number of threads: /m.test(options), isUnreadable };
  }
  const percentile = (percent: number) =>
    numberAt(text, new RegExp(` ${percent}\\.?0*(?:th)? percentile: +([\\d.]+)`)) || null;
  const [reads, writes] = [numberAt(text, /^ +read: +(\d+)/m), numberAt(text, /^ +write: +(\d+)/m)];
  const total = { ...NOT_MEASURED };
  if (reads && writes === 0) total.kind = 'read';
  if (writes && reads === 0) total.kind = 'write';
  return {
    totals: [
      {
        ...total,
        seconds,
        throughput_per_s: numberAt(text, /^ +transactions: +\d+ +\(([\d.]+) per/m) ?? events / seconds,
        failed_per_s: numberAt(text, /^ +(?:ignored errors|deadlocks): +\d+ +\(([\d.]+) per/m),
        mean_ms: numberAt(text, /^ +avg: +([\d.]+)/m) || null,
        ...eachPercentile(({ percent }) => percentile(percent)),
      },
    ],
    workers: numberAt(options, /^Number of threads: (\d+)/m),
    options: { rate: /^Target transaction rate: (\d+)/m.exec(options)?.[1] },
  };
}
