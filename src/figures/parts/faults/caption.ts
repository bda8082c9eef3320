import { capitalize } from '../../../common/capitalize.js';
import { counted } from '../../../common/counted.js';
import { formatFailedRequests, formatSystemFailures } from '../../../format/failed-runs.js';
import {
  formatMeanOutcome,
  formatMeanTrials,
  formatSomeLost,
  trialsWordsOf,
} from '../../../format/impact.js';
import { NOT_RECOVERED } from '../../../format/outage.js';
import { isUnclear, joinWithCommas, labelOnRole, levelLabel, targetOf } from '../../../format/phrases.js';
import { formatRatioValue, ratioUnitOf } from '../../../format/ratio.js';
import { isTokenDelay } from '../../../results/derived/baseline.js';
import { isUnrecovered, worstFirst } from '../../../results/derived/impacts.js';
import { bySystem } from '../../../results/derived/systems.js';
import { exceedsControl } from '../../../results/performance/harm.js';
import { ROLES, roleOf } from '../../../results/performance/order.js';
import { type ConfigurationSummary, isMeasured } from '../../../results/performance/summaries.js';
import { CONTROL_FAULT, NO_FAULT } from '../../../vocabulary/faults.js';
import { NOTES } from '../../../vocabulary/notes.js';
import { BACK_FOR_S } from '../../../vocabulary/recovery.js';
import { SLICED_WORKLOAD } from '../../../vocabulary/workloads.js';
import { labelFor } from '../choices.js';
import { loadText } from '../load/panels.js';
import {
  type DrawnStatistic,
  formatFailedFraction,
  formatMetric,
  formatStatistic,
  isUnbounded,
  THROUGHPUT,
} from '../statistic.js';
import {
  type CaptionParts,
  caveats,
  failedRequests,
  type Method,
  methodSentences,
  sentences,
} from '../text/captions.js';
import { formatCaveat } from '../text/caveats.js';
import { NO_FAULT_NAMES, systemLabeller } from '../text/names.js';
import { withoutRareWrites } from '../text/operation-types.js';
import { type ChosenFaults, everyFault, type FaultItem, withBaselines } from './choice.js';
import { rowLabels } from './labels.js';
import { faultCurves, peaksSentence } from './peak-curves.js';

/** The picture shows this at its mark, so the short caption does not repeat it. */
const BELOW_LIMIT = capitalize(formatCaveat(NOTES.belowLimit));

/** Describes a plot of faults. The findings are about the first of the drawn statistics, and the caveats about all. */
export function faultCaption(
  faults: ChosenFaults,
  drawnStatistics: DrawnStatistic | readonly DrawnStatistic[],
  subject: string,
  scope = '',
): CaptionParts {
  const statistics = [drawnStatistics].flat();
  const [statistic = THROUGHPUT] = statistics;
  const { means, outages, available, choices } = faults;
  const all = everyFault(faults);
  const labelOf = rowLabels(faults);
  const systemOf = systemLabeller(all, choices);
  const hasSystems = bySystem(all).length > 1;
  const hasRoles = ROLES.filter((role) => all.some((item) => roleOf(item) === role)).length > 1;
  const nameOf = (item: FaultItem) => {
    const namesRole = hasRoles && ![NO_FAULT, CONTROL_FAULT, 'cpu-contention'].includes(item.fault);
    const label = namesRole ? labelOnRole(labelOf(item), targetOf(item)) : labelOf(item);
    return joinWithCommas(label, hasSystems && systemOf(item));
  };
  const [loss] = outages.toSorted(worstFirst);
  const findings = [
    sentences(
      failureSentence(means, nameOf),
      peaksSentence({ ...faults, statistic }),
      effectSentence(faults, statistic, nameOf),
    ),
    loss ? `${nameOf(loss)}: ${formatMeanOutcome(loss)}${formatMeanTrials([loss])}.` : '',
  ];
  if (loss && formatSomeLost(loss.runs)) findings.reverse();
  const onCurves = faultCurves({ ...faults, statistic }).flatMap(({ points }) => points);
  const drawn = withBaselines([...means, ...onCurves]);
  // a label leaves the load to that of the baseline
  const loadOnCurve = (summary: ConfigurationSummary) =>
    summary.baseline && onCurves.includes(summary) && loadText(summary);
  const hasRareWrites = !choices.kind && withoutRareWrites(available.means).length < available.means.length;
  const method = methodSentences(
    drawn,
    choices,
    means.some(({ baseline }) => baseline) ? scope : '',
    statistic,
  );
  return {
    subject: subject.replace('no fault', (usual) => labelFor(choices, NO_FAULT_NAMES) ?? usual),
    choices,
    method: withOutageTrials(method, faults),
    failures: failedRequests(drawn, (summary) => joinWithCommas(nameOf(summary), loadOnCurve(summary))),
    findings,
    definitions: [fractionsNote(means), injectorNote(means)],
    notes: [
      loss ? `Outages: ${trialsWordsOf(outages)}${ownLoadWords(outages, drawn)}.` : '',
      ...caveats(drawn, nameOf, false, statistics).filter((note) => !note.startsWith(BELOW_LIMIT)),
    ],
    details: [
      ...caveats(drawn, nameOf, true, statistics),
      outages.some(({ runs }) => runs.some(isUnrecovered))
        ? `“${NOT_RECOVERED}” means that the run ended before service had recovered for ${BACK_FOR_S} s.`
        : '',
      hasRareWrites ? 'The few writes of a read workload are not drawn.' : '',
    ],
  };
}

/** The line below the picture must not suggest that the outages have as many trials as the bars. */
function withOutageTrials(method: Method, { means, outages }: ChosenFaults): Method {
  if (outages.length === 0 || trialsWordsOf(outages) === trialsWordsOf(means.filter(isMeasured)))
    return method;
  const outageTrials = `Outage: ${trialsWordsOf(outages).replace('mean of ', '')}.`;
  const { brief, shorter = [] } = method;
  return {
    ...method,
    brief: sentences(brief, outageTrials),
    shorter: shorter.flatMap((line) => [sentences(line, outageTrials), line]),
  };
}

function fractionsNote(means: readonly ConfigurationSummary[]): string {
  const relative = means.find(({ severity_share }) => severity_share != null);
  if (!relative) return '';
  return `A limit such as ${levelLabel({ ...relative, severity: null })} is relative to the node’s fault-free usage.`;
}

function injectorNote(means: readonly ConfigurationSummary[]): string {
  const token = means.find(isTokenDelay);
  return token ? `A delay of ${levelLabel(token)} measures the injector alone.` : '';
}

function failureSentence(
  means: readonly ConfigurationSummary[],
  nameOf: (mean: ConfigurationSummary) => string,
): string {
  const [first, ...others] = means.filter((mean) => !isMeasured(mean) && formatSystemFailures(mean));
  if (!first) return '';
  const more = others.length > 0 ? `, and no run completed in ${counted(others.length, 'more case')}` : '';
  return `${nameOf(first)}, ${first.kind}s: ${formatSystemFailures(first)}${more}.`;
}

/** Names the worst effect whose confidence interval excludes both no change and a change as large as the control's. */
function effectSentence(
  { means, available }: ChosenFaults,
  statistic: DrawnStatistic,
  nameOf: (mean: ConfigurationSummary) => string,
): string {
  const failed = means.find((mean) => isUnbounded(mean, statistic) && mean.baselineMeans[statistic] !== null);
  if (failed && !formatFailedRequests(failed))
    return `${nameOf(failed)}: ${formatFailedFraction(statistic)} of the ${failed.kind}s failed.`;
  const tested = means.flatMap((mean) => {
    const ratio = mean.ratios[statistic];
    const isUsable = ratio && ratio.low !== null && !mean.notes.includes(NOTES.sharedDisk);
    return isUsable ? { mean, ratio } : [];
  });
  const direction = statistic === THROUGHPUT ? 1 : -1;
  const effects = tested
    .filter(({ mean }) => roleOf(mean) !== 'control' && exceedsControl(mean, statistic, available.means))
    .sort((a, b) => direction * (a.ratio.value - b.ratio.value));
  const [worst] = effects;
  if (!worst) {
    const results = means.filter((mean) => isMeasured(mean) || formatSystemFailures(mean));
    if (tested.length < results.length) return '';
    return tested.every(({ ratio }) => isUnclear(ratio))
      ? `No ${formatStatistic(statistic)} differs significantly from its baseline.`
      : `No change in ${formatStatistic(statistic)} is clearly larger than the control’s.`;
  }
  // what a delay costs a fixed number of workers follows from the setup, so another fault comes first
  const leading = effects.find(({ mean }) => mean.fault !== 'network-delay') ?? worst;
  const named = [leading, worst].map(({ mean, ratio }) => {
    const amount = formatRatioValue(ratio, ratioUnitOf(statistic)).replace('%', '% of');
    return `${nameOf(mean)}: ${formatMetric(statistic, mean.kind)} is ${amount} the baseline.`;
  });
  return sentences(...named);
}

/** A study crashes its leader under another load than that of the bars. */
export function ownLoadWords(
  outages: readonly Pick<ConfigurationSummary, 'offered_per_s'>[],
  bars: readonly ConfigurationSummary[],
): string {
  const [rate, ...otherRates] = new Set(outages.map(({ offered_per_s }) => offered_per_s));
  if (!rate || !bars.some(({ workload }) => workload === SLICED_WORKLOAD)) return '';
  return otherRates.length > 0
    ? ', at fixed request rates'
    : `, at ${Math.round(rate).toLocaleString('en')} requests/s`;
}
