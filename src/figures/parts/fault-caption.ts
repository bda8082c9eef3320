import { NOT_BACK } from '../../answers/disruption-words.js';
import { formatSystemFailures } from '../../answers/failed-runs.js';
import { formatRatioValue, ratioUnitOf } from '../../answers/format-ratio.js';
import {
  meanOutcomeWords,
  meanTrialsWords,
  someLostWords,
  trialsWordsOf,
} from '../../answers/impact-words.js';
import { commaList, isUnclear, onRole } from '../../answers/words.js';
import { counted } from '../../common/counted.js';
import { isNotBack, worstFirst } from '../../results/derived/impacts.js';
import { bySystem } from '../../results/derived/systems.js';
import { isMeasured, type Mean } from '../../results/performance/means.js';
import { BACK_FOR_S } from '../../vocabulary/back.js';
import { CONTROL_FAULT, NO_FAULT } from '../../vocabulary/faults.js';
import { NOTES } from '../../vocabulary/notes.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { type CaptionParts, caveats, methodSentences, sentences } from './captions.js';
import { labelFor } from './choices.js';
import { type ChosenFaults, everyFault, type Remark, ROLES, roleOf, withBaselines } from './fault-choice.js';
import { rowLabels } from './fault-labels.js';
import { withoutRareWrites } from './kinds.js';
import { NO_FAULT_NAMES, systemLabel } from './names.js';
import {
  failedWords,
  isUnbounded,
  metricWords,
  type Statistic,
  statisticWords,
  THROUGHPUT,
} from './statistic.js';

/** Describes a plot of faults. It names an effect only if its confidence interval excludes no change. */
export function faultCaption(
  faults: ChosenFaults,
  statistic: Statistic,
  subject: string,
  scope = ' of the ratios',
): CaptionParts {
  const { means, outages, available, choices } = faults;
  const all = everyFault(faults);
  const labelOf = rowLabels(faults);
  const hasSystems = bySystem(all).length > 1;
  const hasRoles = ROLES.filter((role) => all.some((item) => roleOf(item) === role)).length > 1;
  const nameOf = (item: Mean | Remark) => {
    const role =
      hasRoles && ![NO_FAULT, CONTROL_FAULT, 'cpu-contention'].includes(item.fault)
        ? ` ${onRole(roleOf(item))}`
        : '';
    return commaList(labelOf(item) + role, hasSystems && systemLabel(item, all, choices));
  };
  const [loss] = outages.toSorted(worstFirst);
  const findings = [
    sentences(failureSentence(means, nameOf), effectSentence(means, statistic, nameOf)),
    loss ? `${nameOf(loss)}: ${meanOutcomeWords(loss)}${meanTrialsWords([loss])}.` : '',
  ];
  if (loss && someLostWords(loss.runs)) findings.reverse();
  const drawn = withBaselines(means);
  const drawsP99 = [statistic, choices.statistic].some((name) => name?.startsWith('p99'));
  const isRelevant = (note: string) => drawsP99 || !note.toLowerCase().startsWith(NOTES.fewRequests);
  const hasRareWrites = !choices.kind && withoutRareWrites(available.means).length < available.means.length;
  return {
    subject: subject.replace('no fault', (usual) => labelFor(choices, NO_FAULT_NAMES) ?? usual),
    choices,
    method: methodSentences(drawn, choices, means.some(({ baseline }) => baseline) ? scope : '', statistic),
    findings,
    notes: [
      fractionsNote(means),
      loss ? `Outages: ${trialsWordsOf(outages)}${ownLoadWords(outages, drawn)}.` : '',
      ...caveats(drawn, nameOf).filter(isRelevant),
    ],
    details: [
      ...caveats(drawn, nameOf, true).filter(isRelevant),
      outages.some(({ runs }) => runs.some(isNotBack))
        ? `“${NOT_BACK}” means that the run ended before service had recovered for ${BACK_FOR_S} s.`
        : '',
      hasRareWrites ? 'The few writes of a read workload are not drawn.' : '',
    ],
  };
}

function fractionsNote(means: readonly Mean[]): string {
  if (means.every(({ severity_share }) => severity_share == null)) return '';
  const hasAbsolute = means.some(
    ({ fault, severity_share }) => fault.endsWith('-limit') && severity_share == null,
  );
  return hasAbsolute ? 'Fractions are of normal use.' : 'Limits are fractions of normal use.';
}

function failureSentence(means: readonly Mean[], nameOf: (mean: Mean) => string): string {
  const [first, ...others] = means.filter((mean) => !isMeasured(mean) && formatSystemFailures(mean));
  if (!first) return '';
  const more = others.length > 0 ? `, and no run completed in ${counted(others.length, 'more case')}` : '';
  return `${nameOf(first)}, ${first.kind}s: ${formatSystemFailures(first)}${more}.`;
}

function effectSentence(
  means: readonly Mean[],
  statistic: Statistic,
  nameOf: (mean: Mean) => string,
): string {
  const failed = means.find((mean) => isUnbounded(mean, statistic) && mean.baseline?.means[statistic]);
  if (failed) return `${nameOf(failed)}: ${failedWords(statistic)} of the ${failed.kind}s failed.`;
  const tested = means.flatMap((mean) => {
    const ratio = mean.ratios[statistic];
    return ratio && ratio.low !== null ? { mean, ratio } : [];
  });
  const direction = statistic === THROUGHPUT ? 1 : -1;
  const [worst] = tested
    .filter(({ ratio }) => !isUnclear(ratio))
    .sort((a, b) => direction * (a.ratio.value - b.ratio.value));
  if (!worst)
    return tested.length === means.filter((mean) => isMeasured(mean) || formatSystemFailures(mean)).length
      ? `No ${statisticWords(statistic)} differs significantly from its baseline.`
      : '';
  const amount = formatRatioValue(worst.ratio, ratioUnitOf(statistic)).replace('%', '% of');
  return `${nameOf(worst.mean)}: ${metricWords(statistic, worst.mean.kind)} is ${amount} the baseline.`;
}

/** A study crashes its leader under another load than that of the bars. */
function ownLoadWords(outages: readonly Pick<Mean, 'offered_per_s'>[], bars: readonly Mean[]): string {
  const [rate, ...otherRates] = new Set(outages.map(({ offered_per_s }) => offered_per_s));
  if (!rate || !bars.some(({ workload }) => workload === SLICED_WORKLOAD)) return '';
  return otherRates.length > 0
    ? ', at fixed request rates'
    : `, at ${Math.round(rate).toLocaleString('en')} requests/s`;
}
