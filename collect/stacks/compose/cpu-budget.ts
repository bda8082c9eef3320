import type { CpuQuota } from '../../model/cpu-budget.js';
import type { Service } from './config.js';

/** The budget replaces the service's own CPU limit, because Docker refuses a container that has both. */
export function withCpuBudget(service: Service, { quotaUs, periodUs }: CpuQuota): Service {
  const budgeted = structuredClone(service);
  delete budgeted['cpus'];
  delete budgeted.deploy?.resources?.limits?.['cpus'];
  return { ...budgeted, cpu_quota: quotaUs, cpu_period: periodUs };
}
