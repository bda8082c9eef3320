// The throughput of a mixed workload, reads and writes together.

import { NO_PERCENTILES } from '../../vocabulary/percentiles.js';
import { FILLING_WORKLOAD } from '../../vocabulary/workloads.js';
import { successRate } from './harm.js';
import type { MeasuredRow } from './measured.js';
import { averageTrials, type ConfigurationSummary, relativeTo } from './summaries.js';

/** In these workloads, one operation type is only there for the other's sake. */
const UNMIXED_WORKLOADS: readonly string[] = [FILLING_WORKLOAD, 'reads'];

/** Returns a summary of all requests for each configuration whose runs have reads and writes. It has no latencies. */
export function totalsOf(all: readonly ConfigurationSummary[]): ConfigurationSummary[] {
  const mixed = all.filter(({ kind, workload }) => kind === 'read' && !UNMIXED_WORKLOADS.includes(workload));
  return mixed.flatMap((reads) => {
    // a total that came with the run counts a read-modify-write once
    const stored = all.find(({ kind, setting }) => kind === 'request' && setting === reads.setting);
    if (stored?.trials.every((trial) => Number.isNaN(trial.reads_per_s))) return stored;
    const writes = all.find(({ kind, setting }) => kind === 'write' && setting === reads.setting);
    const rows = writes && sumRows(reads.rows, writes.rows);
    if (!rows) return [];
    const notes = reads.notes.filter((note) => writes.notes.includes(note));
    const total = { ...averageTrials({ ...reads, kind: 'request', rows }), notes };
    const baselineRows = sumRows(reads.baselineRows, writes.baselineRows);
    return reads.baseline && baselineRows ? relativeTo(total, reads.baseline, baselineRows) : total;
  });
}

/** Undefined unless both are of the same runs and the same seconds. */
function sumRows(reads: readonly MeasuredRow[], writes: readonly MeasuredRow[]): MeasuredRow[] | undefined {
  const writeByRun = new Map(writes.map((write) => [write.run_id, write]));
  const sums = reads.flatMap((read) => {
    const write = writeByRun.get(read.run_id);
    if (!write || write.seconds !== read.seconds) return [];
    const [readRate, writeRate] = [read.throughput_per_s, write.throughput_per_s];
    const throughput_per_s = readRate === null || writeRate === null ? null : readRate + writeRate;
    const failed_per_s = (read.failed_per_s ?? 0) + (write.failed_per_s ?? 0);
    const succeeded_per_s =
      throughput_per_s === null ? null : (successRate(read) ?? 0) + (successRate(write) ?? 0);
    return {
      ...read,
      throughput_per_s,
      failed_per_s,
      succeeded_per_s,
      mean_ms: null,
      ...NO_PERCENTILES,
    };
  });
  return sums.length > 0 && sums.length === reads.length && sums.length === writes.length ? sums : undefined;
}
