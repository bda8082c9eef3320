import type { Row } from '../dataset/schema.js';
import { isOwnLoad } from '../results/core/run-filters.js';
import { IMPACT_MEASURES } from '../results/derived/estimates.js';
import type { RunImpact } from '../results/derived/impacts.js';
import { COUNT, SECONDS, SHORT_SECONDS, type Unit } from './units.js';

export const NOT_MEASURED = 'not measured';

/** A row of the table `impact`, or a part of one. */
export type RunValues = Partial<RunImpact>;

/** What decides why a run lacks a value. */
export type Circumstances = Pick<Row<'runs'>, 'source' | 'workload'> & { readonly leaderless?: boolean };

export interface Missing {
  /** Stands in place of the value. */
  readonly text: string;
  /** Follows “because”. */
  readonly why: string;
  /** What a user can do to get the value. */
  readonly advice?: string;
  /** Whether many runs of this kind lack the value. A table of different runs leaves their cells empty. */
  readonly isUsual?: boolean;
}

export interface ImpactMetric {
  readonly label: string;
  /** The label after the number 1, for a count. */
  readonly singular?: string;
  /** Stands above a column, if the label is too long. */
  readonly heading?: string;
  readonly unit: Unit;
  /** Tells a value in a sentence, if that reads better than the value with its label. */
  phrase?(text: string, value: number): string;
  /** When the value of a run is only a lower bound, and why. */
  readonly bound?: { holdsFor(run: RunValues): boolean; readonly why: string };
  missing(run: Circumstances): Missing;
  /** Whether it only details another measure. Then only the table of all runs has a place for it. */
  readonly isDetail?: boolean;
}

/** A new column of the table `impact` does not compile until it is declared here. */
export type MeasureName = Exclude<keyof RunImpact, 'run_id' | 'definition' | Qualifier>;

/** These columns only say more of a measure: how deep a disruption was, how it ended, what the return of a node added, and whether a number can be trusted. */
type Qualifier =
  | `${'reads' | 'writes' | 'requests'}_hit`
  | 'back_s'
  | 'recovered'
  | 'until_lift'
  | 'healthy_before'
  | 'abandoned_writes'
  | 'ending'
  | `share_${'before' | 'after'}`
  | `latency_${'before' | 'after'}_ms`
  | `return_${'disruption_s' | 'downtime_s' | 'ending'}`;

const UNTIL_BACK = {
  holdsFor: ({ recovered }: RunValues) => recovered === false,
  why: 'ended before service recovered',
};

const withoutRequests = (): Missing => ({
  text: NOT_MEASURED,
  why: 'the dataset has no requests of this run',
  isUsual: true,
});

const withoutKeys = (run: Circumstances): Missing => ({
  text: NOT_MEASURED,
  why: 'the dataset has no keys of this run',
  isUsual: !isOwnLoad(run),
});

const DECLARED = {
  disruption_s: { label: 'outage', unit: SHORT_SECONDS, bound: UNTIL_BACK, missing: withoutRequests },
  downtime_s: {
    label: 'downtime',
    unit: SECONDS,
    bound: UNTIL_BACK,
    missing: (run) => ({
      text: NOT_MEASURED,
      why: 'the dataset does not record when the requests of this run were due',
      advice: 'if your load keeps a schedule, say when requests were due: --columns due=NAME',
      isUsual: !isOwnLoad(run),
    }),
  },
  longest_gap_s: {
    label: 'longest time without a response',
    heading: 'longest without a response',
    unit: SHORT_SECONDS,
    phrase: (text) => `no response for ${text}`,
    bound: UNTIL_BACK,
    missing: withoutRequests,
  },
  longest_down_s: {
    label: 'longest time without reads or writes',
    unit: SHORT_SECONDS,
    bound: UNTIL_BACK,
    missing: withoutRequests,
    isDetail: true,
  },
  failover_s: {
    label: 'failover time',
    unit: SECONDS,
    missing: ({ leaderless, source }) => {
      if (leaderless)
        return { text: NOT_MEASURED, why: 'the system has no leader, or its stack does not name it' };
      if (source === 'imported') return { text: NOT_MEASURED, why: 'the leader was not monitored' };
      return { text: 'no new leader', why: 'no other node became the leader', isUsual: true };
    },
  },
  lost_writes: {
    label: 'lost writes',
    singular: 'lost write',
    unit: COUNT,
    phrase: (text, n) => `${text} ${n === 1 ? 'write' : 'writes'} lost`,
    bound: {
      holdsFor: (run) => run.unverified_writes! > 0 || (run.lost_writes! > 0 && run.abandoned_writes! > 0),
      why: 'has writes that no later read could check, or whose late acknowledgement was not recorded',
    },
    missing: withoutKeys,
  },
  verified_writes: { label: 'verified writes', unit: COUNT, missing: withoutKeys, isDetail: true },
  unverified_writes: { label: 'unverified writes', unit: COUNT, missing: withoutKeys, isDetail: true },
  unreadable_writes: {
    label: 'unreadable writes',
    singular: 'unreadable write',
    unit: COUNT,
    missing: withoutKeys,
    isDetail: true,
  },
  failed: {
    label: 'failed requests',
    singular: 'failed request',
    unit: COUNT,
    phrase: (text, n) => `${text} ${n === 1 ? 'request' : 'requests'} did not succeed`,
    missing: withoutRequests,
  },
  in_doubt: {
    label: 'writes in doubt',
    unit: COUNT,
    missing: () => ({ text: NOT_MEASURED, why: 'it is not known which requests were writes', isUsual: true }),
    isDetail: true,
  },
} satisfies Record<MeasureName, ImpactMetric>;

/** How each column of the table `impact` is told, in the order in which outputs list them. */
export const MEASURES: Readonly<Record<MeasureName, ImpactMetric>> = DECLARED;

export const MEASURE_NAMES = Object.keys(MEASURES) as MeasureName[];

export const TIMES = MEASURE_NAMES.filter((name) => MEASURES[name].unit !== COUNT);
/** The times that have a mean over trials. */
export const ESTIMATED_TIMES = TIMES.filter((name) => IMPACT_MEASURES.some((one) => one === name));
export const COUNTS = MEASURE_NAMES.filter((name) => MEASURES[name].unit === COUNT);

/** Returns the heading of a column whose cells have their unit. */
export function headingOf(name: MeasureName): string {
  return MEASURES[name].heading ?? MEASURES[name].label;
}

/** Returns the heading of a column whose cells lack their unit: `downtime, s`. */
export function headingWithUnit(name: MeasureName): string {
  return [headingOf(name), MEASURES[name].unit.symbol].filter(Boolean).join(', ');
}

/** Returns what stands for a missing value in a table of different runs. Null leaves the cell empty. */
export function missingCell(name: MeasureName, run: Circumstances): string | null {
  const { text, isUsual } = MEASURES[name].missing(run);
  return isUsual ? null : text;
}
