import { UserError } from '../common/errors.js';
import { findName, normalizeText } from '../common/read-table.js';
import { NOT_KNOWN, type Row } from '../dataset/schema.js';
import { DATABASES } from '../vocabulary/databases.js';
import { kindLabelledToday } from '../vocabulary/fault-labels.js';
import { FAULT_KINDS, NO_FAULT } from '../vocabulary/faults.js';
import type { FinalZeros } from '../vocabulary/recovery.js';
import { asOneTime, type StatedTimes, statedTimes } from './stated-time.js';

/** What a user tells about runs that have no capture. A row of the mapping takes its place, but for `database`, `duration` and `workers`. */
export interface RunOptions {
  /** The system under the load, such as `MySQL 8`. Default: unknown. */
  database?: string;
  /** Runs of one scenario are its trials. Default: the name of the run. */
  scenario?: string;
  /** One of this project's kinds of fault, or any text. Default: none. */
  fault?: string;
  /** The role of the node that the fault hit. */
  role?: 'leader' | 'follower';
  /** When the fault came: seconds after the start of the load, a time of day, an ISO time, or Unix time in seconds. A list for several faults. */
  injectAt?: number | string | readonly (number | string)[];
  /** When the fault went, in the same forms. Default: never. */
  liftAt?: RunOptions['injectAt'];
  /** The planned duration of the load, in seconds. Default: until its last request. */
  duration?: number;
  /** What the zeros mean with which a time series ends, unless they begin with its fault. Default: the import asks. */
  finalZeros?: FinalZeros;
  /** The number of clients. Default: as many as the log names. */
  workers?: number;
}

/** Columns of the table `runs`, and the times of the fault, which become columns once the start of the load is known. */
export type StatedRun = Partial<Row<'runs'>> & {
  stated?: StatedTimes;
  /** For totals: further columns, and options of the load tool. They may tell settings apart. */
  facts?: Readonly<Record<string, string>>;
  /** The facts that are settings for certain. Another may be a result, or describe the fault. */
  knownSettings?: readonly string[];
  /** For totals: what tells the fault from others of its kind, such as the level `high`. */
  faultDetails?: string;
};

/** Returns what holds for all runs without a capture, and what holds for those of them that no mapping describes. */
export function settingsOfOptions(options: RunOptions): { shared: StatedRun; unmapped: StatedRun } {
  const { database, scenario, fault, role, injectAt, liftAt, duration, workers } = options;
  if (duration !== undefined && !(duration > 0 && Number.isFinite(duration)))
    throw new UserError(`--duration: expected seconds above 0, received ${duration}`);
  if (workers !== undefined && !(workers > 0 && Number.isInteger(workers)))
    throw new UserError(`--workers: expected a whole number above 0, received ${workers}`);
  const stated = timesOfOptions(options);
  const isDescribed = [scenario, fault, role, injectAt, liftAt].some((value) => value !== undefined);
  return {
    shared: {
      ...(database?.trim() && { database: databaseName(database) }),
      ...(duration && { duration_s: duration }),
      ...(workers && { workers }),
    },
    unmapped: {
      ...(scenario?.trim() && { scenario: normalizeText(scenario) }),
      ...(isDescribed && faultSettings(fault, role, stated)),
    },
  };
}

function timesOfOptions({ injectAt, liftAt }: RunOptions): StatedTimes {
  const inject = injectAt === undefined ? undefined : statedTimes(injectAt, '--inject-at');
  const lift = liftAt === undefined ? undefined : statedTimes(liftAt, '--lift-at');
  const one = { inject: asOneTime(injectAt, '--inject-at'), lift: asOneTime(liftAt, '--lift-at') };
  if (!inject || !one.inject || (lift && !one.lift)) return { inject, lift };
  const hasDecimalLift = lift?.length === 1 && String(liftAt).includes(',');
  const hasComma = String(injectAt).includes(',');
  if (inject.length === 1 || !hasLiftForEach({ inject, lift }) || (hasComma && hasDecimalLift)) return one;
  return { inject, lift, asOneFault: { ...one, hasComma } };
}

/** The last fault may lack its lift, and so may all. */
const hasLiftForEach = ({ inject = [], lift }: StatedTimes): boolean =>
  !lift || lift.length === inject.length || lift.length === inject.length - 1;

export function databaseName(text: string): string {
  return findName(Object.keys(DATABASES), text) ?? normalizeText(text);
}

/** A fault that this project does not know keeps its name. @throws UserError if the times do not fit the fault */
export function faultSettings(
  name: string | undefined,
  role: Row<'runs'>['target_role'] | undefined,
  stated: StatedTimes,
): StatedRun & { fault: string } {
  const text =
    normalizeText(name ?? '') || (stated.inject || (role && role !== 'none') ? NOT_KNOWN : NO_FAULT);
  const fault = findName([NO_FAULT, ...FAULT_KINDS], text) ?? kindLabelledToday(text) ?? text;
  if (stated.lift && !stated.inject)
    throw new UserError(
      `${stated.lift[0]!.place}: tells when the fault went, but not when it came: give both times`,
    );
  const [injects, lifts] = [stated.inject?.length ?? 0, stated.lift?.length];
  if (!hasLiftForEach(stated))
    throw new UserError(
      `${stated.lift![0]!.place}: expected as many times as there are faults, ${injects}, received ${lifts}. Only the last fault may lack its time`,
    );
  if (stated.inject && fault === NO_FAULT)
    throw new UserError(
      `${stated.inject[0]!.place}: a run without a fault has no such time: name the fault, or leave the time out`,
    );
  return { fault, target_role: role ?? (fault === NO_FAULT ? 'none' : NOT_KNOWN), stated };
}
