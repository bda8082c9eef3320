import { OK } from '../dataset/request-arrays.js';
import { type Digest, digestColumns, NumberedRows, type RunRequests, spanOf } from './core/digest.js';
import { amount, result } from './core/result.js';

const RANGES_PER_DECADE = 8;

/** The range of 1 ns. Range 0 begins at 1 ms. */
const MIN_RANGE = -6 * RANGES_PER_DECADE;

const CELLS: Digest = {
  name: 'digest_heat',
  columns: digestColumns({ time_s: 'DOUBLE', width_s: 'DOUBLE', range: 'INTEGER', operations: 'BIGINT' }),
  rowsOf: countCells,
};

export const latencyHeat = result({
  name: 'latency_heat',
  version: 1,
  row: 'a cell of a heat map: a span of time and a range of latency in which requests succeeded',
  key: ['time_s', 'from_ms'],
  large: true,
  mayMixVersions: true, // no figure compares runs in this table
  replacesRequests: true,
  columns: [
    amount('time_s', 's', 'Start of the span, from the start of the workload'),
    amount('width_s', 's', 'Length of the span: 0.5 s, or 1 s if the run is longer than 40 s'),
    amount('from_ms', 'ms', 'Lower end of the range'),
    amount('to_ms', 'ms', 'Upper end of the range. Ranges have the same width on a logarithmic axis'),
    { name: 'operations', type: 'BIGINT', about: 'Number of requests', minimum: 1 },
  ],
  digests: [CELLS],
  perRun: `SELECT *, 10 ** (range / ${RANGES_PER_DECADE}.0) AS from_ms, 10 ** ((range + 1) / ${RANGES_PER_DECADE}.0) AS to_ms FROM digest_heat`,
});

/** The rows in the dataset's file. A query of `latency_heat` also computes those of the other runs, from all their requests. */
export const STORED_HEAT = 'stored_latency_heat';

function countCells({ kinds, duration_s }: RunRequests): object[] {
  const width_s = duration_s > 40 ? 1 : 0.5;
  const spans = new NumberedRows((span) => ({ time_s: span * width_s, counts: [] as number[] }));
  for (const { length, outcome, due, done } of kinds) {
    for (let i = 0; i < length; i++) {
      if (outcome[i] !== OK || Number.isNaN(done[i])) continue;
      const { counts } = spans.get(spanOf(done[i]!, width_s * 1e9));
      const index =
        Math.floor(Math.log10(Math.max(done[i]! - due[i]!, 1) / 1e6) * RANGES_PER_DECADE) - MIN_RANGE;
      counts[index] = (counts[index] ?? 0) + 1;
    }
  }
  return spans
    .all()
    .filter(({ time_s }) => time_s >= 0 && time_s < duration_s)
    .flatMap(({ time_s, counts }) =>
      counts.flatMap((operations, index) => ({ time_s, width_s, range: index + MIN_RANGE, operations })),
    );
}
