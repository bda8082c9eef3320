// What a dataset shows, as data. `src/format/findings/` words it.

import type { Configuration } from '../derived/configurations.js';
import type { RunImpact } from '../derived/impacts.js';
import type { NamedConfiguration } from '../performance/attempted.js';
import type { Role } from '../performance/order.js';
import type { PeakComparison } from '../performance/peaks.js';
import type { RatioEstimate } from '../performance/ratio.js';
import type { StatedMeasure } from '../performance/stated-outages.js';
import type { ConfigurationSummary } from '../performance/summaries.js';
import type { Metric } from '../performance/table.js';
import type { RunDrop } from '../runs/run-drops.js';
import type { RunOutage } from '../runs/run-outages.js';

/** A system, its load, and a fault with its level and role. A run that no table counts has no names. */
export type Subject = Configuration & Partial<Omit<NamedConfiguration, 'rows'>>;

export type Finding = (HarmedRuns | FailedRequests | Slowdown | LongestOutage | WorstDrop) & {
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
  /** Of the runs that were hit in the finding's configuration. */
  longest: RunOutage | undefined;
  /** Whether other runs could not show this harm. */
  omitsRuns: boolean;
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
  /** The worst ratio of each other system, the worst first. */
  peers: Effect[];
  /** A rise in latency that is far worse than the loss of throughput. */
  further?: Effect;
  /** How many faults and levels on the role have a ratio. */
  among: number;
  /** Those that have none, and so may be worse. */
  unrated: ConfigurationSummary[];
}

/** The mean of a configuration's trials that recovered. */
export interface Outage {
  configuration: Subject;
  /** The failover time stands in where no outage is stated. */
  measure: StatedMeasure;
  seconds: number;
  medianS: number | undefined;
  runs: RunOutage[];
  unrecovered: number;
  endsWithLift?: boolean;
}

export interface LongestOutage {
  type: 'outage';
  worst: Outage;
  peers: Outage[];
  /** How many configurations were compared. */
  among: number;
  /** Whether trials that did not recover may have had a longer one. */
  omitsTrials: boolean;
}

export interface WorstDrop {
  type: 'drop';
  drop: RunDrop;
  /** How many runs had one. */
  among: number;
  /** Of a data rate. */
  unit: string | null | undefined;
}
