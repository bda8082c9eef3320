// How long runs were measured, and the period of their CPU limits.

import { maxOf, minOf } from '../../common/extremes.js';
import { groupBy } from '../../common/group.js';
import type { Queryable } from '../../results/core/query.js';
import { slicedRuns } from '../../results/runs/conditions.js';
import { allRuns } from '../../results/runs/run.js';
import { DEFAULT_CPU_PERIOD_MS, shortPeriodMs } from '../../vocabulary/cpu-period.js';
import { CONTROL_FAULT } from '../../vocabulary/faults.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { round } from '../phrases.js';
import { listAll, listNumbers, type Run } from './values.js';

function rangeOf(values: readonly number[], digits: number): string {
  const ends = [minOf(values), maxOf(values)].map((value) => round(value, digits));
  return [...new Set(ends)].map((value) => value.toLocaleString('en-US')).join(' to ');
}

/** Returns `A trial measured 0.45 to 2.2 s of reads, in interleaved slices of 64 ms.` Empty if no length is known. */
export async function durationSentence(data: Queryable, runs: readonly Run[]): Promise<string> {
  const complete = runs.filter(({ status }) => status === 'complete');
  const runIds = new Set(complete.map(({ run_id }) => run_id));
  const sliced = (await slicedRuns(data)).filter(({ run_id }) => runIds.has(run_id));
  const parts = [...groupBy(sliced, ({ kind }) => kind)].map(([kind, ofKind]) => {
    const seconds = ofKind.map((run) => run.seconds);
    const slicesMs = ofKind
      .filter((run) => run.is_interleaved)
      .map((run) => (1000 * run.seconds) / run.slices);
    const slices = slicesMs.length > 0 ? ` in interleaved slices of ${rangeOf(slicesMs, 2)} ms` : '';
    return `${rangeOf(seconds, 2)} s of ${kind}s${slices}`;
  });
  const lengths = complete.flatMap((run) => (run.workload !== SLICED_WORKLOAD && run.duration_s) || []);
  if (parts.length === 0) return lengths.length > 0 ? `Each run lasted ${rangeOf(lengths, 3)} s.` : '';
  const others = lengths.length > 0 ? `; the other runs lasted ${rangeOf(lengths, 3)} s` : '';
  return `A trial measured ${listAll(parts)}${others}.`;
}

/** Runs do not record the period. Studies got their short one together with their control, and earlier ones had the default. */
export async function cpuPeriodClause(data: Queryable, runs: readonly Run[]): Promise<string> {
  const controls = (await allRuns(data)).filter(({ fault }) => fault === CONTROL_FAULT);
  const withControl = new Set(controls.map(({ campaign }) => campaign));
  const limited = runs.filter(
    (run) => run.fault === 'cpu-limit' && run.source === 'measured' && run.runtime !== 'attached',
  );
  const inStudies = limited.filter(({ workload }) => workload === SLICED_WORKLOAD);
  if (limited.length === 0 || inStudies.some(({ campaign }) => !withControl.has(campaign))) return '';
  const periodsMs = limited.flatMap(({ workload, severity }) => {
    if (workload !== SLICED_WORKLOAD) return DEFAULT_CPU_PERIOD_MS;
    return severity ? shortPeriodMs(severity) : [];
  });
  return periodsMs.length > 0 ? `CPU limits had a period of ${listNumbers(periodsMs)} ms` : '';
}
