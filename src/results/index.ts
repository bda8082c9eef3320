import { errors } from './errors.js';
import { impact } from './impact.js';
import { latencies } from './latencies.js';
import { latencyHeat } from './latency-heat.js';
import { nodeUsage } from './node-usage.js';
import { outageIntervals } from './outage-intervals.js';
import { recovery } from './recovery.js';
import { seconds } from './seconds.js';
import { serviceLevels } from './service-levels.js';
import { timelines } from './timelines.js';

/** Every result that a dataset stores, by the name of its view. A result may use those before it. */
export const RESULTS = {
  errors,
  latencies,
  latency_heat: latencyHeat,
  node_usage: nodeUsage,
  recovery,
  seconds,
  service_levels: serviceLevels,
  timelines,
  impact,
  outage_intervals: outageIntervals,
} as const;
