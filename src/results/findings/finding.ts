// What a dataset shows, as data. `src/format/findings/` words it.

import type { Configuration } from '../derived/configurations.js';
import type { Impact, RunImpact } from '../derived/impacts.js';
import type { NamedConfiguration } from '../performance/attempted.js';
import type { Role } from '../performance/order.js';
import type { PeakComparison } from '../performance/peaks.js';
import type { RatioEstimate } from '../performance/ratio.js';
import type { StatedMeasure, StatedOutages } from '../performance/stated-outages.js';
import type { ConfigurationSummary } from '../performance/summaries.js';
import type { Metric } from '../performance/table.js';
import type { SeriesSummaryRow } from '../series/summary-table.js';

/** A system, its load, and a fault with its level and role. A run that no table counts has no names. */
export type Subject = Configuration & Partial<Omit<NamedConfiguration, 'rows'>>;

export type Finding = (HarmedRuns | FailedRequests | Slowdown | LongestOutage) & {
  /** Where the harm was worst. */
  configuration: Subject;
  /** The figures that can show it, the best first. */
  figures: string[];
};

/** In `hit` of `runs` runs, something went wrong. */
export interface Tally {
  hit: number;
  runs: number;
}

export interface HarmedRuns {
  type: 'inconsistent' | 'lost-writes' | 'failed-runs' | 'no-recovery';
  total: Tally;
  /** Of the finding's configuration. */
  worst: Tally;
  /** Of the runs that were hit, and have requests. */
  impacts: RunImpact[];
  /** The one of these with the longest outage, in the finding's configuration. */
  longest: RunImpact | undefined;
}

export interface FailedRequests {
  type: 'failed-requests';
  summary: ConfigurationSummary;
  /** How many configurations have failures to report. */
  among: number;
}

/** A ratio that is evidence of what a fault costs. */
export interface Effect {
  configuration: ConfigurationSummary;
  /** `served` is the fraction of an open loop's requests that were served while they were offered. */
  metric: Metric | 'served';
  ratio: RatioEstimate;
  /** Set if the ratio compares the peaks of two load curves. */
  peaks?: PeakComparison;
}

export interface Slowdown {
  type: 'slowdown';
  role: Role;
  worst: Effect;
  /** The same fault and load in the other systems, the worst first. */
  peers: Effect[];
  /** A rise in latency that is far worse than the loss of throughput. */
  further?: Effect;
  /** How many faults and levels were tried on the role. */
  among: number;
}

/** Measured from requests, stated as a number, or seen in a time series. */
export type Outage = { configuration: Subject; seconds: number; unrecovered: number } & (
  | { impact: Impact }
  | { stated: StatedOutages; measure: StatedMeasure }
  | { series: SeriesSummaryRow }
);

export interface LongestOutage {
  type: 'outage';
  worst: Outage;
  peers: Outage[];
  /** How many configurations, or time series, were compared. */
  among: number;
  /** Whether trials that did not recover may have had a longer one. */
  omitsTrials: boolean;
}
