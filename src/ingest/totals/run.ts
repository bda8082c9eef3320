import type { Row } from '../../dataset/schema.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import { NO_PERCENTILES, USUAL_LATENCIES } from '../../vocabulary/percentiles.js';
import type { ColumnUse } from '../column-use.js';
import type { Series } from '../series/run.js';
import type { StatedRun } from '../stated-run.js';

/** What a run achieved with one kind of request. */
export type Total = Omit<Row<'run_totals'>, 'run_id'>;
export type StatedOutage = Omit<Row<'stated_outages'>, 'run_id'>;
export type TotalKind = Total['kind'];

/** A number in a user's table that is neither a parameter nor a standard result, such as `cpu_pct`. */
export interface FurtherResult {
  kind: TotalKind;
  name: string;
  value: number;
}

/** A run of which no single requests are known: a row of a table, a time series, or the summary of a load tool. */
export interface TotalsRun {
  /** Tells it from the other runs of its file. */
  runName?: string;
  /** The load tool whose summary it is. */
  tool?: string;
  /** Empty if the run failed, or if they follow from its series. */
  totals: Total[];
  furtherResults?: FurtherResult[];
  series?: Series;
  outage?: StatedOutage;
  /** What its file tells. `fault` is missing if the file does not tell that. */
  settings: StatedRun;
  /** Set if a column says that the fault changes within its series. Only a stated time for each fault settles that. */
  faultQuestion?: { error: Error; faultCount: number };
  /** Why it has no totals, or none for one operation type. */
  failure?: string;
  /** The number in its column of trials. */
  trial?: number;
  /** The cell that numbers or names it among the trials of its configuration. */
  trialName?: string;
  /** Its cells in the columns that may be parameters or results. The leading ones stand before the results. */
  extras?: Record<'leading' | 'trailing', Readonly<Record<string, string>>>;
  /** Whether it is a row of a table in which no column numbers or names the trials. */
  isUnnumbered?: boolean;
  /** Whether it had a target rate, which its file does not state. */
  lacksRate?: boolean;
  /** What the user should know about how its file was read. */
  notes?: string[];
  /** Whether it only filled the store. */
  isLoadPhase?: boolean;
}

export interface TableContent {
  runs: TotalsRun[];
  notes: string[];
  columns?: ColumnUse;
}

export interface TotalsFile extends TableContent {
  path: string;
  /** The folder from which the names of its runs count. */
  root: string;
}

export const NOT_MEASURED: Total = {
  kind: ANY_REQUEST,
  seconds: null,
  throughput_per_s: null,
  failed_per_s: null,
  mean_ms: null,
  ...NO_PERCENTILES,
  note: null,
};

const KIND_WORDS: readonly (readonly [TotalKind, RegExp])[] = [
  ['read', /^(batch_)?(read|get|select|scan|range)s?$/i],
  ['write', /^(batch_)?(write|update|insert|put|set|delete)s?$/i],
  [ANY_REQUEST, /^(request|totals?|overall|all)$/i],
];

export function kindNamed(word: string): TotalKind | undefined {
  return KIND_WORDS.find(([, words]) => words.test(word))?.[0];
}

/** Rates that differ by less than this only differ in their rounding, or in where their time began. */
export const RATE_TOLERANCE = 0.05;

/** Whether the reads and writes of a run add up to its overall throughput, if it has one. */
export function addsUp(totals: readonly Total[]): boolean {
  const overall = totals.find(({ kind }) => kind === ANY_REQUEST)?.throughput_per_s ?? null;
  const rates = totals.flatMap(({ kind, throughput_per_s }) =>
    kind === ANY_REQUEST ? [] : (throughput_per_s ?? []),
  );
  return (
    overall === null ||
    Math.abs(rates.reduce((sum, rate) => sum + rate, 0) - overall) <= RATE_TOLERANCE * overall
  );
}

/** Whether the total of all requests only repeats those of the reads and writes. */
export function isSumRedundant(totals: readonly Total[]): boolean {
  const sum = totals.find(({ kind }) => kind === ANY_REQUEST);
  const parts = totals.filter((total) => total !== sum);
  const metrics = ['throughput_per_s', ...USUAL_LATENCIES] as const;
  return (
    !sum ||
    (addsUp(totals) &&
      metrics.every((metric) => sum[metric] === null || parts.some((part) => part[metric] !== null)))
  );
}

/** Leaves out the total of all requests, so that no request counts twice. */
export function withoutSum(totals: readonly Total[]): Total[] {
  const sum = totals.find(({ kind }) => kind === ANY_REQUEST);
  const parts = totals.filter((total) => total !== sum);
  if (!sum) return parts;
  if (sum.failed_per_s === 0) return parts.map((one) => ({ ...one, failed_per_s: 0 }));
  const hidesFailures = sum.failed_per_s !== null && parts.every((one) => one.failed_per_s === null);
  const note = 'some reads or writes failed';
  return hidesFailures ? parts.map((one) => ({ ...one, note: one.note ?? note })) : parts;
}

/** An infinite time means that service did not recover. Undefined if neither time is stated. */
export function statedOutage(outageS: number | null, failoverS: number | null): StatedOutage | undefined {
  if ((outageS ?? failoverS) === null) return undefined;
  const finite = (seconds: number | null) => (seconds === Infinity ? null : seconds);
  return {
    outage_s: finite(outageS),
    failover_s: finite(failoverS),
    recovered: [outageS, failoverS].includes(Infinity) ? false : null,
  };
}

/** Without the rounding, 719 µs would be 0.7190000000000001 ms. */
export function scale(value: number | null, factor: number): number | null {
  return value === null || factor === 1 ? value : Number((value * factor).toPrecision(14));
}
