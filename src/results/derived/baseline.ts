import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { SETUP_COLUMNS } from '../core/run-filters.js';
import type { Configuration } from './configurations.js';

const SHARED_COLUMNS = SETUP_COLUMNS.filter((name) => name !== 'client_settings');
const FAULT_COLUMNS = ['scenario', 'fault', 'target_role', 'inject_at_s', 'lift_at_s'] as const;

/** Returns `one` and all configurations that can be compared with `one`. Faults and client settings may differ. */
export function comparableWith<T extends Configuration>(one: Configuration, all: readonly T[]): T[] {
  const columns = [...SHARED_COLUMNS, 'workers' as const];
  return all.filter((other) => columns.every((name) => other[name] === one[name]));
}

/**
 * Finds the configuration that a fault is compared with. It takes the first of these that exists:
 * 1. Its zero level: the same fault and client settings, at a severity that does nothing. A zero level itself skips this step.
 * 2. A configuration without a fault, with the same client settings.
 * 3. A configuration without a fault whose client makes the same load, even if its time-outs differ.
 * For 2 and 3, only configurations with the same `driver_role` count, unless there are none. Among imported runs, the nearest rate wins.
 */
export function baselineOf<T extends Configuration>(one: Configuration, all: readonly T[]): T | undefined {
  const candidates = comparableWith(one, all);
  const hasSameClient = (other: T) => other.client_settings === one.client_settings;
  const hasSameFault = (other: T) => FAULT_COLUMNS.every((name) => other[name] === one[name]);
  const zeroLevel = candidates.find(
    (other) => isZeroLevel(other) && hasSameClient(other) && hasSameFault(other),
  );
  if (zeroLevel && !isZeroLevel(one)) return zeroLevel;
  const healthy = candidates.filter(({ fault }) => fault === NO_FAULT);
  // the rate of an imported run is in none of its settings
  const distance = ({ offered_per_s: rate }: T) => Math.abs((rate ?? 0) - (one.offered_per_s ?? 0));
  if (one.source === 'imported') healthy.sort((a, b) => distance(a) - distance(b));
  const sameDriver = healthy.filter((other) => other.driver_role === one.driver_role);
  const baselines = sameDriver.length > 0 ? sameDriver : healthy;
  return (
    baselines.find(hasSameClient) ??
    baselines.find((other) => keyOfClientLoad(other) === keyOfClientLoad(one))
  );
}

/** Returns a key that all points of a load curve share. The points differ in the number of workers, or in the rate of an open loop. */
export function loadCurveKey(one: Configuration): string {
  const { rate: _, ...settings } = JSON.parse(one.client_settings ?? '{}');
  const workers = one.arrivals === 'open' ? one.workers : '';
  return [...SHARED_COLUMNS.map((name) => one[name]), JSON.stringify(settings), workers].join('\n');
}

/** Whether the fault is injected at a severity that does nothing, which shows the side effects of injecting it. */
export function isZeroLevel({ fault, severity }: Pick<Configuration, 'fault' | 'severity'>): boolean {
  return severity !== null && severity === faultDescription(fault)?.zeroLevelSeverity;
}

/** Returns the client's settings as a key, without the time-outs, and without `final_reads`, which only come after the workload. */
function keyOfClientLoad({ client_settings }: Configuration): string {
  const settings = Object.entries(JSON.parse(client_settings ?? '{}'));
  return JSON.stringify(settings.filter(([name]) => !/_timeout_s$|^final_reads$/.test(name)).sort());
}
