// Made-up results of the four shapes that users bring, at any multiple of a usual size.

import { appendFileSync, writeFileSync } from 'node:fs';
import type { PlotOptions } from '../../../notebook/plot/options.js';
import type { SummarizeOptions } from '../../../notebook/plot/summarize.js';

type Random = () => number;

export interface Input {
  /** Describes the usual size. */
  usual: string;
  lines(scale: number, random: Random): Iterable<string>;
  /** What the file does not say about its runs. */
  options: { fault?: string; role?: 'leader'; injectAt?: number };
  /** The built-in figure that is drawn. */
  figure: string;
  /** The rows that a notebook reads, and what it does with them. */
  sql: string;
  plot: PlotOptions<Record<string, unknown>>;
  summarize: SummarizeOptions;
}

const SYSTEMS = ['etcd', 'TiKV', 'Ours'];
const FAULTS = [
  'none,,',
  'cpu-limit,leader,0.1',
  'cpu-limit,follower,0.1',
  'crash,follower,',
  'network-delay,leader,50',
];
const OUTAGE = { fromS: 30, toS: 35 };
const CRASH = { fault: 'crash', role: 'leader', injectAt: OUTAGE.fromS } as const;

const isDown = (timeS: number): boolean => timeS >= OUTAGE.fromS && timeS < OUTAGE.toS;

function* runLines(loads: number, batches: number, trials: number, random: Random): Iterable<string> {
  yield 'database,fault,target_role,severity,workers,batch,throughput_per_s,p99_ms';
  for (const system of SYSTEMS)
    for (const fault of FAULTS)
      for (let load = 1; load <= loads; load++)
        for (let batch = 1; batch <= batches; batch++)
          yield* Array.from({ length: trials }, () => runLine(system, fault, load, batch, random));
}

function runLine(system: string, fault: string, load: number, batch: number, random: Random): string {
  const slowdown = fault.includes('leader') ? 2 : 1;
  const rate = (1000 * Math.sqrt(load * batch) * (0.9 + 0.2 * random())) / slowdown;
  const p99Ms = (2 + load) * slowdown * (0.8 + 0.4 * random());
  return [system, fault, 4 * load, 8 * batch, rate.toFixed(1), p99Ms.toFixed(2)].join();
}

/** Requests come at random and have a long tail of latencies, because regular numbers would be too easy to sort and to compress. */
function* requestLines(scale: number, random: Random): Iterable<string> {
  const perS = 5000;
  yield 'due_s,latency_ms,kind,outcome,client';
  for (let number = 0; number < 300_000 * scale; number++) {
    const dueS = (number + random()) / perS;
    const kind = random() < 0.5 ? 'read' : 'write';
    const latencyMs = (kind === 'read' ? 0.5 : 2) / Math.sqrt(1 - random());
    yield [dueS.toFixed(6), latencyMs.toFixed(3), kind, isDown(dueS) ? 'fail' : 'ok', number % 16].join();
  }
}

function* seriesLines(scale: number, random: Random): Iterable<string> {
  yield 'system,time_s,throughput';
  for (let system = 1; system <= 10; system++)
    for (let timeS = 0; timeS < 8640 * scale; timeS++) {
      const throughput = isDown(timeS) ? 0 : 900 + 50 * system + 100 * random();
      yield `system-${system},${timeS},${throughput.toFixed(1)}`;
    }
}

export const INPUTS: Readonly<Record<string, Input>> = {
  runs: {
    usual: '15 configurations with 20 trials',
    lines: (scale, random) => runLines(1, 1, 20 * scale, random),
    options: {},
    figure: 'leader-throughput',
    sql: 'from performance',
    plot: { mark: 'bar', x: 'throughput_per_s', y: 'setting', interval: true },
    summarize: { value: 'throughput_per_s', by: ['database', 'fault', 'target_role'] },
  },
  sweep: {
    usual: '120 configurations with 5 trials',
    lines: (scale, random) => runLines(4, 2 * scale, 5, random),
    options: {},
    figure: 'leader-throughput',
    sql: "from performance where fault = 'none'",
    plot: {
      mark: 'line',
      x: 'batch',
      y: 'throughput_per_s',
      color: 'database',
      facet: 'workers',
      interval: true,
    },
    summarize: { value: 'throughput_per_s', by: ['database', 'workers', 'batch'] },
  },
  log: {
    usual: '300,000 requests',
    lines: requestLines,
    options: CRASH,
    figure: 'timeline',
    sql: "select kind, latency_ms from requests where outcome = 'ok'",
    plot: { mark: 'ecdf', x: 'latency_ms', color: 'kind' },
    summarize: { value: 'latency_ms', by: ['kind'] },
  },
  series: {
    usual: '10 series of 8,640 seconds',
    lines: seriesLines,
    options: CRASH,
    figure: 'timeline',
    sql: 'select database, time_s, throughput_per_s from series join runs using (run_id)',
    plot: { mark: 'ecdf', x: 'throughput_per_s', color: 'database' },
    summarize: { value: 'throughput_per_s', by: ['database'] },
  },
};

const CHARACTERS_PER_WRITE = 1e6;

export function writeLines(path: string, lines: Iterable<string>): void {
  writeFileSync(path, '');
  let text = '';
  for (const line of lines) {
    text += `${line}\n`;
    if (text.length < CHARACTERS_PER_WRITE) continue;
    appendFileSync(path, text);
    text = '';
  }
  appendFileSync(path, text);
}
