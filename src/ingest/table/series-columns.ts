// Chooses among the columns of a time series that measure the same thing.

import { groupBy } from '../../common/group.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { meaningOf } from '../series/headings.js';
import { RATE_TOLERANCE } from '../totals/run.js';
import { isLatency } from './measures.js';
import type { MeasureColumn } from './roles.js';

export const isThroughput = ({ role }: MeasureColumn): boolean =>
  /^(throughput|count|cumulative|attempted)$/.test(role);

const standardName = (measure: MeasureColumn): string => {
  if (isLatency(measure)) return `${measure.role}_ms`;
  return isThroughput(measure) ? 'throughput_per_s' : 'failed_per_s';
};

/** The columns of one series and operation type, by their standard names. The throughput is the first. */
export type SeriesColumns = Map<string, MeasureColumn>;

export function seriesColumnsOf(found: readonly MeasureColumn[]): SeriesColumns[] {
  const told = found.filter(({ isTold }) => isTold);
  const measures = withLabels(found).filter(
    (measure) =>
      !/^(seconds|outage_s|failover_s)$/.test(measure.role) &&
      (measure.isTold || !told.some((other) => replaces(other, measure))),
  );
  const all = measures.filter(isThroughput);
  const hasOverall = all.some(({ label, isTold }) => !label && !isTold);
  const throughputs = [...groupBy(all, ({ label }) => label)]
    .filter(([label]) => !hasOverall || !label)
    .flatMap(([, columns]) => withoutDoubleCounts(columns, measures));
  const isAlone = throughputs.length === 1;
  return throughputs.map((throughput) => {
    const companions = measures
      .filter((other) => !isThroughput(other) && (other.unit || !isLatency(other)))
      .filter(({ label, isTold }) => label === throughput.label || (isAlone && (!label || isTold)))
      .filter(({ kind }) => kind === throughput.kind || (isAlone && kind === ANY_REQUEST));
    const byName = groupBy([throughput, ...companions], standardName);
    return new Map([...byName].map(([name, [first = throughput]]) => [name, first]));
  });
}

/** Naming the latency of one operation type says nothing of the other latencies. */
function replaces(told: MeasureColumn, found: MeasureColumn): boolean {
  if (standardName(told) !== standardName(found)) return false;
  return !isLatency(told) || told.kind === ANY_REQUEST || told.kind === found.kind;
}

/** Several columns that the user gives one role are several series, unless they are the reads and the writes. */
function withLabels(measures: readonly MeasureColumn[]): MeasureColumn[] {
  return measures.map((measure) => {
    const same = measures.filter(({ isTold, role }) => isTold && role === measure.role);
    const areDistinct =
      new Set(same.map((other) => `${other.label ?? ''} ${other.kind}`)).size === same.length;
    const label =
      measure.isTold && !areDistinct ? measure.column.heading.replace(/^\d+$/, 'column_$&') : measure.label;
    return { ...measure, label: label ?? '' };
  });
}

/** Keeps the reads and writes if they add up and no other column is about all requests. Otherwise keeps the overall throughput. */
function withoutDoubleCounts(
  columns: readonly MeasureColumn[],
  all: readonly MeasureColumn[],
): MeasureColumn[] {
  const rank = ({ column: { heading }, role, mayBeCount }: MeasureColumn): number =>
    8 * Number(role === 'cumulative' || /total|^rate$/i.test(heading)) +
    4 * Number(!meaningOf(heading)?.isOfSuccesses) +
    2 * Number(role !== 'throughput' || mayBeCount === true) +
    Number(/avg|mean/i.test(heading));
  const best = [...groupBy(columns, ({ kind }) => kind).values()].flatMap((same) =>
    same.toSorted((a, b) => rank(a) - rank(b)).slice(0, 1),
  );
  const overall = best.find(({ kind }) => kind === ANY_REQUEST);
  const parts = best.filter((column) => column !== overall);
  if (!overall || parts.length === 0) return best;
  const sumOf = (some: readonly MeasureColumn[]) =>
    some.flatMap(({ column }) => column.cells).reduce((sum, cell) => sum + (Number(cell) || 0), 0);
  const addsUp = Math.abs(sumOf(parts) / sumOf([overall]) - 1) <= RATE_TOLERANCE;
  const isNeeded = all.some((other) => !isThroughput(other) && other.kind === ANY_REQUEST);
  return addsUp && !isNeeded ? parts : [overall];
}
