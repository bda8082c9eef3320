import { faultDescription, NO_FAULT } from '../../vocabulary/faults.js';
import { SETUP_COLUMNS, withoutDefaultFlush } from '../core/run-filters.js';
import type { Configuration } from './configurations.js';

const SHARED_COLUMNS = SETUP_COLUMNS.filter((name) => name !== 'client_settings');
const COMPARED_COLUMNS = ['workers', ...SHARED_COLUMNS] as const;

/**
 * Finds the configuration without a fault that a fault is compared with. It has the same client settings, or else a client that makes the
 * same load, even if its time-outs differ. Only configurations with the same `driver_role` count, unless there are none. Among imported
 * runs, the nearest rate wins.
 */
export function baselineOf<T extends Configuration>(one: Configuration, all: readonly T[]): T | undefined {
  const hasSameClient = (other: T) => other.client_settings === one.client_settings;
  const healthy = all.filter(
    (other) => other.fault === NO_FAULT && COMPARED_COLUMNS.every((name) => other[name] === one[name]),
  );
  // with --every-fault, only the runs of disk-delay have its volumes
  const node_settings = withoutDefaultFlush(one.node_settings);
  if (healthy.length === 0 && one.fault === 'disk-delay' && node_settings !== one.node_settings)
    return baselineOf({ ...one, node_settings }, all);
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

const MAX_TOKEN_DELAY_MS = 0.001;

/** Whether the toolkit injected a network delay that is far below the injector's own. */
export function isTokenDelay({ fault, severity, source }: Configuration): boolean {
  return fault === 'network-delay' && source === 'measured' && (severity ?? 1) <= MAX_TOKEN_DELAY_MS;
}

/** Returns the client's settings as a key, without the time-outs, and without `final_reads`, which only come after the workload. */
function keyOfClientLoad({ client_settings }: Configuration): string {
  const settings = Object.entries(JSON.parse(client_settings ?? '{}'));
  return JSON.stringify(settings.filter(([name]) => !/_timeout_s$|^final_reads$/.test(name)).sort());
}
