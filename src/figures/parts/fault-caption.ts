import { NOT_BACK } from '../../answers/disruption-words.js';
import {
  meanOutcomeWords,
  meanTrialsWords,
  someLostWords,
  trialsWordsOf,
} from '../../answers/impact-words.js';
import { commaList, faultOnRole, isUnclear, number, onRole, round, shareWords } from '../../answers/words.js';
import { counted } from '../../common/counted.js';
import type { Configuration } from '../../results/derived/configurations.js';
import { isNotBack, worstFirst } from '../../results/derived/impacts.js';
import { bySystem } from '../../results/derived/systems.js';
import { BACK_FOR_S } from '../../vocabulary/back.js';
import { SLICED_WORKLOAD } from '../../vocabulary/workloads.js';
import { best, type FaultPlot } from './fault-choice.js';
import { barsOf, rowsOf, settingsIn } from './fault-rows.js';
import { machineSentence, sentences } from './five-plots.js';
import { noteSentences } from './marks.js';
import { settingSentence, systemLabel } from './names.js';
import { failedWords, isUnbounded, statisticWords, THROUGHPUT } from './statistic.js';

/** Describes the worst bar and the worst leader loss, and names the system and the load. Lost writes come first. */
export function faultFindings(plot: FaultPlot): string {
  const [loss] = plot.outages.toSorted(worstFirst);
  const outage = loss && `${subject(loss, plot)}: ${meanOutcomeWords(loss)}${meanTrialsWords([loss])}.`;
  const findings = [worstBarWords(plot), outage];
  if (loss && someLostWords(loss.runs)) findings.reverse();
  return sentences(...findings, settingWords(plot));
}

export function settingWords(plot: FaultPlot): string {
  const bars = barsOf(plot);
  // the outages beside slices have a load of their own
  const isSliced = bars.some(({ workload }) => workload === SLICED_WORKLOAD);
  return settingSentence(isSliced ? bars : [...bars, ...plot.outages], plot.choices);
}

/** Empty if the plot has only one system. */
function systemOf(one: Configuration, { means, choices }: FaultPlot): string {
  return bySystem(means).length > 1 ? systemLabel(one, means, choices) : '';
}

function subject(one: Configuration, plot: FaultPlot): string {
  const system = systemOf(one, plot);
  const row = rowsOf(plot).find((each) => each.isRelabelled && settingsIn(each).includes(one));
  const fault = row ? `${row.label} ${onRole(plot.role)}` : faultOnRole(one);
  return `${fault}${system && ` (${system})`}`;
}

/** A fault under which requests failed has no percentile, and so no bar. It is worse than any that has one. */
export function worstBarWords(plot: FaultPlot): string {
  const { role, statistic, means, outages, leftOut, levelsOf } = plot;
  const name = statisticWords(statistic);
  const failed = means.find((one) => isUnbounded(one, statistic) && one.baseline?.means[statistic]);
  if (failed)
    return `${subject(failed, plot)}: ${failedWords(statistic)} of the ${failed.kind}s failed, so they have no ${name}.`;
  const bars = means.flatMap((mean) => {
    const share = mean.ratios[statistic];
    return share ? { mean, share } : [];
  });
  const [worst] = best(bars, [({ share }) => (statistic === THROUGHPUT ? -share.value : share.value)]);
  if (!worst) return `The ${name} with each fault ${onRole(role)} has no baseline to be compared with.`;
  if (bars.length === means.length && outages.length === 0 && bars.every(({ share }) => isUnclear(share))) {
    const none =
      levelsOf && !plot.choices.faults
        ? 'No level of this fault'
        : leftOut.length > 0 || plot.choices.faults
          ? 'None of these faults'
          : 'None of the faults';
    return `${none} ${onRole(role)} has a clear effect on ${name}.`;
  }
  const { value } = worst.share;
  const factor = value < 2 ? value.toFixed(2) : number(round(value, 2));
  const amount = statistic === THROUGHPUT ? `${shareWords(value)} of` : `${factor} times`;
  const { baseline } = worst.mean;
  const head = rowsOf(plot).find((row) => row.isRelabelled && row.means.some((one) => one === baseline));
  return `${subject(worst.mean, plot)}: the ${name} of ${worst.mean.kind}s is ${amount} its value without the fault${head ? ` (${head.label})` : ''}.`;
}

/** The sentences for which the picture has no room. */
export function faultDetails(plot: FaultPlot): string[] {
  const { outages, leftOut, otherSettings, published, means, role } = plot;
  const hasKinds = new Set(means.map(({ kind }) => kind)).size > 1;
  const marks = rowsOf(plot).flatMap((row) =>
    row.means.map((one) => ({
      notes: one.notes,
      workload: one.workload,
      label: commaList(row.label, !row.isBaseline && role, systemOf(one, plot), hasKinds && `${one.kind}s`),
    })),
  );
  return [
    ...noteSentences(marks),
    outages.length > 0 && `A loss of the leader is timed over all requests (${trialsWordsOf(outages)}).`,
    outages.some(({ runs }) => runs.some(isNotBack)) &&
      `“${NOT_BACK}” means that the run ended before service had been back for ${BACK_FOR_S} s.`,
    ...leftOut.map(({ reason, faults }) => `Not drawn, as they are ${reason}: ${faults.join('; ')}.`),
    otherSettings > 0 &&
      `The table performance has ${counted(otherSettings, 'more setting')} of these faults ${onRole(role)}.`,
    published.length > 0 && machineSentence(means),
  ].filter((one) => one !== false);
}
