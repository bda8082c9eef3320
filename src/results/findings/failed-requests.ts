import { ANY_REQUEST } from '../../vocabulary/attempts.js';
import type { Queryable } from '../core/query.js';
import { impactByRun } from '../derived/impacts.js';
import { takesNodeAway } from '../derived/leader-losses.js';
import { failedFraction, hasRatios, MAX_UNREPORTED_FAILURES } from '../performance/harm.js';
import { type ConfigurationSummary, measuredSummaries } from '../performance/summaries.js';
import { outageByRun } from '../runs/run-outages.js';
import { outageFigures, performanceFigures } from './figures.js';
import type { Finding } from './finding.js';

/** Beside reads and writes, the type `request` has those of unknown type, such as dropped ones. Its fraction must be of all. */
function withAllRequests(
  summary: ConfigurationSummary,
  all: readonly ConfigurationSummary[],
): ConfigurationSummary {
  if (summary.kind !== ANY_REQUEST) return summary;
  const types = all.filter(({ setting }) => setting === summary.setting);
  return {
    ...summary,
    rows: types.flatMap(({ rows }) => rows),
    baselineRows: types.flatMap(({ baselineRows }) => baselineRows),
  };
}

/** Finds the configuration with the largest fraction of failed requests, with or without a fault. */
export async function failedRequests(data: Queryable): Promise<Finding[]> {
  const impacts = await impactByRun(data);
  const outages = await outageByRun(data);
  const wasDown = ({ trials }: ConfigurationSummary) =>
    trials.some(({ run_id }) => outages.get(run_id)?.seconds && outages.get(run_id)?.source !== 'stated');
  const beganHealthy = ({ trials }: ConfigurationSummary) =>
    trials.every(({ run_id }) => impacts.get(run_id)?.healthy_before);
  // the failures after the loss of a node are reported as its outage: their fraction depends on the length of the run
  const isOutage = (summary: ConfigurationSummary) =>
    takesNodeAway(summary.fault) && beganHealthy(summary) && wasDown(summary);

  const all = await measuredSummaries(data);
  const failing = all
    .map((summary) => withAllRequests(summary, all))
    .filter((summary) => failedFraction(summary) > MAX_UNREPORTED_FAILURES && !isOutage(summary))
    .sort((a, b) => failedFraction(b) - failedFraction(a));
  const [worst] = failing;
  if (!worst) return [];

  const bars = performanceFigures(worst, 'throughput');
  const overTime = await outageFigures(data, worst);
  const figures = wasDown(worst) && !hasRatios(worst) ? [...overTime, ...bars] : [...bars, ...overTime];
  const among = new Set(failing.map(({ setting }) => setting)).size;
  return [{ type: 'failed-requests', configuration: worst, figures, summary: worst, among }];
}
