import { double, integer } from '../dataset/schema.js';
import { result } from './core/result.js';
import { OUTAGE } from './outage/outage.js';

/** When each part of an outage was. Its version must rise whenever the rules of `impact.disruption_s` change. */
export const outageIntervals = result({
  name: 'outage_intervals',
  version: 1,
  row: 'a part of the outage that impact.disruption_s adds up. Times count from the start of the workload',
  key: ['part'],
  mayMixVersions: true, // no figure compares runs in this table
  columns: [
    integer('part', 'Its number within the run', { minimum: 1 }),
    double('from_s', 'Start of the part', { unit: 's' }),
    double('to_s', 'End of the part', { unit: 's' }),
    double('fault_s', 'Time of the first fault; 0 without one', { unit: 's' }),
  ],
  digests: [OUTAGE],
  perRun: `
    SELECT run_id, generate_subscripts(intervals, 1) AS part, unnest(intervals, recursive := true),
      coalesce((fault_ns - start_ns)::DOUBLE, 0) / 1e9 AS fault_s
    FROM digest_disruption JOIN load_times USING (run_id)`,
});
