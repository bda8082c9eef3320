import type { Row } from '../../dataset/schema.js';
import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import type { RunSettings } from '../told-run.js';

/** What a run achieved with one kind of request. */
export type Total = Omit<Row<'run_totals'>, 'run_id'>;
export type Kind = Total['kind'];

/** A run of which only totals are known: a row of a table, or the summary of a load tool. */
export interface TotalsRun {
  /** Tells it from the other runs of its file. */
  runName?: string;
  /** The load tool whose summary it is. */
  tool?: string;
  /** Empty if the tool ended before its summary. */
  totals: Total[];
  /** What its file tells. `fault` is missing if the file does not tell that. */
  settings: RunSettings;
  /** Whether it only filled the store. */
  isLoadPhase?: boolean;
}

export const NOT_MEASURED: Total = {
  kind: ANY_REQUEST,
  seconds: null,
  throughput_per_s: null,
  failed_per_s: null,
  mean_ms: null,
  p50_ms: null,
  p99_ms: null,
  note: null,
};

const KIND_WORDS: readonly (readonly [Kind, RegExp])[] = [
  ['read', /^(batch_)?(read|get|select|scan|range)s?$/i],
  ['write', /^(batch_)?(write|update|insert|put|set|delete)s?$/i],
  [ANY_REQUEST, /^(request|totals?|overall|all)$/i],
];

export function kindNamed(word: string): Kind | undefined {
  return KIND_WORDS.find(([, words]) => words.test(word))?.[0];
}

/** Leaves out the total of all requests if reads and writes have their own rates and latencies, so that no request counts twice. */
export function withoutSum(totals: readonly Total[]): Total[] {
  const sum = totals.find(({ kind }) => kind === ANY_REQUEST);
  const parts = totals.filter((one) => one !== sum);
  if (!sum) return parts;
  const hasRate = (one: Total) => one.throughput_per_s !== null;
  const hasLatency = (one: Total) => (one.mean_ms ?? one.p50_ms ?? one.p99_ms) !== null;
  const tellsMore = [hasRate, hasLatency].some((has) => has(sum) && !parts.some(has));
  if (tellsMore || parts.length === 0) return [...totals];
  if (sum.failed_per_s === 0) return parts.map((one) => ({ ...one, failed_per_s: 0 }));
  const hidesFailures = sum.failed_per_s !== null && parts.every((one) => one.failed_per_s === null);
  const note = 'some reads or writes failed';
  return hidesFailures ? parts.map((one) => ({ ...one, note: one.note ?? note })) : parts;
}
