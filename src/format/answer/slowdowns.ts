// What faults cost in throughput and latency.

import { groupBy } from '../../common/group.js';
import { isTokenDelay } from '../../results/derived/baseline.js';
import { isBelowLimit } from '../../results/performance/configurations.js';
import { failedFraction } from '../../results/performance/harm.js';
import { ROLES, roleOf } from '../../results/performance/order.js';
import type { RatioEstimate } from '../../results/performance/ratio.js';
import type { ConfigurationSummary } from '../../results/performance/summaries.js';
import { NOTES } from '../../vocabulary/notes.js';
import { PERCENTILE_COLUMNS, PERCENTILE_LABELS } from '../../vocabulary/percentiles.js';
import { capitalize, formatFault, onTargets } from '../phrases.js';
import { formatRatio, formatRatioValue, type RatioUnit, ratioUnitOf } from '../ratio.js';
import { listAll } from '../setup/values.js';
import { hasRatios } from '../tables/performance.js';
import { bySystemName, type InSystem, MAX_NAMED_SYSTEMS } from './systems.js';

type Summaries = readonly ConfigurationSummary[];

const THROUGHPUT = 'throughput_per_s';
const LATENCIES = ['p99_ms', 'mean_ms', ...PERCENTILE_COLUMNS] as const;
const LATENCY_LABELS = { ...PERCENTILE_LABELS, mean_ms: 'mean latency' };
type Metric = typeof THROUGHPUT | (typeof LATENCIES)[number];

/** A smaller change counts as none. */
const MIN_HARM = 1.1;
/** Latency is stated beside a loss of throughput if it suffers this many times more. */
const MIN_FURTHER_HARM = 5;
const MIN_FAILED_FRACTION = 0.1;

/** Returns a sentence for each role, and those without which they would mislead. */
export function slowdownSentences(summaries: Summaries, inSystem: InSystem): string[] {
  // the injector alone, or a limit that was never reached, shows nothing about its fault
  const injected = summaries.filter((summary) => hasRatios(summary) && !isTokenDelay(summary));
  const faults = injected.filter(({ trials }) => !trials.every(isBelowLimit));
  const byRole = groupBy(faults, roleOf);
  const sentences = ROLES.flatMap((role) => {
    const ofRole = byRole.get(role) ?? [];
    return metricsOf(ofRole).map((metric) => sentenceOn(metric, ofRole, inSystem));
  });
  const failed = Math.max(...faults.map(failedFraction));
  if (failed >= MIN_FAILED_FRACTION)
    sentences.push(`Up to ${Math.floor(100 * failed)}% of the requests fail.`);
  if ([...groupBy(injected, roleOf).values()].some((ofRole) => haveOtherFaults(ofRole, inSystem)))
    sentences.push('The systems were not tested with the same faults and levels.');
  if (faults.some(({ notes }) => notes.includes(NOTES.machineShared)))
    sentences.push('A gain may be an artefact, because the nodes share one machine.');
  return sentences;
}

const ratiosOf = (faults: Summaries, metric: Metric): RatioEstimate[] =>
  faults.flatMap(({ ratios }) => ratios[metric] ?? []);

function metricsOf(faults: Summaries): Metric[] {
  const harmTo = (metric: Metric) =>
    Math.max(0, ...ratiosOf(faults, metric).map(({ value }) => (metric === THROUGHPUT ? 1 / value : value)));
  const metrics = [THROUGHPUT, ...LATENCIES] as const;
  const lead = metrics.find((name) => harmTo(name) >= MIN_HARM) ?? metrics.find((name) => harmTo(name) > 0);
  if (lead !== THROUGHPUT) return lead ? [lead] : [];
  const latency = LATENCIES.find((name) => harmTo(name) > MIN_FURTHER_HARM * harmTo(lead));
  return latency ? [lead, latency] : [lead];
}

function sentenceOn(metric: Metric, faults: Summaries, inSystem: InSystem): string {
  const measured = faults.filter(({ ratios }) => ratios[metric]);
  const bySystem = groupBy(bySystemName(measured, inSystem), inSystem);
  const groups =
    bySystem.size > MAX_NAMED_SYSTEMS ? [[` in ${bySystem.size} systems`, measured] as const] : bySystem;
  const [verb, object, ofWhat] =
    metric === THROUGHPUT
      ? ['leave', '', ' of the throughput']
      : ['make', `the ${LATENCY_LABELS[metric]} `, ' as long'];
  const ranges = [...groups].map(
    ([system, own], i) =>
      formatRange(ratiosOf(own, metric), ratioUnitOf(metric)) + (i === 0 ? ofWhat : '') + system,
  );
  const [fault, otherFault] = new Set(measured.map((summary) => summary.fault));
  const isOneFault = fault !== undefined && otherFault === undefined;
  const cause = `${isOneFault ? capitalize(formatFault(fault)) : 'Faults'} ${onTargets(measured)}`;
  return `${cause.trim()} ${verb}${isOneFault ? 's' : ''} ${object}${listAll(ranges)}.`;
}

/** Returns `5.5 to 97%`, and for a single ratio `22% (18 to 26)`. */
function formatRange(ratios: readonly RatioEstimate[], unit: RatioUnit): string {
  const [only, other] = ratios;
  if (only && !other) return formatRatio(only, unit);
  const sorted = ratios.toSorted((a, b) => a.value - b.value).map((ratio) => formatRatioValue(ratio, unit));
  const [lowest = '', highest = ''] = [sorted[0], sorted.at(-1)];
  if (lowest === highest) return lowest;
  return `${lowest.at(-1) === highest.at(-1) ? lowest.slice(0, -1) : lowest} to ${highest}`;
}

function haveOtherFaults(faults: Summaries, inSystem: InSystem): boolean {
  const levelsOf = (own: Summaries) =>
    [
      ...new Set(own.map(({ fault, severity_share, severity }) => `${fault} ${severity_share ?? severity}`)),
    ].sort();
  return new Set([...groupBy(faults, inSystem).values()].map((own) => levelsOf(own).join())).size > 1;
}
