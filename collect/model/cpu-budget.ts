import { shortPeriodMs } from '../../src/vocabulary/cpu-period.js';
import type { NodeSettings } from './node-settings.js';

/** The CPU time that a node may use in each period. */
export interface CpuQuota {
  readonly quotaUs: number;
  readonly periodUs: number;
}

/** Returns `nodes.cpus` in the kernel's terms. Undefined if the nodes have no budget. */
export function cpuQuotaOf({ cpus }: NodeSettings = {}): CpuQuota | undefined {
  if (cpus === undefined) return undefined;
  const periodUs = 1000 * shortPeriodMs(cpus);
  return { quotaUs: Math.round(cpus * periodUs), periodUs };
}

/** A CPU limit replaces the budget while it lasts, so it must be lower. */
export function whyLimitExceedsBudget(limit: number, budget: number | undefined): string | undefined {
  if (budget === undefined || limit < budget) return undefined;
  return `a cpu-limit of ${limit} would not slow a node that has nodes.cpus: ${budget}. Choose a limit below ${budget}, or raise nodes.cpus`;
}
