import { hasLag, OK, type RequestArrays } from '../dataset/request-arrays.js';
import { double, varchar } from '../dataset/schema.js';
import { type Digest, digestColumns, type RunRequests } from './core/digest.js';
import { percentilesOf } from './core/percentiles.js';
import { count, kind, nanoseconds, result } from './core/result.js';

/** The percentiles in the curves of figures, as shares from 0 to 0.9999. They are evenly spaced in log(1 - share). */
export const CURVE_SHARES: readonly number[] = Array.from({ length: 41 }, (_, i) => 1 - 10 ** (-i / 10));

/** The usual percentiles, as shares: 0 is the shortest latency, and 1 the longest. */
export const NAMED_SHARES: readonly number[] = [
  0, 0.01, 0.05, 0.1, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 0.995, 0.999, 0.9999, 1,
];

/** The percentiles that `npm run summary` prints, as shares. */
export const SUMMARY_SHARES: readonly number[] = [0.5, 0.9, 0.99, 0.999, 1];

export const STORED_SHARES = [...new Set([...CURVE_SHARES, ...NAMED_SHARES])].sort((a, b) => a - b);

const PERCENTILES: Digest = {
  name: 'digest_latencies',
  columns: digestColumns({
    part: 'VARCHAR',
    kind: 'VARCHAR',
    share: 'DOUBLE',
    since_due_ns: 'BIGINT',
    since_sent_ns: 'BIGINT',
    n: 'BIGINT',
  }),
  rowsOf: (run) => run.kinds.flatMap((requests) => percentileRows(run, requests)),
};

export const latencies = result({
  name: 'latencies',
  version: 1,
  row: 'a percentile of latency of the successful reads, or writes, in a part of a run',
  key: ['part', 'kind', 'share'],
  large: true,
  columns: [
    varchar(
      'part',
      'before: requests that ended before the fault; during: those under way during the fault; after: those due after its lift; all: all requests. A run without a fault only has the parts before and all',
      { oneOf: ['all', 'before', 'during', 'after'] },
    ),
    kind,
    double('share', 'Fraction of the requests up to this percentile, such as 0.99 (nearest rank)', {
      minimum: 0,
    }),
    nanoseconds('since_due_ns?', 'Latency from when a request was due'),
    nanoseconds('since_sent_ns?', 'Latency from when a request was first sent; null for the 2022 benchmark'),
    count('n?', 'Number of successful requests'),
  ],
  digests: [PERCENTILES],
  perRun: 'FROM digest_latencies',
});

const PARTS = ['before', 'during', 'after', 'all'] as const;

function percentileRows(run: RunRequests, requests: RequestArrays): object[] {
  const due = percentilesOfParts(run, requests, requests.due);
  // arrivals is null for the 2022 benchmark, which does not record when a request was sent
  const sent =
    run.arrivals === null
      ? undefined
      : hasLag(requests)
        ? percentilesOfParts(run, requests, requests.sent)
        : due;
  return due.flatMap(({ n, values }, part) =>
    STORED_SHARES.filter(() => n > 0).map((share, i) => ({
      part: PARTS[part],
      kind: requests.kind,
      share,
      since_due_ns: values[i],
      since_sent_ns: sent?.[part]?.values[i],
      n,
    })),
  );
}

/** Returns the percentiles of the time from `since` until the success, for each of `PARTS`. */
function percentilesOfParts(
  { faultNs, liftNs, scratch }: RunRequests,
  { length, outcome, due, done }: RequestArrays,
  since: Float64Array,
) {
  const [fromNs, toNs] = [faultNs ?? Infinity, liftNs ?? Infinity];
  let end = 0;
  const parts = [0, 1, 2].map((part) => {
    const start = end;
    let next = start;
    const isEmpty = part > 0 && faultNs === null;
    for (let i = 0; i < length && !isEmpty; i++) {
      if (outcome[i] !== OK || part !== (done[i]! < fromNs ? 0 : due[i]! < toNs ? 1 : 2)) continue;
      const waitNs = done[i]! - since[i]!;
      if (!Number.isNaN(waitNs)) scratch[next++] = waitNs;
    }
    end = next;
    return { n: end - start, values: percentilesOf(scratch.subarray(start, end), STORED_SHARES) };
  });
  const all = parts.find(({ n }) => n === end);
  return [...parts, all ?? { n: end, values: percentilesOf(scratch.subarray(0, end), STORED_SHARES) }];
}
