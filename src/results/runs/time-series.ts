// Throughput, failures and latency of runs over time: from their requests, or else from the table `timelines`.

import { groupBy } from '../../common/group.js';
import { literal } from '../../dataset/duck.js';
import type { Row } from '../../dataset/schema.js';
import { hasFlag } from '../../vocabulary/flags.js';
import { cached, cachedQuery, type Queryable } from '../core/query.js';
import { impactByRun } from '../derived/impacts.js';
import { type Bin, downsample, EPSILON_S, mergeBins, sumOfBins } from './bins.js';

export type TimeRange = readonly [fromS: number, toS: number];

export interface AlignedRun {
  run: Row<'runs'>;
  /** The time 0 of its series, in s from the start of its workload. */
  zeroS: number;
}

export interface RunToBin extends AlignedRun {
  /** A time without a success. No bin reaches across its ends. */
  silence?: TimeRange;
}

interface Binning extends RunToBin {
  /** The part of the range in which the workload ran. */
  range: TimeRange;
  stepS: number;
  /** The resolution at which a drop in throughput is found. It divides `stepS`. */
  fineS: number;
}

interface StoredSeries {
  run_id: string;
  requests_per_s: number;
}

const MAX_BINS = 120;
const MIN_BINS = 10;
const MIN_REQUESTS_PER_BIN = 5;
const MAX_FINE_BINS = 300_000;
/** Random arrivals leave no gap in which this many requests were to be expected. */
const MIN_MISSED_REQUESTS = 15;
const MIN_GAP_S = 0.1;
const EMPTY_BIN: Bin = { fromS: 0, toS: 0, ok: 0, failed: 0, maxMs: null };

/**
 * Returns the bins of each run, by its name. Those of the table `timelines` may reach beyond the range.
 * @param spanS the length of time for which the width of the bins is chosen
 */
export async function timeSeries(
  data: Queryable,
  runs: readonly RunToBin[],
  range: TimeRange,
  spanS = range[1] - range[0],
): Promise<Map<string, Bin[]>> {
  const stored = await storedSeries(data);
  const impacts = await impactByRun(data);
  const binnings = runs.map((aligned) => {
    const { run_id } = aligned.run;
    return binningOf(aligned, range, spanS, stored.get(run_id), impacts.get(run_id)?.longest_gap_s ?? 0);
  });
  const parts = binnings.flatMap(splitAtSilence);
  const counted = await queryBins(data, REQUEST_BINS_SQL, parts);
  const withRequests = new Set([...counted.keys()].map(({ run }) => run));
  const others = binnings.filter(({ run, silence }) => !silence && !withRequests.has(run));
  const read = await queryBins(data, STORED_BINS_SQL, others);
  const series = new Map<string, Bin[]>();
  for (const binning of binnings) {
    const { run, stepS, fineS } = binning;
    const ownParts = parts.filter((part) => part.run === run);
    const fineParts = others.includes(binning)
      ? [read.get(binning) ?? []]
      : ownParts.map((part) => withEmptyBins(counted.get(part) ?? [], part));
    const bins = fineParts.flatMap((fine) => downsample(mergeBins(fine, fineS), stepS));
    series.set(run.run_id, hasFlag(run, 'no_latency') ? bins.map((bin) => ({ ...bin, maxMs: null })) : bins);
  }
  return series;
}

/** The runs that have rows in `timelines`. */
export const storedSeries = cached(async (data): Promise<ReadonlyMap<string, StoredSeries>> => {
  const rows = await data.query<StoredSeries>(
    `SELECT run_id, round(sum(ok + errors) / sum(width_s), 6) AS requests_per_s
     FROM timelines GROUP BY run_id`,
  );
  return new Map(rows.map((row) => [row.run_id, row]));
});

function binningOf(
  { run, zeroS, silence }: RunToBin,
  [fromS, toS]: TimeRange,
  spanS: number,
  stored: StoredSeries | undefined,
  longestGapS: number,
): Binning {
  const rate = stored?.requests_per_s ?? 0;
  const clockS = hasFlag(run, 'whole_seconds') ? 1 : 0.001;
  const filledS = Math.min(MIN_REQUESTS_PER_BIN / rate, spanS / MIN_BINS);
  const stepS = roundStep(Math.max(spanS / MAX_BINS, filledS, clockS));
  const hasStall = longestGapS >= MIN_GAP_S && longestGapS * rate >= MIN_MISSED_REQUESTS;
  const wantedS = Math.max(hasStall ? Math.min(1, longestGapS / 2) : 1, clockS, spanS / MAX_FINE_BINS);
  return {
    run,
    zeroS,
    silence,
    range: [Math.max(fromS, -zeroS), Math.min(toS, run.duration_s - zeroS)],
    stepS,
    fineS: stepS / Math.ceil(stepS / wantedS),
  };
}

function splitAtSilence(binning: Binning): Binning[] {
  const [fromS, toS] = binning.range;
  const cuts = (binning.silence ?? []).filter((cutS) => cutS > fromS + EPSILON_S && cutS < toS - EPSILON_S);
  const starts = fromS < toS ? [fromS, ...cuts] : [];
  return starts.map((startS, i) => ({ ...binning, range: [startS, cuts[i] ?? toS] }));
}

/** Rounds up to a step that divides a second, or to whole seconds. */
export function roundStep(minS: number): number {
  const power = 10 ** Math.floor(Math.log10(minS));
  const factors = minS < 1 ? [1, 2, 2.5, 5] : [1, 2, 3, 5];
  return power * (factors.find((factor) => factor * power >= minS) ?? 10);
}

/** Counts as the table `timelines` does. Whole nanoseconds keep a request at the edge of a bin on one side of it. */
const REQUEST_BINS_SQL = `
  SELECT run_id, binning, bin * fine_s AS "fromS", (bin + 1) * fine_s AS "toS", (count(*) FILTER (is_ok))::DOUBLE AS ok,
    (count(*) FILTER (NOT is_ok AND reason IS DISTINCT FROM 'run_ended'))::DOUBLE AS failed, max(latency_ms) FILTER (is_ok) AS "maxMs"
  FROM (
    SELECT *, outcome = 'ok' AND done_ns IS NOT NULL AS is_ok,
      round(1e9 * (due_s - zero_s) + coalesce(done_ns - due_ns, 0)) + 0.5 AS time_ns, floor(time_ns / (1e9 * fine_s)) AS bin
    FROM requests JOIN binnings USING (run_id)
  )
  WHERE time_ns BETWEEN 1e9 * from_s AND 1e9 * to_s GROUP BY run_id, binning, bin, fine_s`;

const STORED_BINS_SQL = `
  SELECT run_id, binning, time_s - zero_s AS "fromS", "fromS" + width_s AS "toS", ok::DOUBLE AS ok, errors::DOUBLE AS failed, max_ms AS "maxMs"
  FROM timelines JOIN binnings USING (run_id) WHERE "toS" > from_s + ${EPSILON_S} AND "fromS" < to_s - ${EPSILON_S}`;

async function queryBins(
  data: Queryable,
  sql: string,
  binnings: readonly Binning[],
): Promise<Map<Binning, Bin[]>> {
  if (binnings.length === 0) return new Map();
  const values = binnings.map(({ run, zeroS, range, fineS }, index) => {
    const times = [zeroS, ...range, fineS].map((seconds) => `'${seconds}'::DOUBLE`);
    return `(${index}, ${literal(run.run_id)}, ${times.join(', ')})`;
  });
  // the list of names lets DuckDB skip the other runs as it reads
  const names = binnings.map(({ run }) => literal(run.run_id));
  const rows = await cachedQuery<Bin & { binning: number }>(
    data,
    `WITH binnings (binning, run_id, zero_s, from_s, to_s, fine_s) AS (VALUES ${values.join(', ')})
     FROM (${sql}) WHERE run_id IN (${names.join(', ')}) ORDER BY binning, "fromS"`,
  );
  const byIndex = groupBy(rows, ({ binning }) => binning);
  return new Map(
    binnings.flatMap((binning, index) => (byIndex.has(index) ? [[binning, byIndex.get(index) ?? []]] : [])),
  );
}

/** Fills the range. Its first and last bin take in what is left of a step, because a sliver would have an erratic rate. */
function withEmptyBins(counted: readonly Bin[], { range: [fromS, toS], fineS }: Binning): Bin[] {
  const first = Math.round(fromS / fineS);
  const length = Math.max(1, Math.round(toS / fineS) - first);
  const byIndex = groupBy(counted, (bin) =>
    Math.min(length - 1, Math.max(0, Math.round(bin.fromS / fineS) - first)),
  );
  return Array.from({ length }, (_, i) => ({
    ...(byIndex.get(i) ?? []).reduce(sumOfBins, EMPTY_BIN),
    fromS: i === 0 ? fromS : (first + i) * fineS,
    toS: i === length - 1 ? toS : (first + i + 1) * fineS,
  }));
}
